package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runs"
)

// familyFlags has the settings that the commands mutants and contacts share.
type familyFlags struct {
	dir, reference, out, output string
	backend                     backendFlags
	figure                      figureFile
}

const referenceHelp = `The reference numbers the residues. It is data.reference of the run, or else the first sequence if that has no gaps. A name
such as WT/101-120 gives the first number. --reference takes the name of another sequence of the alignment, FILE:NAME for one of
another file, or a FILE with the whole wild type, which is aligned to the family unless it is a row with the model's columns.`

func (f *familyFlags) add(cmd *cobra.Command, out, figure string) {
	cmd.Flags().StringVar(&f.dir, "run", "", "the `folder` of a run on aligned sequences")
	cmd.Flags().StringVar(&f.reference, "reference", "", "the `sequence` that numbers the residues: NAME, FILE or FILE:NAME")
	cmd.Flags().StringVar(&f.out, "out", out, "the csv `file`")
	f.backend.add(cmd)
	f.backend.addParams(cmd, "instead of the run's; also .dat of adabmDCA or .params of plmc")
	f.figure.what = figure
	f.figure.add(cmd)
	addOutputFlag(cmd, &f.output, "table", "table", "json")
}

// familyRun is an open run on aligned sequences.
type familyRun struct {
	*runs.Run
	profile residues.Profile
	notes   []string
}

// familySummary is the summary of a command.
type familySummary interface{ print(io.Writer) error }

// with opens the run, and prints the summary of some work on it.
func (f *familyFlags) with(cmd *cobra.Command, work func(*familyRun) (familySummary, error)) (err error) {
	if f.dir == "" || f.out == "" {
		return usageErrorf("--run, --out: want the folder of a run on aligned sequences, and a file for the results")
	}
	if err := cmp.Or(checkOutput("--out", f.out, "csv"), f.figure.read(cmd)); err != nil {
		return err
	}
	f.backend.withoutRows = true
	run, err := openRun(cmd, f.dir, f.backend)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, run.Close()) }()
	data := run.Parts.Data
	if data.Letters == "" || data.Space.Binary() {
		return usageErrorf("--run: %s was trained on %s, want aligned sequences of at least three letters", f.dir, data.Name)
	}
	facts, err := run.Parts.Facts()
	if err != nil {
		return err
	}
	family := &familyRun{Run: run, profile: residues.Profile{Alphabet: data.Letters, Logs: facts.Sites}, notes: []string{}}
	summary, err := work(family)
	for _, note := range family.notes {
		fmt.Fprintf(cmd.ErrOrStderr(), "note: %s\n", oneLine(note))
	}
	switch {
	case err != nil:
		return err
	case f.output == "json":
		return writeJSON(cmd.OutOrStdout(), summary)
	}
	return summary.print(cmd.OutOrStdout())
}

// reference returns the sequence of --reference, or that of the run, which may be nil.
func (r *familyRun) reference(flag string) (ref *residues.Reference, err error) {
	if flag == "" {
		return r.Parts.Data.Layout.Reference, nil
	}
	path, name := r.Parts.Config.DataPath(), flag
	for at, c := range flag + ":" { // both names and paths may have colons
		if c != ':' {
			continue
		}
		if info, err := os.Stat(flag[:at]); err == nil && !info.IsDir() {
			path, name = flag[:at], strings.TrimPrefix(flag[at:], ":")
		}
	}
	if ref, err = r.readReference(path, name); err != nil {
		return nil, fmt.Errorf("--reference: %w", err)
	}
	return ref, nil
}

// readReference reads the sequence with a name, or else the first one.
func (r *familyRun) readReference(path, name string) (*residues.Reference, error) {
	names, sequences, err := datasets.ReadSequences(path)
	if err != nil {
		return nil, err
	}
	at := 0
	if name != "" {
		if at, err = residues.Find(names, name); err != nil {
			return nil, fmt.Errorf("%s: %w, or a file", path, err)
		}
	} else if len(names) > 1 {
		r.notes = append(r.notes, fmt.Sprintf("%s has %d sequences, and the first is the reference; FILE:NAME takes another", path, len(names)))
	}
	row, sites := strings.TrimSuffix(sequences[at], "*"), r.profile.Sites()
	ref := residues.FromRow(names[at], row)
	// A single sequence without gaps or insertions may have the length of a row by chance.
	if aligned := len(names) > 1 || strings.ContainsAny(row, "-.") || ref.Sites > 0 && ref.Sites < len(row); aligned {
		if mask := cmp.Or(r.Parts.Data.Layout.Mask, strings.Repeat("x", sites)); ref.Sites != sites && len(row) == len(mask) {
			ref = residues.FromRow(names[at], residues.Masked(row, mask))
		}
		if ref.Sites == sites {
			return ref, nil
		}
	}
	return r.align(ref)
}

// align gives columns to a sequence: those of the run's reference if it contains that, or else by the frequencies of the family.
func (r *familyRun) align(whole *residues.Reference) (*residues.Reference, error) {
	if own := r.Parts.Data.Layout.Reference; own != nil && whole.Doubt == "" {
		if ref, err := own.Renumber(whole); err == nil && ref.Sequence == whole.Sequence {
			ref.Name = whole.Name
			return ref, nil
		}
	}
	ref, err := r.profile.Align(whole)
	if err == nil {
		r.notes = append(r.notes, fmt.Sprintf("%s was aligned to the family, and covers %d of %d columns: %s", ref.Name, ref.Covered(), ref.Sites, ref.Row()))
	}
	return ref, err
}

// renderAlignment is the table of `data show` for aligned sequences.
func renderAlignment(w io.Writer, columns []datasets.ColumnSummary) error {
	t := newTable(w, "column", "residue", "gaps", "consensus", "its share", "entropy (bits)")
	shown := min(len(columns), 4*shownColumns)
	for i, c := range columns[:shown] {
		t.AppendRow([]any{i + 1, oneLine(c.Residue), fmt.Sprintf("%.2f", c.Gaps), oneLine(c.Consensus), fmt.Sprintf("%.2f", c.Conservation), fmt.Sprintf("%.2f", c.Entropy)})
	}
	rightAligned(t, 6)
	t.Render()
	if more := len(columns) - shown; more > 0 {
		return printf(w, "and %d more: -o json has them all\n", more)
	}
	return nil
}

// largeHostArrays reports whether a model computes on a few large arrays in Go's heap, which should then not double between two collections.
func largeHostArrays(cfg *experiment.Config) bool {
	return cfg.Model.Kind == "pairwise" && cfg.Data.Aligned()
}
