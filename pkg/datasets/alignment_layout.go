package datasets

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// This file decides which records of a file are sequences, and which of their letters are in the columns of a model.

// consensusRecord is the name under which a reader returns Stockholm's line that marks the columns of the family.
const consensusRecord = "#=GC RF"

// annotations are records of HH-suite with a structure, an accessibility or their confidence in place of a sequence.
var annotations = []string{"ss_pred", "ss_conf", "ss_dssp", "sa_pred", "sa_conf", "sa_dssp", "aa_pred", "aa_dssp"}

// takeAnnotations removes the records that are no sequences, and returns the mask of the consensus line, see [residues.Layout].
func (a *alignment) takeAnnotations(names, sequences []string, o fastaOptions) (keptNames, kept []string, mask string) {
	var found []string
	for i, name := range names {
		switch word, _, _ := strings.Cut(name, " "); {
		case name == consensusRecord:
			mask = strings.Map(func(c rune) rune {
				if strings.ContainsRune(".-_~", c) {
					return '.'
				}
				return 'x'
			}, sequences[i])
		case slices.Contains(annotations, word) && !o.earlier:
			found = append(found, word)
		default:
			keptNames, kept = append(keptNames, name), append(kept, sequences[i])
		}
	}
	if found != nil {
		a.notes = append(a.notes, "annotations are no sequences and were left out: "+listed(found))
	}
	if o.earlier || !strings.Contains(mask, "x") || !strings.Contains(mask, ".") {
		mask = ""
	}
	return keptNames, kept, mask
}

func allOfLength(sequences []string, n int) bool {
	return !slices.ContainsFunc(sequences, func(s string) bool { return len(s) != n })
}

// keepColumns leaves the insertions out of the sequences, in place, and records the layout. mask is that of the file, or "".
func (a *alignment) keepColumns(names, sequences []string, mask string, o fastaOptions) error {
	whole, notes := slices.Clone(sequences), []string(nil)
	if a.layout.Mask = mask; mask == "" {
		a.layout.Mask, notes = leaveOutInsertions(sequences)
	} else {
		for i, s := range sequences {
			sequences[i] = residues.FromRow("", residues.Masked(s, mask)).Row()
		}
		notes = []string{fmt.Sprintf("insertions were left out: %d of %d columns, which %s does not mark", strings.Count(mask, "."), len(mask), consensusRecord)}
	}
	if o.like == nil || allOfLength(sequences, o.like.Space.Sites) {
		a.notes = append(a.notes, notes...)
	} else if err := a.readLike(names, whole, sequences, o); err != nil {
		return err
	}
	if o.like == nil {
		return a.findReference(names, whole, sequences, o.reference)
	}
	for i := 0; o.every && !strings.Contains(o.like.Letters, "*") && i < len(whole); i++ {
		a.spoil(i, o.like.Layout.CheckVariant(names[i], whole[i]))
	}
	return nil
}

// readLike reads each sequence by the columns of the training rows, where the file alone would have others.
func (a *alignment) readLike(names, whole, into []string, o fastaOptions) error {
	sites := o.like.Space.Sites
	for i, s := range whole {
		row, err := o.like.Layout.Read(s, sites)
		if err != nil && !o.every {
			return fmt.Errorf("sequence %d (%.40s) has %w", i+1, names[i], err)
		}
		a.spoil(i, err)
		into[i] = cmp.Or(row, strings.Repeat(o.like.Letters[:1], sites))
	}
	a.notes = append(a.notes, fmt.Sprintf("letters outside of the model's %d columns were left out", sites))
	return nil
}

// spoil marks a sequence as unfit, unless err is nil or it has a reason already.
func (a *alignment) spoil(i int, err error) {
	if err == nil || a.unfit[i] != "" {
		return
	}
	if a.unfit == nil {
		a.unfit = map[int]string{}
	}
	a.unfit[i] = err.Error()
}

// findReference takes the sequence with a name as the reference. Without a name it takes the first one if that has a residue in every
// column, as the query of a search has.
func (a *alignment) findReference(names, whole, columns []string, name string) (err error) {
	at := 0
	if name != "" {
		if at, err = residues.Find(names, name); err != nil {
			return fmt.Errorf("reference: %w", err)
		}
	}
	row := whole[at]
	if mask := a.layout.Mask; mask != "" || len(row) == len(columns[at]) {
		row = residues.Masked(row, cmp.Or(mask, strings.Repeat("x", len(row))))
	}
	ref := residues.FromRow(names[at], row)
	if ref.Sites != len(columns[at]) || name == "" && (strings.Contains(ref.Row(), "-") || ref.Doubt != "") {
		return nil
	}
	if a.layout.Reference = ref; ref.Doubt != "" {
		a.notes = append(a.notes, "reference: "+ref.Doubt+"; a table of mutants, or --reference with the whole sequence, gives the right ones")
	} else if name == "" && ref.Renumbers() {
		a.notes = append(a.notes, fmt.Sprintf("residues are numbered by the first sequence, %.60s; data.reference names another", ref.Name))
	}
	return nil
}

// ReadSequences reads the names and the letters of the sequences in a file, in any format of dataset fasta, as they are written.
func ReadSequences(path string) (names, sequences []string, err error) {
	from, err := readRecords(path, Config{}.textOpener(path), View{})
	if err != nil {
		return nil, nil, err
	}
	if names, sequences, _ = new(alignment).takeAnnotations(from.names, from.sequences, fastaOptions{}); len(names) == 0 {
		return nil, nil, fmt.Errorf("%s: %w", path, errOnlyAnnotations)
	}
	return names, sequences, nil
}

var errOnlyAnnotations = errors.New("annotations alone, want sequences too")

func readRecords(path string, open textOpener, view View) (*records, error) {
	f, _, err := view.openFile("fasta", path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	out, err := alignedRecords(f, open)
	if err != nil {
		return nil, plain(path, err)
	}
	return out, nil
}

// records are the sequences of a file, with the reasons why some cannot be scored.
type records struct {
	names, sequences []string
	unfit            map[int]string
	notes            []string
}

// tableRecords returns the sequences of a table with a column of mutants or of sequences; nil for any other file.
func (a About) tableRecords(path, encoding string) (*records, error) {
	t, err := residues.ReadTable(path, encoding)
	if _, unread := errors.AsType[*usertext.Error](err); unread {
		return nil, fmt.Errorf("%s: %w", path, withRemedy(err))
	} else if err != nil {
		return nil, nil // the reader of tables reports it
	}
	mutants, sequences, ref := t.Mutants(), t.Sequences(a.Space.Sites), a.Layout.Reference
	out := &records{unfit: map[int]string{}, notes: t.Notes}
	switch {
	case sequences >= 0:
		out.names, out.sequences = t.Column(max(0, mutants)), t.Column(sequences)
		return out, nil
	case mutants < 0:
		return nil, nil
	case ref == nil || ref.Doubt != "":
		return nil, fmt.Errorf("%s: has mutants, and the run has no numbered reference: use `coordinator mutants`, which finds one", path)
	}
	out.names = t.Column(mutants)
	for i, mutant := range out.names {
		row, err := ref.Mutate(mutant, a.Letters)
		if err != nil {
			row, out.unfit[i] = ref.Row(), err.Error()
		}
		out.sequences = append(out.sequences, row)
	}
	return out, nil
}

// ColumnSummary describes a column of an alignment, with the weights of the sequences.
type ColumnSummary struct {
	Residue      string  `json:"residue"`      // of the reference, such as R110; "" if there is none
	Gaps         float64 `json:"gaps"`         // their share
	Consensus    string  `json:"consensus"`    // the most frequent other letter
	Conservation float64 `json:"conservation"` // its share
	Entropy      float64 `json:"entropy"`      // in bits, with the gap as a letter
}

// summariseColumns returns nil unless the rows are aligned sequences.
func (d *Dataset) summariseColumns() (out []ColumnSummary) {
	if d.Letters == "" {
		return nil
	}
	all, err := diagnostics.CountSites(d.Space, d.States(), d.Weights)
	if err != nil { // no rows
		return nil
	}
	labels := make([]string, d.Space.Sites)
	if ref := d.Layout.Reference; ref != nil && ref.Doubt == "" {
		labels = ref.Labels()
	}
	for f := range slices.Chunk(all, d.Space.Values) {
		c := ColumnSummary{Residue: labels[len(out)], Entropy: max(0, stat.Entropy(f)/math.Ln2)}
		if d.Letters[0] == '-' {
			c.Gaps, f[0] = f[0], 0
		}
		commonest := floats.MaxIdx(f)
		c.Consensus, c.Conservation = d.Letters[commonest:commonest+1], f[commonest]
		out = append(out, c)
	}
	return out
}
