package datasets

import (
	"fmt"
	"path/filepath"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// fastaParams are the keys of a family of aligned sequences.
func fastaParams() []Param {
	words := func(of ...string) func(reflect.Value) bool {
		return func(v reflect.Value) bool { return slices.Contains(of, v.String()) }
	}
	share := func(v reflect.Value) bool { return v.Float() >= 0 && v.Float() <= 1 }
	weights := rowWeightsParam
	weights.Doc = "file with the weight of each sequence, one number on each line, for all sequences of the file or for those that are kept; replaces reweight"
	return []Param{
		{Key: "path", Doc: "the file; a relative path starts at the folder of the experiment file", Want: "a file name", Required: true, File: true},
		{Key: "alphabet", Default: "auto", Doc: "the values of a column, the gap first; auto: the smallest that fits; T is read as U under rna, U as T under dna", Want: "auto, rna, dna, protein, or the letters"},
		{Key: "reference", Doc: "the name of the sequence whose residues number columns, contacts and mutants; a range as in WT/101-120 gives the first number; left out, the first sequence if it has no gaps", Want: "a name"},
		{Key: "unknown", Default: "gap", Doc: "what a letter outside of the alphabet does: counts as a gap, drops its sequence, or is an error", Want: "gap, drop or error", valid: words("gap", "drop", "error")},
		{Key: "max_gaps", Default: 1.0, Doc: "sequences with a larger share of gaps are left out", Want: "a share from 0 to 1", valid: share},
		{Key: "duplicates", Default: "drop", Doc: "whether a sequence that is in the file already is left out", Want: "drop or keep", valid: words("drop", "keep")},
		{Key: "reweight", Default: 0.8, Doc: "a row has the weight 1/n, with n the number of rows with at least this share of equal columns; 0: all have the weight 1", Want: "a share from 0 to 1", valid: share},
		{Key: "test_fraction", Default: 0.2, Doc: "share of the rows kept for the test set; 0 keeps none", Want: "a share in [0, 1)", valid: isShare},
		validationParam, testPathParam, weights, normaliseWeightsParam,
		{Key: "split", Default: "clusters", Doc: "clusters: whole groups of alike sequences (see reweight; 0.8 under 0) go to one of the two sets, the largest trains; random: single rows do, and the test set has relatives of what trained",
			Want: "clusters or random", valid: words("clusters", "random")},
		encodingParam, seedParam,
	}
}

// readAlignment reads a family as a table of one byte for each column.
func readAlignment(cfg Config, path string, view View) (_ *table, err error) {
	from := view.records
	if from == nil {
		if from, err = readRecords(path, cfg.textOpener(path), view); err != nil {
			return nil, err
		}
	}
	o := fastaOptions{alphabet: cfg.Alphabet, unknown: cfg.Unknown, maxGaps: cfg.MaxGaps, duplicates: cfg.Duplicates == "keep", every: view.scored,
		reference: cfg.Reference, earlier: view.Untyped}
	if view.like != nil && view.like.Letters != "" {
		o.like = view.like
	}
	a, err := readAligned(from.names, from.sequences, o)
	if err != nil {
		return nil, plain(path, err)
	}
	stored := hostmem.New(len(a.rows))
	copy(stored.Bytes, a.rows)
	t := &table{array: bytesArray(stored, []int{len(a.names), a.sites}), space: a.space(), letters: a.letters, layout: a.layout, notes: append(a.notes, from.notes...), names: a.names, unfit: a.unfit}
	for row, why := range from.unfit {
		t.spoil(row, why)
	}
	if cfg.RowWeights != "" {
		t.weights, err = a.weightsOf(Locate(cfg.RowWeights, filepath.Dir(path)), &t.notes)
	}
	return t, err
}

// weightsOf reads the weights of the sequences from their own file.
func (a *alignment) weightsOf(path string, notes *[]string) ([]float64, error) {
	all, err := readWeights(path, notes)
	if err != nil {
		return nil, err
	}
	if len(all) == len(a.names) {
		return all, nil
	}
	if len(all) != a.read {
		return nil, fmt.Errorf("%s: %d weights, want %d for the sequences of the file, or %d for those that are kept", path, len(all), a.read, len(a.names))
	}
	out := make([]float64, len(a.from))
	for i, from := range a.from {
		out[i] = all[from]
	}
	return out, nil
}

// identity is the share of equal columns above which two sequences count as similar.
func (c Config) identity() float64 {
	if c.Reweight == nil || *c.Reweight == 0 {
		return 0.8
	}
	return *c.Reweight
}

// weigh gives each group of similar sequences in a set about the weight of one sequence.
func (d *Dataset) weigh(cfg Config) {
	if cfg.Reweight == nil || d.Weights != nil || *cfg.Reweight == 0 || d.N() == 0 {
		return
	}
	d.counts = true
	if s := d.source; s != nil && s.relatives != nil { // a split by clusters has already compared the sequences, and keeps similar ones in one set
		for _, i := range s.rows {
			d.Weights = append(d.Weights, 1/float64(s.relatives.alike[i]))
		}
	} else {
		d.Weights = relate(d.States(), d.Space.Sites, *cfg.Reweight).weights()
	}
	sum := 0.0
	for _, w := range d.Weights {
		sum += w
	}
	d.Notes = append(slices.Clone(d.Notes), fmt.Sprintf("effective number of sequences: %.0f of %d", sum, d.N()))
}

// kinship says which sequences of a family are similar: at least a given share of their sites is equal.
type kinship struct {
	alike   []int // for each sequence, how many are similar to it, including itself, [n]
	cluster []int // for each sequence, the first sequence of its cluster, [n]; clusters are connected by similar pairs
}

// manySequences is the number of sequences above which comparing all pairs takes more than some seconds. Tests lower it.
var manySequences = 50_000

// relate compares all pairs of rows [n·sites].
func relate(rows []uint8, sites int, identity float64) kinship {
	maxDistance := 0 // largest number of sites in which two similar sequences differ
	for maxDistance < sites && float64(sites-maxDistance-1) >= identity*float64(sites)-1e-9 {
		maxDistance++
	}
	p := pack(rows, sites, maxDistance)
	if len(p.first) >= manySequences {
		tell(fmt.Sprintf("comparing %d sequences with each other, for their weights and the held-out set: data.reweight: 0 and data.split: random do without", len(p.first)))
	}
	found := p.pairs()
	out := kinship{make([]int, len(p.of)), make([]int, len(p.of))}
	for i, row := range p.of {
		out.alike[i] = int(found.alike[row] + p.count[row])
		out.cluster[i] = int(p.first[found.find(row)])
	}
	return out
}

// weights returns 1/alike for each sequence, so that a group of similar ones has about the weight of one (Morcos et al. 2011).
func (k kinship) weights() []float64 {
	out := make([]float64, len(k.alike))
	for i, n := range k.alike {
		out[i] = 1 / float64(n)
	}
	return out
}

// splitClusters moves whole clusters into the held-out sets, in random order, until each set has the wanted number of sequences. It skips
// clusters that are larger than the rest that a set needs, and always trains on the largest one. So no held-out sequence is similar to a
// training sequence.
func (k kinship) splitClusters(seed uint64, wants ...int) (parts [][]int, train []int) {
	parts = make([][]int, len(wants))
	members := map[int][]int{}
	var order []int
	for i, c := range k.cluster {
		if members[c] == nil {
			order = append(order, c)
		}
		members[c] = append(members[c], i)
	}
	largest := order[0]
	for _, c := range order {
		if len(members[c]) > len(members[largest]) {
			largest = c
		}
	}
	for _, i := range rng.New(seed, rng.Split, 0, 0).Perm(len(order)) {
		c, into := order[i], &train
		for p := range parts {
			if c != largest && len(parts[p])+len(members[c]) <= wants[p] {
				into = &parts[p]
				break
			}
		}
		*into = append(*into, members[c]...)
	}
	for _, rows := range append(parts, train) {
		slices.Sort(rows)
	}
	return parts, train
}
