package query

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// The defaults of [ContactsRequest].
const (
	DefaultCutoff     = 8.0 // Å
	DefaultSeparation = 5
)

// The numberings of positions: columns of the alignment from 1, or residues of the reference.
const (
	ByColumns  = "columns"
	ByResidues = "residues"
)

// ContactsRequest has the settings of [Model.Contacts].
type ContactsRequest struct {
	Reference  string // see [MutantsRequest]
	Separation *int   // pairs that are fewer positions apart are left out

	// Distances has rows with two positions of a structure first and their distance last; nil for none. DistancesName is what messages call it.
	Distances     *residues.Table
	DistancesName string
	Numbering     string   // of these positions; "" for the one that fits
	Cutoff        *float64 // pairs below this distance are contacts
}

// Contact is a pair of columns with its score.
type Contact struct {
	Columns   [2]int    // i < j, from 0
	Positions [2]int    // in the numbering of the result
	Residues  [2]string // such as R110; "" without one
	Score     float64
	Distance  float64 // NaN if the structure lacks it
}

// Precision is the share of contacts among the best pairs.
type Precision struct {
	Best      string  `json:"best"` // L/2, L or 2L for L columns, or all, which is what chance gives
	Pairs     int     `json:"pairs"`
	Precision float64 `json:"precision"`
}

// Contacts has the pairs of columns of a Potts model, the highest score first.
type Contacts struct {
	Pairs     []Contact
	Reference string // its name; "" without one
	Numbering string
	Precision []Precision // empty without distances
	Notes     []Message   // on how the reference was found

	name              string
	sites, separation int
	cutoff            float64
	resolved          []Contact // the pairs about which the structure says something
}

// Contacts ranks the pairs of columns of a pairwise model of aligned sequences, and compares them with a structure if the request has one.
func (m *Model) Contacts(r ContactsRequest) (*Contacts, error) {
	if err := r.check(); err != nil {
		return nil, err
	}
	f, err := m.family()
	if err != nil {
		return nil, err
	}
	defer m.printNotes(f)
	cfg, space := f.Parts.Config, f.Parts.Data.Space
	if cfg.Model.Kind != "pairwise" {
		return nil, invalid(NoCouplings, "run", "model.kind: %s has no couplings of its columns, want pairwise", cfg.Model.Kind)
	}
	ref, err := f.reference(r.Reference)
	if err != nil {
		return nil, err
	}
	if ref != nil && ref.Doubt != "" {
		f.note("no residues: %s; use %s with a FASTA file of the whole sequence", ref.Doubt, Option("reference"))
		ref = nil
	}
	c := &Contacts{Precision: []Precision{}, Notes: f.notes, name: cfg.Name, sites: space.Sites,
		separation: valueOr(r.Separation, DefaultSeparation), cutoff: valueOr(r.Cutoff, DefaultCutoff)}
	if ref != nil {
		c.Reference = ref.Name
	}
	var distances map[[2]int]float64
	if distances, c.Numbering, err = r.distances(ref, space.Sites); err != nil {
		return nil, err
	}
	theta, err := f.Trainer.Theta()
	if err != nil {
		return nil, err
	}
	scores, err := diagnostics.ContactScores(space, theta[space.Dim():])
	if err != nil {
		return nil, err
	}
	c.rank(scores, ref, distances)
	if c.resolve(distances); len(c.resolved) == 0 {
		return nil, invalid(InvalidOption, "separation", "%d leaves no pair, want a smaller one", c.separation)
	}
	if distances != nil {
		c.measurePrecision()
	}
	return c, nil
}

func (r ContactsRequest) check() error {
	cutoff, separation := valueOr(r.Cutoff, DefaultCutoff), valueOr(r.Separation, DefaultSeparation)
	switch {
	case r.Numbering != "" && r.Numbering != ByColumns && r.Numbering != ByResidues:
		return invalid(InvalidOption, "numbering", "%q, want columns or residues", r.Numbering)
	case !(cutoff > 0) || math.IsInf(cutoff, 0):
		return invalid(InvalidOption, "cutoff", "%g, want a positive number", cutoff)
	case separation < 1:
		return invalid(InvalidOption, "separation", "%d, want a positive number", separation)
	case r.Distances == nil && (r.Numbering != "" || r.Cutoff != nil):
		return invalid(InvalidOption, "", "%s, %s: are about a structure, use %s with them", Option("numbering"), Option("cutoff"), Option("distances"))
	}
	return nil
}

// distances returns the distances of the request by pairs of columns, nil if it has none, and settles the numbering.
func (r ContactsRequest) distances(ref *residues.Reference, sites int) (_ map[[2]int]float64, numbering string, err error) {
	switch {
	case r.Distances == nil && ref == nil:
		return nil, ByColumns, nil
	case r.Distances == nil:
		return nil, ByResidues, nil
	case r.Numbering == ByResidues && ref == nil:
		return nil, "", invalid(NoReference, "numbering", "residues, and the run has no numbered reference: use %s", Option("reference"))
	}
	found, err := r.Distances.Distances(nil, sites)
	byResidues, residuesErr := r.Distances.Distances(ref, sites)
	numbering = ByColumns
	switch open := r.Numbering == "" && ref != nil; {
	case open && err == nil && residuesErr == nil && ref.Renumbers():
		return nil, "", invalid(InvalidOption, "distances", "the positions in %s may be columns, or residues of %s: say which by %s", r.DistancesName, ref.Name, Option("numbering"))
	case open && err != nil, r.Numbering == ByResidues:
		numbering, found, err = ByResidues, byResidues, residuesErr
	}
	if err != nil {
		return nil, "", failed(InvalidOption, "distances", "%s: %v", r.DistancesName, err)
	}
	return found, numbering, nil
}

// rank sets the pairs that are far enough apart, the best first. With residue numbers, columns without one are left out.
func (c *Contacts) rank(scores [][]float64, ref *residues.Reference, distances map[[2]int]float64) {
	labels := make([]string, c.sites)
	if ref != nil {
		labels = ref.Labels()
	}
	position := nans(c.sites)
	for column := range position {
		if c.Numbering == ByColumns {
			position[column] = float64(column + 1)
		} else if i := slices.Index(ref.Columns, column); i >= 0 {
			position[column] = float64(ref.First + i)
		}
	}
	for i, row := range scores {
		for j, score := range row {
			distance, known := distances[[2]int{i, j}]
			if !known {
				distance = math.NaN()
			}
			if position[j]-position[i] >= float64(c.separation) {
				c.Pairs = append(c.Pairs, Contact{[2]int{i, j}, [2]int{int(position[i]), int(position[j])}, [2]string{labels[i], labels[j]}, score, distance})
			}
		}
	}
	slices.SortStableFunc(c.Pairs, func(a, b Contact) int { return cmp.Compare(b.Score, a.Score) })
}

// resolve leaves out the pairs with a position that the structure never names, unless it lists only contacts.
func (c *Contacts) resolve(distances map[[2]int]float64) {
	named, onlyContacts := map[int]bool{}, true
	for pair, distance := range distances {
		named[pair[0]], named[pair[1]] = true, true
		onlyContacts = onlyContacts && distance <= c.cutoff
	}
	c.resolved = slices.DeleteFunc(slices.Clone(c.Pairs), func(p Contact) bool { return !onlyContacts && !(named[p.Columns[0]] && named[p.Columns[1]]) })
}

// split returns the positions [n·2] of the pairs that are contacts, and of the others.
func (c *Contacts) split(pairs []Contact) (near, far []float64) {
	for _, p := range pairs {
		if p.Distance < c.cutoff {
			near = append(near, float64(p.Positions[0]), float64(p.Positions[1]))
		} else {
			far = append(far, float64(p.Positions[0]), float64(p.Positions[1]))
		}
	}
	return near, far
}

func (c *Contacts) measurePrecision() {
	c.Precision = []Precision{{Best: "L/2", Pairs: c.sites / 2}, {Best: "L", Pairs: c.sites}, {Best: "2L", Pairs: 2 * c.sites}, {Best: "all", Pairs: len(c.resolved)}}
	for i := range c.Precision {
		p := &c.Precision[i]
		p.Pairs = min(p.Pairs, len(c.resolved))
		near, far := c.split(c.resolved[:p.Pairs])
		p.Precision = float64(len(near)) / float64(len(near)+len(far))
	}
}

// Figure draws the best L pairs, with the contacts of the structure.
func (c *Contacts) Figure() (*plots.Figure, error) {
	best := c.resolved[:min(len(c.resolved), c.sites)]
	known, _ := c.split(c.resolved)
	right, wrong := c.split(best)
	subtitle := fmt.Sprintf("the best %d pairs that are at least %d %s apart", len(best), c.separation, c.Numbering)
	if len(c.Precision) == 0 {
		right, wrong = wrong, nil
	} else {
		subtitle += fmt.Sprintf("; %d have a distance below %g", len(right)/2, c.cutoff)
	}
	return plots.ContactMap("Contacts of "+c.name, subtitle, strings.TrimSuffix(c.Numbering, "s"), known, right, wrong)
}
