package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// mutantsRequest has the settings of the command mutants.
type mutantsRequest struct {
	familyFlags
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
			return exactlyOneFile(cmd, args)
		},
	}
	r.add(cmd, "mutant-scores.csv", "a heat map of all single mutants")
	cmd.Flags().StringArrayVar(&r.measured, "measured", nil, "a `column` of TABLE to compare the scores with (default: all with numbers); may be given several times")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		table, err := r.readTable(args)
		if err != nil {
			return err
		}
		return r.with(cmd, func(run *familyRun) (familySummary, error) { return r.answer(cmd.Context(), run, table) })
	}
	return cmd
}

// readTable returns nil if there is no argument.
func (r *mutantsRequest) readTable(args []string) (*residues.Table, error) {
	if len(args) == 0 {
		if r.measured != nil {
			return nil, usageErrorf("--measured: names a column, want a TABLE with it")
		}
		return nil, nil
	}
	t, err := residues.ReadTable(args[0])
	if err != nil {
		return nil, err
	}
	if t.Mutants() < 0 {
		return nil, fmt.Errorf("%s: no column has mutants such as A42G; `coordinator energies` scores whole sequences", args[0])
	}
	for _, name := range r.measured {
		if !slices.Contains(t.Head, name) {
			return nil, usageErrorf("--measured: %s has no column %q, want one of %.200s", args[0], name, strings.Join(t.Head, ", "))
		}
	}
	return t, nil
}

// wildType returns the reference with numbers for some mutants, which may be nil.
func (r *mutantsRequest) wildType(run *familyRun, mutants []string) (*residues.Reference, error) {
	ref, err := run.reference(r.reference)
	if err != nil {
		return nil, err
	}
	named, spelt := r.reference != "" || run.Parts.Config.Data.Reference != "", residues.WildType(mutants)
	switch {
	case ref == nil && spelt == nil:
		err = errors.New("the run has no reference")
	case ref == nil:
		ref, err = run.align(spelt)
	case ref.Doubt != "" && spelt == nil:
		err = errors.New(ref.Doubt)
	case ref.Doubt != "":
		run.notes = append(run.notes, ref.Doubt+": they are taken from the table")
		ref, err = ref.Renumber(spelt)
	case spelt != nil && !ref.Agrees(spelt):
		if !named {
			if own, err := run.align(spelt); err == nil {
				return own, nil
			}
		}
		run.notes = append(run.notes, fmt.Sprintf("many wild-type letters of the table are not those of %s, and the others may agree by chance: check the reference and its first number, %d", ref.Name, ref.First))
	}
	if err != nil {
		return nil, fmt.Errorf("%w: use --reference with a FASTA file of the whole wild type", err)
	}
	return ref, nil
}

// mutantScore is log p(mutant) − log p(wild type) under the model and under independent sites, or NaN with a reason.
type mutantScore struct {
	model, independent float64
	note               string
	changed            bool // it was scored, and is not the wild type
}

func (r *familyRun) scoreMutants(ctx context.Context, ref *residues.Reference, mutants []string) ([]mutantScore, error) {
	const together = 255 // and the wild type
	var out []mutantScore
	wild, letters, dim := ref.Row(), r.profile.Alphabet, len(r.profile.Logs)
	for some := range slices.Chunk(mutants, together) {
		x, scores := make([]float32, (1+len(some))*dim), make([]mutantScore, 1+len(some))
		for n, mutant := range append([]string{"WT"}, some...) {
			row, err := ref.Mutate(mutant, letters)
			if err != nil {
				row, scores[n] = wild, mutantScore{model: math.NaN(), independent: math.NaN(), note: err.Error()}
			}
			scores[n].changed = row != wild
			for i, letter := range []byte(row) {
				k := i*len(letters) + max(0, residues.Value(letters, letter)) // an unknown residue of the wild type is a gap, as in a training
				x[n*dim+k] = 1
				scores[n].independent += r.profile.Logs[k]
			}
		}
		energies, err := r.Trainer.Energies(x)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		for n, s := range scores[1:] {
			s.model += energies[0] - energies[n+1]
			s.independent -= scores[0].independent
			out = append(out, s)
		}
	}
	return out, nil
}

func (r *mutantsRequest) answer(ctx context.Context, run *familyRun, t *residues.Table) (*mutantsSummary, error) {
	var mutants []string
	if t != nil {
		mutants = t.Column(t.Mutants())
	}
	ref, err := r.wildType(run, mutants)
	if err != nil {
		return nil, err
	}
	if t == nil {
		mutants = ref.Singles(run.profile.Alphabet)
		t = &residues.Table{Head: []string{"mutant"}, Rows: slices.Collect(slices.Chunk(mutants, 1))}
	}
	scores, err := run.scoreMutants(ctx, ref, mutants)
	if err != nil {
		return nil, err
	}
	out := &mutantsSummary{Reference: ref.Name, Column: max(0, t.Mutants()) + 1, Mutants: len(mutants), Spearman: r.compare(t, scores), Notes: run.notes, Out: r.out}
	head := slices.Clone(t.Head)
	for _, name := range []string{"score", "independent", "note"} {
		for slices.Contains(head, name) {
			name = "kelvin_" + name
		}
		head = append(head, name)
	}
	rows := [][]string{head}
	for i, s := range scores {
		rows = append(rows, append(slices.Clip(t.Rows[i]), fmt.Sprintf("%.7g", s.model), fmt.Sprintf("%.7g", s.independent), s.note))
		if s.note == "" {
			out.Scored++
		} else if len(out.reasons) < saidUnfit && (i == 0 || s.note != scores[i-1].note) {
			out.reasons = append(out.reasons, fmt.Sprintf("%.40s: %s", mutants[i], s.note))
		}
	}
	if err := r.figure.save(func() (*plots.Figure, error) { return run.mutantMap(ctx, ref) }); err != nil {
		return nil, err
	}
	return out, writeRecords(r.out, nil, rows, ',')
}

// compare returns the rank correlations of the measured columns.
func (r *mutantsRequest) compare(t *residues.Table, scores []mutantScore) []rankCorrelation {
	out := []rankCorrelation{}
	for j, name := range t.Head {
		var measured, model, independent []float64
		for i, v := range t.Numbers(j) {
			if s := scores[i]; s.changed && !math.IsNaN(v) {
				measured, model, independent = append(measured, v), append(model, s.model), append(independent, s.independent)
			}
		}
		with := func(predicted []float64) *float64 {
			if rho := diagnostics.Spearman(measured, predicted); !math.IsNaN(rho) {
				return &rho
			}
			return nil
		}
		if c := (rankCorrelation{name, len(measured), with(model), with(independent)}); slices.Contains(r.measured, name) || r.measured == nil && c.Model != nil {
			out = append(out, c)
		}
	}
	return out
}

// mutantMap draws all single mutants, from the first residue with a column to the last.
func (r *familyRun) mutantMap(ctx context.Context, ref *residues.Reference) (*plots.Figure, error) {
	letters := strings.TrimPrefix(r.profile.Alphabet, "-")
	if letters == "ACDEFGHIKLMNPQRSTVWY" {
		letters = "KRHEDNQTSCGAVLIMPYFW" // charged, polar, aliphatic, aromatic
	}
	values, from, to := make([][]float64, len(ref.Sequence)), len(ref.Sequence), 0
	for i := range values {
		if _, err := ref.Mutate(ref.Label(i)+letters[:1], r.profile.Alphabet); err != nil {
			continue
		}
		var mutants []string
		for _, letter := range letters {
			mutants = append(mutants, ref.Label(i)+string(letter))
		}
		scores, err := r.scoreMutants(ctx, ref, mutants)
		if err != nil {
			return nil, err
		}
		for _, s := range scores {
			values[i] = append(values[i], s.model)
		}
		from, to = min(from, i), i+1
	}
	from = min(from, to)
	return plots.MutantMap("Single mutants of "+ref.Name, "E(wild type) − E(mutant): dark is harmful; dots are the wild type",
		values[from:to], ref.First+from, letters, ref.Sequence[from:to])
}

type mutantsSummary struct {
	Reference string            `json:"reference"`
	Column    int               `json:"mutant_column"` // in the table, from 1
	Mutants   int               `json:"mutants"`
	Scored    int               `json:"scored"`
	Spearman  []rankCorrelation `json:"spearman"`
	Notes     []string          `json:"notes"`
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
		t := newTable(w, "measured", "mutants", "Spearman", "of independent sites")
		for _, c := range s.Spearman {
			t.AppendRow([]any{oneLine(c.Measured), c.Mutants, show(c.Model), show(c.Independent)})
		}
		rightAligned(t, 4)
		t.Render()
	}
	for _, reason := range s.reasons {
		fmt.Fprintf(w, "no score for %s\n", oneLine(reason))
	}
	return printf(w, "scores of %d of %d %s of %s → %s\n", s.Scored, s.Mutants, plural(s.Mutants, "mutant"), oneLine(s.Reference), s.Out)
}
