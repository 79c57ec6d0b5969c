package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// contactsFile, in a run's folder, lists the pairs of sites of a pairwise model, the strongest first.
const contactsFile = "contacts.csv"

// strengths returns the strength of the coupling between each pair of sites: for aligned sequences the contact scores, else the norm of the
// couplings in the zero-sum gauge.
func (r Reporter) strengths(l engine.Learner) (values [][]float64, name string, err error) {
	if r.Config.Model.Kind != "pairwise" || r.Own { // the leader of a training may not have the network
		return nil, "", fmt.Errorf("contacts: model.kind: %s has no couplings of its sites, want pairwise", r.ModelName())
	}
	theta, err := l.Theta()
	if err != nil {
		return nil, "", err
	}
	fields, couplings := theta[:r.Data.Dim], theta[r.Data.Dim:]
	if r.Config.Data.Aligned() {
		values, err = diagnostics.ContactScores(r.Data.Space, couplings)
		return values, "contact score", err
	}
	c, err := diagnostics.ZeroSum(r.Data.Space, backend.To64(fields), backend.To64(couplings))
	if err != nil {
		return nil, "", err
	}
	return c.Strengths(-1), "strength of the coupling", nil
}

// siteName returns the word for a site and the number of the first one, since columns of an alignment are counted from 1.
func (r Reporter) siteName() (name string, first int) {
	if r.Config.Data.Aligned() {
		return "column", 1
	}
	return "site", 0
}

// ContactsFigure draws how strongly each pair of sites of a pairwise model is coupled.
func (r Reporter) ContactsFigure(l engine.Learner) (*plots.Figure, error) {
	values, name, err := r.strengths(l)
	if err != nil {
		return nil, err
	}
	title, subtitle := r.title(name, l.Step())
	axis, first := r.siteName()
	return plots.Matrix(values, plots.MatrixOptions{Title: title, Subtitle: subtitle + ", between each pair of " + axis + "s", Axis: axis, Scale: name, First: first})
}

// contactsTable returns the pairs of sites with their strengths as CSV, the strongest first, with the names of a table's columns, or the
// residues of a reference.
func (r Reporter) contactsTable(l engine.Learner) ([]byte, error) {
	values, _, err := r.strengths(l)
	if err != nil {
		return nil, err
	}
	type pair struct {
		i, j int
		v    float64
	}
	_, first := r.siteName()
	var pairs []pair
	for i, row := range values {
		for j := i + 1; j < len(row); j++ {
			pairs = append(pairs, pair{i, j, row[j]})
		}
	}
	slices.SortStableFunc(pairs, func(a, b pair) int { return cmp.Compare(b.v, a.v) })
	name := func(site int) string { return strconv.Itoa(site + first) }
	if r.Discrete().HasNamedSites() {
		name = func(site int) string { return model.CSVField(r.Data.Columns[site]) }
	}
	var out strings.Builder
	out.WriteString("i,j,score")
	var labels []string
	if ref := r.Data.Layout.Reference; ref.Renumbers() {
		labels = ref.Labels()
		out.WriteString(",residue_i,residue_j")
	}
	for _, c := range pairs {
		fmt.Fprintf(&out, "\n%s,%s,%.6g", name(c.i), name(c.j), c.v)
		if labels != nil {
			fmt.Fprintf(&out, ",%s,%s", model.CSVField(labels[c.i]), model.CSVField(labels[c.j]))
		}
	}
	out.WriteString("\n")
	return []byte(out.String()), nil
}

// WeightsFigure draws the weights of each hidden unit of a restricted Boltzmann machine on images as an image.
func (r Reporter) WeightsFigure(l engine.Learner) (*plots.Figure, error) {
	hidden := r.hiddenUnits()
	as, image := imagesOf(r.Data)
	if hidden == 0 || !image || r.Data.Space.Width() != 1 {
		return nil, fmt.Errorf("weights: model.kind: %s on rows of shape %v, want rbm on images of bits", r.ModelName(), r.Data.Shape)
	}
	of, largest, err := r.hiddenWeights(l)
	if err != nil {
		return nil, err
	}
	title, subtitle := r.title("weights of the hidden units", l.Step())
	o := as.sheet(title, fmt.Sprintf("%s, grey is 0, black −%.2g, white %.2g", subtitle, largest, largest))
	o.Lo, o.Hi, o.Rows = -largest, largest, 8
	o.Columns = min(16, int(math.Ceil(math.Sqrt(float64(2*hidden))))) // few units are drawn larger
	return plots.SampleSheet(o, plots.Sheet{Name: "hidden units", Images: as.pixels(of)})
}

// hiddenWeights returns the weights of a restricted Boltzmann machine, [hidden, dim], and the largest absolute value, or 1 if all are 0.
func (r Reporter) hiddenWeights(l engine.Learner) (of []float64, largest float64, err error) {
	theta, err := l.Theta()
	if err != nil {
		return nil, 0, err
	}
	hidden, dim := r.hiddenUnits(), r.Data.Dim
	of = make([]float64, hidden*dim)
	for i := range dim {
		for j := range hidden {
			of[j*dim+i] = float64(theta[i*hidden+j]) // W [dim, hidden] is the first parameter
			largest = max(largest, math.Abs(of[j*dim+i]))
		}
	}
	if largest == 0 {
		largest = 1
	}
	return of, largest, nil
}

// hiddenUnits returns the number of hidden units of a restricted Boltzmann machine; 0 for other models.
func (r Reporter) hiddenUnits() int {
	if r.Config.Model.Kind != "rbm" || r.Own || r.Config.Model.HiddenUnits == nil {
		return 0
	}
	return *r.Config.Model.HiddenUnits
}

// hasContacts reports whether the couplings of a pairwise model can be drawn.
func (r Reporter) hasContacts() bool {
	_, pairwise := r.Network.(*models.Pairwise)
	return pairwise && r.Data.Space.Sites > 1
}
