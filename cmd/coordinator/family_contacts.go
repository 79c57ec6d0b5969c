package main

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// contactsRequest has the settings of the command contacts.
type contactsRequest struct {
	familyFlags
	distances, numbering string
	cutoff               float64
	separation           int
}

func newContactsCommand() *cobra.Command {
	var r contactsRequest
	cmd := &cobra.Command{
		Use:   "contacts --run DIR",
		Short: "Predict contacts, and compare them with a structure",
		Long: `List the pairs of columns of a Potts model by their contact score, the highest first, with the residues of the reference.

--distances is a table of text whose rows have two positions first and their distance last. The precision is the share of
contacts among the best L/2, L and 2L pairs, for L columns. Pairs with a position that the table never names are left out, and
other pairs that it lacks are no contacts. If the list has no distance above the cutoff, all positions count.

` + referenceHelp,
		Example: `  coordinator contacts --run runs/family --reference wild-type.fasta
  coordinator contacts --run runs/family --distances distances.txt --numbering residues --figure contacts.png`,
		Args: noArgs,
	}
	r.add(cmd, "contact-scores.csv", "the best L pairs")
	f := cmd.Flags()
	f.StringVar(&r.distances, "distances", "", "a `file` with the distances of pairs in a structure")
	f.StringVar(&r.numbering, "numbering", "", "what its positions are: columns, from 1, or residues (default: the one that fits)")
	f.Float64Var(&r.cutoff, "cutoff", 8, "pairs below this `distance` are contacts")
	f.IntVar(&r.separation, "separation", 5, "leave out pairs that are fewer positions apart")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		switch {
		case r.numbering != "" && r.numbering != "columns" && r.numbering != "residues":
			return usageErrorf("--numbering: %q, want columns or residues", r.numbering)
		case !(r.cutoff > 0) || math.IsInf(r.cutoff, 0) || r.separation < 1:
			return usageErrorf("--cutoff %g, --separation %d: want positive numbers", r.cutoff, r.separation)
		case r.distances == "" && (changed(cmd, "numbering") || changed(cmd, "cutoff")):
			return usageErrorf("--numbering, --cutoff: are about a structure, use --distances with them")
		}
		return r.with(cmd, func(run *familyRun) (familySummary, error) { return r.answer(run) })
	}
	return cmd
}

// readDistances also settles the numbering. It returns nil without a file.
func (r *contactsRequest) readDistances(ref *residues.Reference, sites int) (map[[2]int]float64, error) {
	if r.distances == "" {
		return nil, nil
	}
	if r.numbering == "residues" && ref == nil {
		return nil, usageErrorf("--numbering: residues, and the run has no numbered reference: use --reference")
	}
	t, err := residues.ReadTable(r.distances)
	if err != nil {
		return nil, err
	}
	found, err := t.Distances(nil, sites)
	byResidues, misfit := t.Distances(ref, sites)
	switch open := r.numbering == "" && ref != nil; {
	case open && err == nil && misfit == nil && ref.Renumbers():
		return nil, usageErrorf("--distances: the positions in %s may be columns, or residues of %s: say which by --numbering", r.distances, ref.Name)
	case open && err != nil, r.numbering == "residues":
		r.numbering, found, err = "residues", byResidues, misfit
	default:
		r.numbering = "columns"
	}
	if err != nil {
		return nil, fmt.Errorf("--distances: %s: %w", r.distances, err)
	}
	return found, nil
}

// contact is a pair of columns i < j, from 0.
type contact struct {
	columns         [2]int
	positions       []float64 // in the numbering of the request
	score, distance float64   // the distance is NaN if the table lacks it
}

// rank returns the pairs that are far enough apart, the best first. With residue numbers, columns without one are left out.
func (r *contactsRequest) rank(scores [][]float64, ref *residues.Reference, distances map[[2]int]float64) (pairs []contact) {
	position := make([]float64, len(scores))
	for column := range position {
		if r.numbering == "columns" {
			position[column] = float64(column + 1)
		} else if i := slices.Index(ref.Columns, column); i >= 0 {
			position[column] = float64(ref.First + i)
		} else {
			position[column] = math.NaN()
		}
	}
	for i, row := range scores {
		for j, score := range row {
			distance, known := distances[[2]int{i, j}]
			if !known {
				distance = math.NaN()
			}
			if position[j]-position[i] >= float64(r.separation) {
				pairs = append(pairs, contact{[2]int{i, j}, []float64{position[i], position[j]}, score, distance})
			}
		}
	}
	slices.SortStableFunc(pairs, func(a, b contact) int { return cmp.Compare(b.score, a.score) })
	return pairs
}

// resolved returns the pairs about which the structure says something.
func (r *contactsRequest) resolved(pairs []contact, distances map[[2]int]float64) []contact {
	named, onlyContacts := map[int]bool{}, true
	for pair, distance := range distances {
		named[pair[0]], named[pair[1]] = true, true
		onlyContacts = onlyContacts && distance <= r.cutoff
	}
	return slices.DeleteFunc(slices.Clone(pairs), func(c contact) bool { return !onlyContacts && !(named[c.columns[0]] && named[c.columns[1]]) })
}

// split returns the positions [n·2] of the pairs that are contacts, and of the others.
func (r *contactsRequest) split(pairs []contact) (near, far []float64) {
	for _, c := range pairs {
		if c.distance < r.cutoff {
			near = append(near, c.positions...)
		} else {
			far = append(far, c.positions...)
		}
	}
	return near, far
}

func (r *contactsRequest) answer(run *familyRun) (*contactsSummary, error) {
	space := run.Parts.Data.Space
	if kind := run.Parts.Config.Model.Kind; kind != "pairwise" {
		return nil, usageErrorf("--run: model.kind: %s has no couplings of its columns, want pairwise", kind)
	}
	ref, err := run.reference(r.reference)
	if err != nil {
		return nil, err
	}
	out, labels := &contactsSummary{Precision: []contactPrecision{}, Out: r.out}, make([]string, space.Sites)
	if ref != nil && ref.Doubt != "" {
		run.notes, ref = append(run.notes, "no residues: "+ref.Doubt+"; use --reference with a FASTA file of the whole sequence"), nil
	}
	distances, err := r.readDistances(ref, space.Sites)
	if err != nil {
		return nil, err
	}
	if ref != nil {
		out.Reference, labels, r.numbering = ref.Name, ref.Labels(), cmp.Or(r.numbering, "residues")
	}
	r.numbering = cmp.Or(r.numbering, "columns")
	theta, err := run.Trainer.Theta()
	if err != nil {
		return nil, err
	}
	scores, err := diagnostics.ContactScores(space, theta[space.Dim():])
	if err != nil {
		return nil, err
	}
	pairs := r.rank(scores, ref, distances)
	judged := r.resolved(pairs, distances)
	if len(judged) == 0 {
		return nil, usageErrorf("--separation: %d leaves no pair, want a smaller one", r.separation)
	}
	out.Pairs, out.Numbering, out.Notes = len(pairs), r.numbering, run.notes
	if distances != nil {
		out.Precision = r.precision(judged, space.Sites)
	}
	if err := r.figure.save(func() (*plots.Figure, error) { return r.draw(run.Parts.Config.Name, judged, space.Sites) }); err != nil {
		return nil, err
	}
	rows := [][]string{{"i", "j", "score", "residue_i", "residue_j", "distance"}}
	for _, c := range pairs {
		i, j := c.columns[0], c.columns[1]
		rows = append(rows, []string{strconv.Itoa(i + 1), strconv.Itoa(j + 1), fmt.Sprintf("%.6g", c.score), labels[i], labels[j], fmt.Sprint(c.distance)})
	}
	return out, writeRecords(r.out, nil, rows, ',')
}

func (r *contactsRequest) precision(pairs []contact, sites int) []contactPrecision {
	out := []contactPrecision{{Best: "L/2", Pairs: sites / 2}, {Best: "L", Pairs: sites}, {Best: "2L", Pairs: 2 * sites}, {Best: "all", Pairs: len(pairs)}}
	for i := range out {
		out[i].Pairs = min(out[i].Pairs, len(pairs))
		near, far := r.split(pairs[:out[i].Pairs])
		out[i].Precision = float64(len(near)) / float64(len(near)+len(far))
	}
	return out
}

func (r *contactsRequest) draw(name string, pairs []contact, sites int) (*plots.Figure, error) {
	best := pairs[:min(len(pairs), sites)]
	known, _ := r.split(pairs)
	right, wrong := r.split(best)
	subtitle := fmt.Sprintf("the best %d pairs that are at least %d %s apart", len(best), r.separation, r.numbering)
	if r.distances == "" {
		right, wrong = wrong, nil
	} else {
		subtitle += fmt.Sprintf("; %d have a distance below %g", len(right)/2, r.cutoff)
	}
	return plots.ContactMap("Contacts of "+name, subtitle, strings.TrimSuffix(r.numbering, "s"), known, right, wrong)
}

type contactsSummary struct {
	Reference string             `json:"reference"` // "" without one
	Numbering string             `json:"numbering"`
	Pairs     int                `json:"pairs"`
	Precision []contactPrecision `json:"precision"` // that of all pairs is what chance gives
	Notes     []string           `json:"notes"`
	Out       string             `json:"out"`
}

type contactPrecision struct {
	Best      string  `json:"best"`
	Pairs     int     `json:"pairs"`
	Precision float64 `json:"precision"`
}

func (s *contactsSummary) print(w io.Writer) error {
	if len(s.Precision) > 0 {
		t := newTable(w, "best", "pairs", "precision")
		for _, p := range s.Precision {
			t.AppendRow([]any{p.Best, p.Pairs, fmt.Sprintf("%.3f", p.Precision)})
		}
		rightAligned(t, 3)
		t.Render()
	}
	return printf(w, "%d %s of %s → %s\n", s.Pairs, plural(s.Pairs, "pair"), s.Numbering, s.Out)
}
