package cli

import (
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// mutantsRequest has the settings of the command mutants, and of a session's call with that name.
type mutantsRequest struct {
	familyFlags
	table    string // "" for all single mutants
	measured []string
}

func newMutantsCommand() *cobra.Command {
	var r mutantsRequest
	cmd := &cobra.Command{
		Use:   "mutants [TABLE] --run DIR",
		Short: "Score mutants of a protein or an RNA",
		Long: `Score the mutants in a table of text, or without one all single mutants. A mutant is written as A42G, several mutations as
A42G,K50R or A42G:K50R, and the wild type as WT. The result has the rows and columns of the table, and three more: score is
E(wild type) - E(mutant) in nats, so that harmful mutants are negative; independent is the same for independent sites; and note
says why a score is NaN. Each column of numbers gets Spearman's rank correlation with both scores, without rows of the wild type.

` + referenceHelp + `
If no reference was named and the first sequence does not fit the table, the first letters of the mutants give the wild type.`,
		Example: `  coordinator mutants scan.csv --run runs/family --measured fitness
  coordinator mutants --run runs/family --reference wild-type.fasta --figure mutants.png`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return nil
			}
			return console.ExactlyOneFile(cmd, args)
		},
	}
	r.bind(cmd)
	runSummarised(cmd, &r.table, r.score)
	return cmd
}

// bind gives every setting but the table its name and its default.
func (r *mutantsRequest) bind(cmd console.Call) {
	r.bindShared(cmd, "mutant-scores.csv", "a heat map of all single mutants")
	cmd.Flags().StringArrayVar(&r.measured, "measured", nil, "a `column` of TABLE to compare the scores with (default: all with numbers); may be given several times")
}

// bindSession names the table, which is the argument of the command.
func (r *mutantsRequest) bindSession(cmd console.Call) {
	cmd.Flags().StringVar(&r.table, "table", "", "file of the mutants")
}

func (r *mutantsRequest) answer(cmd console.Call) (any, error) { return r.score(cmd) }

// readResidueTable reads a table of mutants or distances, and prints its notes.
func readResidueTable(cmd console.Call, path string) (t *residues.Table, err error) {
	if content := findSent(cmd, path); content != nil {
		t, err = residues.DecodeTable(path, content, "")
	} else {
		t, err = residues.ReadTable(path, "")
	}
	if err != nil {
		return nil, err
	}
	if err := console.PrintFileNotes(cmd.ErrOrStderr(), path, t.Notes); err != nil {
		return nil, err
	}
	return t, nil
}

// readTable returns nil if there is none.
func (r *mutantsRequest) readTable(cmd console.Call) (*residues.Table, error) {
	if r.table == "" {
		if r.measured != nil {
			return nil, console.FlagErrorf("--measured", "names a column, want a TABLE with it")
		}
		return nil, nil
	}
	t, err := readResidueTable(cmd, r.table)
	if err != nil {
		return nil, err
	}
	if t.Mutants() < 0 {
		return nil, fmt.Errorf("%s: no column has mutants such as A42G; `coordinator energies` scores whole sequences", r.table)
	}
	for _, name := range r.measured {
		if !slices.Contains(t.Head, name) {
			return nil, console.FlagErrorf("--measured", "%s has no column %q, want one of %.200s", r.table, name, strings.Join(t.Head, ", "))
		}
	}
	return t, nil
}

// score writes the table with its scores, and returns their summary.
func (r *mutantsRequest) score(cmd console.Call) (_ *mutantsSummary, err error) {
	t, err := r.readTable(cmd)
	if err != nil {
		return nil, err
	}
	s, err := r.open(cmd)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	asked := query.MutantsRequest{Reference: r.reference}
	if t != nil {
		asked.Mutants = t.Column(t.Mutants())
	}
	got, err := s.Mutants(cmd.Context(), asked)
	if err != nil {
		return nil, err
	}
	if t == nil {
		t = &residues.Table{Head: []string{"mutant"}}
		for _, m := range got.Mutants {
			t.Rows = append(t.Rows, []string{m.Name})
		}
	}
	if err := r.figure.save(func() (*plots.Figure, error) { return got.Figure(cmd.Context()) }); err != nil {
		return nil, err
	}
	return r.summarise(t, got), writeTable(cmd, r.out, mutantRecords(t, got.Mutants))
}

// mutantRecords returns the table with its header and the columns of the scores.
func mutantRecords(t *residues.Table, mutants []query.Mutant) [][]string {
	head := slices.Clone(t.Head)
	for _, name := range []string{"score", "independent", "note"} {
		for slices.Contains(head, name) {
			name = "kelvin_" + name
		}
		head = append(head, name)
	}
	records := [][]string{head}
	for i, m := range mutants {
		records = append(records, append(slices.Clip(t.Rows[i]), fmt.Sprintf("%.7g", m.Score), fmt.Sprintf("%.7g", m.Independent), m.Note))
	}
	return records
}

func (r *mutantsRequest) summarise(t *residues.Table, got *query.Mutants) *mutantsSummary {
	s := &mutantsSummary{Reference: got.Reference.Name, Column: max(0, t.Mutants()) + 1, Mutants: len(got.Mutants), Spearman: []rankCorrelation{}, Notes: got.Notes, Out: r.out}
	for j, name := range t.Head {
		if c := got.Spearman(t.Numbers(j)); slices.Contains(r.measured, name) || r.measured == nil && !math.IsNaN(c.Model) {
			s.Spearman = append(s.Spearman, rankCorrelation{name, c.Mutants, finite(c.Model), finite(c.Independent)})
		}
	}
	for i, m := range got.Mutants {
		if m.Note == "" {
			s.Scored++
		} else if len(s.reasons) < saidUnfit && (i == 0 || m.Note != got.Mutants[i-1].Note) {
			s.reasons = append(s.reasons, fmt.Sprintf("%.40s: %s", m.Name, m.Note))
		}
	}
	return s
}

type mutantsSummary struct {
	Reference string            `json:"reference"`
	Column    int               `json:"mutant_column"` // in the table, from 1
	Mutants   int               `json:"mutants"`
	Scored    int               `json:"scored"`
	Spearman  []rankCorrelation `json:"spearman"`
	Notes     []query.Message   `json:"notes"`
	Out       string            `json:"out"`
	reasons   []string          // of the first mutants without a score
}

type rankCorrelation struct {
	Measured    string   `json:"measured"`
	Mutants     int      `json:"mutants"`
	Model       *float64 `json:"model"` // null if nothing varies
	Independent *float64 `json:"independent"`
}

func (s *mutantsSummary) print(w io.Writer) error {
	if len(s.Spearman) > 0 {
		show := func(v *float64) string {
			if v == nil {
				return "none"
			}
			return fmt.Sprintf("%.3f", *v)
		}
		t := console.NewTable(w, "measured", "mutants", "Spearman", "of independent sites")
		for _, c := range s.Spearman {
			t.AppendRow([]any{console.OneLine(c.Measured), c.Mutants, show(c.Model), show(c.Independent)})
		}
		rightAligned(t, 4)
		t.Render()
	}
	for _, reason := range s.reasons {
		fmt.Fprintf(w, "no score for %s\n", console.OneLine(reason))
	}
	return console.Printf(w, "scores of %d of %d %s of %s → %s\n", s.Scored, s.Mutants, console.Plural(s.Mutants, "mutant"), console.OneLine(s.Reference), s.Out)
}
