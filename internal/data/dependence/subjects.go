package dependence

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file finds the column that names the subjects of a table's rows, such as patients with several visits, in any order of the rows.

// The values of data.subject that are no columns. A stored experiment without the key has no subjects.
const (
	SubjectAuto = "auto"
	SubjectNone = "none"
)

// subjectName matches the names that columns of people and animals usually have.
var subjectName = lazyregexp.New(`^(?i:id|(subject|subj|patient|participant|person|individual|respondent|user|customer|client|student|child|household|animal|donor|speaker)([ _.-]?(id|no|nr|num|number|code|name))?)$`)

// measurementName matches those of them that measurements have too, such as the shares of a processor's time.
var measurementName = lazyregexp.New(`^(?i:id|user|client|child|person|individual|household|animal|student)$`)

// NamesSubjects reports whether the name of a column says that it has the subjects.
func NamesSubjects(column string) bool { return subjectName.MatchString(column) }

// Candidate is a column of a table that may name subjects.
type Candidate struct {
	Name string
	// Values has a number for each row, which is the same for equal cells, and NaN for a missing one.
	Values []float64
	// IsWord says that the order of the numbers means nothing, and IsIdentifier that the name is typical of identifiers.
	IsWord, IsIdentifier bool
}

// SubjectsOf returns for each row the first one with its value. A row without a value is a subject of its own.
func SubjectsOf(values []float64) []int {
	subjects, first := rng.Indices(len(values)), map[float64]int{}
	for i, v := range values {
		if at, seen := first[v]; seen {
			subjects[i] = at
		} else if !math.IsNaN(v) {
			first[v] = i
		}
	}
	return subjects
}

// Unite returns for each row the first one that is linked with it, directly or through others. Each of links has an earlier row or itself
// for every row, [n], or is nil.
func Unite(n int, links ...[]int) []int {
	first := rng.Indices(n)
	find := func(i int) int {
		for ; first[i] != i; i = first[i] {
			first[i] = first[first[i]]
		}
		return i
	}
	for _, link := range links {
		for i, other := range link {
			a, b := find(i), find(other)
			first[max(a, b)] = min(a, b)
		}
	}
	for i := range first {
		first[i] = find(i)
	}
	return first
}

// AreSmallSubjects reports whether the values of all rows of a file [n] divide them into many small groups. A few large ones are
// classes, which new rows have too.
func AreSmallSubjects(values []float64) bool {
	const maxSize = 50
	_, size := groupRows(values)
	return size <= maxSize && areMany(len(values), size)
}

// areMany reports whether n rows in groups of a size are far more groups than rows in each.
func areMany(n int, size float64) bool {
	const minSubjects, minRatio = 20, 4
	return float64(n)/size >= max(minSubjects, minRatio*size)
}

// groupRows returns the rows of each value, in the order of their first ones, and the mean over the rows of the size of their group.
func groupRows(values []float64) (groups [][]int, size float64) {
	at := map[float64]int{}
	for i, v := range values {
		if math.IsNaN(v) {
			size++
			continue
		}
		if _, seen := at[v]; !seen {
			at[v], groups = len(groups), append(groups, nil)
		}
		size += float64(2*len(groups[at[v]]) + 1)
		groups[at[v]] = append(groups[at[v]], i)
	}
	return groups, size / float64(len(values))
}

// FindSubjects returns the names of the candidates that name subjects, the likeliest first. modelled are the columns of the model. All have
// the same rows, of which no two are equal.
func FindSubjects(candidates, modelled []Candidate) (names []string) {
	const minNamed, minEffective = 10, 5 // subjects of a column that has their name, in all and by the sizes of the groups
	// The grades of the evidence.
	const byRows, byCodes, byName = 0, 1, 2
	type finding struct {
		name     string
		grade    int
		strength float64
	}
	var found []finding
	var ranks []series
	for _, c := range candidates {
		groups, size := groupRows(c.Values)
		if size == 1 {
			continue
		}
		isWhole := !slices.ContainsFunc(groups, func(rows []int) bool { return c.Values[rows[0]] != math.Trunc(c.Values[rows[0]]) })
		isNamed := NamesSubjects(c.Name) && isWhole && len(groups) >= minNamed && float64(len(c.Values)) >= minEffective*size
		isScattered := func(rows []int) bool { return rows[len(rows)-1]-rows[0] >= len(rows) }
		if isNamed && (c.IsWord || !measurementName.MatchString(c.Name) || !slices.ContainsFunc(groups, isScattered)) {
			found = append(found, finding{c.Name, byName, size})
			continue
		}
		if !isNamed && !areMany(len(c.Values), size) {
			continue
		}
		for _, m := range modelled[len(ranks):] {
			ranks = append(ranks, ranksOf(m.Values))
		}
		if !c.IsWord {
			slices.SortFunc(groups, func(a, b []int) int { return cmp.Compare(c.Values[a[0]], c.Values[b[0]]) })
		}
		trios := drawTrios(groups)
		strength := 0.0
		var constant []Candidate
		for j, m := range modelled {
			if m.Name == c.Name {
				continue
			}
			likeness, isConstant := measureLikeness(m.Values, ranks[j], trios)
			if strength += likeness; isConstant {
				constant = append(constant, m)
			}
		}
		switch {
		case strength == 0:
		case isNamed:
			found = append(found, finding{c.Name, byName, size})
		case c.IsWord || isWhole && (c.IsIdentifier || areNumbered(c.Values, groups)):
			found = append(found, finding{c.Name, byCodes, strength})
		case areJoined(constant):
			found = append(found, finding{c.Name, byRows, strength})
		}
	}
	slices.SortStableFunc(found, func(a, b finding) int {
		return cmp.Or(cmp.Compare(b.grade, a.grade), cmp.Compare(b.strength, a.strength))
	})
	for _, f := range found {
		names = append(names, f.name)
	}
	return names
}

// areNumbered reports whether the ascending values of groups mostly have one distance, as numbers that were handed out in turn do.
func areNumbered(values []float64, groups [][]int) bool {
	const minShare = 0.8
	counts := map[float64]int{}
	for k, rows := range groups[1:] {
		distance := values[rows[0]] - values[groups[k][0]]
		if counts[distance]++; float64(counts[distance]) >= minShare*float64(len(groups)-1) {
			return true
		}
	}
	return false
}

// A trio has two rows of a group, a row of the next group, and one of a far group.
type trio struct{ row, same, next, far int }

// subjectStream is the stream of rng.Split that chooses the rows of trios.
const subjectStream = 3

// drawTrios returns one for each group with several rows. The rows are random, since neighbours in a series are alike in any group.
func drawTrios(groups [][]int) (trios []trio) {
	stream := rng.New(0, rng.Split, 0, subjectStream)
	drawRow := func(group int) int { return groups[group][stream.IntN(len(groups[group]))] }
	for k, rows := range groups[:max(0, len(groups)-1)] {
		if len(rows) > 1 {
			at := stream.IntN(len(rows))
			other := (at + 1 + stream.IntN(len(rows)-1)) % len(rows)
			trios = append(trios, trio{rows[at], rows[other], drawRow(k + 1), drawRow(stream.IntN(len(groups)))})
		}
	}
	return trios
}

// measureLikeness returns by which share a column's ranks are nearer within groups than between neighbouring groups; 0 unless that is large
// and certain. Neighbours are the control, since a column that depends smoothly on the key is alike in these too. isConstant says that it
// is moreover mostly equal within groups.
func measureLikeness(values []float64, ranks series, trios []trio) (likeness float64, isConstant bool) {
	const minLikeness = 0.3 // that of a normal column of which the subjects explain half of the variance
	const minRoughness = 0.2
	var gains []float64
	next, far, equal := 0.0, 0.0, 0
	for _, t := range trios {
		if math.IsNaN(values[t.row] + values[t.same] + values[t.next] + values[t.far]) {
			continue
		}
		distance := func(other int) float64 { return math.Abs(ranks[t.row] - ranks[other]) }
		gains = append(gains, distance(t.next)-distance(t.same))
		next, far = next+distance(t.next), far+distance(t.far)
		if distance(t.same) == 0 {
			equal++
		}
	}
	n := float64(len(gains))
	if n < 2*minErrors {
		return 0, false
	}
	mean, std := stat.MeanStdDev(gains, nil)
	if likeness = mean * n / next; !(likeness >= minLikeness) || mean*math.Sqrt(n) < minErrors*std || next < minRoughness*far {
		return 0, false
	}
	return likeness, 2*equal > len(gains)
}

// areJoined reports whether chance fails to explain the rows that are equal in some columns. It does explain that rows with one body
// mass index have one height and one weight.
func areJoined(columns []Candidate) bool {
	if columns == nil {
		return false
	}
	rows := KeyedRows{N: len(columns[0].Values), Dim: len(columns), Read: func(out []float64, i int) {
		for j, c := range columns {
			out[j] = c.Values[i]
		}
	}}
	var keys []uint64
	rows.each(rows.N, func(_ int, row []float64) { keys = append(keys, hash(row)) })
	originals := Originals(rows, keys)
	return originals != nil && AreCopies(rows, originals)
}

// WithSubjects is [Blocks.WithCopies] for blocks of subjects. subjects has the first row of each row's subject, [n], which its copies share.
func (b *Blocks) WithSubjects(subjects, originals []int) *Blocks {
	out := b.WithCopies(subjects)
	count := out.CountDistinct()
	out.Originals = originals
	out.SubjectRows = float64(out.CountDistinct()) / float64(count)
	return out
}

// HasRelatives reports whether rows depend on others that are no copies of them: on their neighbours, or on those of their subject.
func (b *Blocks) HasRelatives() bool { return b.IsSeries() || b != nil && b.SubjectRows > 0 }

// OncePerSubject returns one of some rows for each subject if value is a measurement that a subject has once, such as its height, whose
// repeats would look like point masses and bounds. Otherwise it returns all.
func (b *Blocks) OncePerSubject(rows []int, value func(row int) float64) []int {
	const maxPerSubject = 1.5 // values; a few may have been corrected
	if b == nil || b.SubjectRows == 0 {
		return rows
	}
	type cell struct {
		block int
		value float64
	}
	var once []int
	cells, values := map[cell]bool{}, map[float64]bool{}
	for _, i := range rows {
		if c := (cell{b.Of[i], value(i)}); !cells[c] && !math.IsNaN(c.value) {
			once, cells[c], values[c.value] = append(once, i), true, true
		}
	}
	if len(once) == 0 || float64(len(once))*b.SubjectRows > maxPerSubject*float64(len(rows)) || 2*len(values) < len(once) {
		return rows
	}
	return once
}
