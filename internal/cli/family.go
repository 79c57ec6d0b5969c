package cli

import (
	"cmp"
	"fmt"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// familyFlags has the settings that the commands mutants and contacts share.
type familyFlags struct {
	dir, reference, out string
	backend             backendFlags
	figure              figureFile
}

const referenceHelp = `The reference numbers the residues. It is data.reference of the run, or else the first sequence if that has no gaps. A name
such as WT/101-120 gives the first number. --reference takes the name of another sequence of the alignment, FILE:NAME for one of
another file, or a FILE with the whole wild type, which is aligned to the family unless it is a row with the model's columns.`

func (f *familyFlags) bindShared(cmd console.Call, out, figure string) {
	cmd.Flags().StringVar(&f.dir, "run", "", "the `folder` of a run on aligned sequences")
	cmd.Flags().StringVar(&f.reference, "reference", "", "the `sequence` that numbers the residues: NAME, FILE or FILE:NAME")
	cmd.Flags().StringVar(&f.out, "out", out, "the csv `file`")
	f.backend.add(cmd)
	f.backend.addParams(cmd, "instead of the run's; also .dat of adabmDCA or .params of plmc")
	f.figure.what = figure
	f.figure.add(cmd)
}

// open checks the flags and opens the run.
func (f *familyFlags) open(cmd console.Call) (*source, error) {
	if f.dir == "" || f.out == "" {
		return nil, console.FlagErrorf("--run, --out", "want the folder of a run on aligned sequences, and a file for the results")
	}
	if err := cmp.Or(console.CheckOutput("--out", f.out, "csv"), f.figure.read(cmd)); err != nil {
		return nil, err
	}
	f.backend.withoutRows = true
	return openRunSource(cmd, f.dir, f.backend)
}

// renderAlignment is the table of `data show` for aligned sequences.
func renderAlignment(w io.Writer, columns []datasets.ColumnSummary) error {
	t := console.NewTable(w, "column", "residue", "gaps", "consensus", "its share", "entropy (bits)")
	shown := min(len(columns), 4*shownColumns)
	for i, c := range columns[:shown] {
		t.AppendRow([]any{i + 1, console.OneLine(c.Residue), fmt.Sprintf("%.2f", c.Gaps), console.OneLine(c.Consensus), fmt.Sprintf("%.2f", c.Conservation), fmt.Sprintf("%.2f", c.Entropy)})
	}
	rightAligned(t, 6)
	t.Render()
	if more := len(columns) - shown; more > 0 {
		return console.Printf(w, "and %d more: -o json has them all\n", more)
	}
	return nil
}

// largeHostArrays reports whether a model computes on a few large arrays in Go's heap, which should then not double between two collections.
func largeHostArrays(cfg *experiment.Config) bool {
	return cfg.Model.Kind == "pairwise" && cfg.Data.Aligned()
}
