package datasets

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Category is a column of categories in a table of real numbers. It becomes one number per value: 1 in the rows with this value and 0 in
// the others.
//
// Such numbers have no density, so uniform noise from −½ to ½ is added to the rows that train and test, as [Config.Dequantise] does for
// whole numbers. Rows to be scored get no noise: the energy is evaluated at the middle of the cell, and is the same each time. A value that
// no training row has is 0 in all of these numbers.
type Category struct {
	Name   string   `json:"name"`   // name of the column in the file
	At     int      `json:"at"`     // index of its first number in a row
	Values []string `json:"values"` // in alphabetical order, one for each number

	// Rare is nil unless the column has more than 256 values, or some below data.min_count. The last of Values then stands for these, the
	// most frequent first, and for unseen ones. RareRows counts their rows. Those below data.min_count have the name of that last value.
	Rare     []string `json:"rare,omitempty"`
	RareRows []int    `json:"rare_rows,omitempty"`
}

// FindCategories returns the columns of a table whose first rows look like categories: words that repeat, ranks such as 3+, codes with
// leading zeros, and beside these true and false. The result is nil for a table of numbers without ranks, codes or dates, whose words are left out or
// are its classes unless a key asks for them. It is also nil if the file cannot be read; [Open] says why.
func FindCategories(cfg Config, baseDir string) []string {
	return survey(cfg, baseDir, nil).Categories
}

// survey reads the first rows of a table. The result is empty for other files.
func survey(cfg Config, baseDir string, content []byte) *tables.Survey {
	found := &tables.Survey{}
	cfg.Categories = nil
	if cfg.Validate() == nil && cfg.kind().read != nil && cfg.kind().Table {
		_, _ = readTable(cfg.WithDefaults(), Locate(cfg.Path, baseDir), View{survey: found, Content: content}) // a survey always ends with an error
	}
	return found
}

// counts returns the number of rows with each word of column j.
func (t *table) counts(j int) map[string]int {
	counts, cell := map[string]int{}, make([]float64, 1)
	for i := range t.shape[0] {
		if t.gaps == nil || t.gaps[i] == nil || !t.gaps[i][j] {
			t.read(cell, i*len(t.columns)+j)
			counts[t.values[j][int(cell[0])]]++
		}
	}
	return counts
}

// newCategory returns the category of column j. Of very many values the rare ones share one number, since each number costs time in every
// step. So do those that fewer than minCount rows have, which also lose their names: such a value may identify a person.
func (t *table) newCategory(j, minCount int) (c Category) {
	const maxOwn, minRows = 100, 10 // among very many values: those with a number of their own, and the rows of each
	values, counts := t.values[j], t.counts(j)
	t.noteSpellings(j, counts)
	many, masked := len(values) > states.MaxValues, 0
	for _, count := range counts {
		if count < minCount {
			masked++
		}
	}
	if !many && masked == 0 {
		return Category{Values: values}
	}
	pool := "(rare)"
	for counts[pool] > 0 {
		pool += "_"
	}
	for _, value := range slices.SortedStableFunc(slices.Values(values), func(a, b string) int { return counts[b] - counts[a] }) {
		switch count := counts[value]; {
		case count < minCount && minCount > 1:
			c.Rare, c.RareRows = append(c.Rare, pool), append(c.RareRows, count)
		case !many || len(c.Values) < maxOwn && count >= minRows:
			c.Values = append(c.Values, value)
		default:
			c.Rare, c.RareRows = append(c.Rare, value), append(c.RareRows, count)
		}
	}
	slices.Sort(c.Values)
	c.Values = append(c.Values, pool)
	if many {
		t.notes = append(t.notes, fmt.Sprintf("column %s has %d values: the %d rarest are modelled as one, %s, and samples have them at their shares",
			t.columns[j], len(values), len(c.Rare), pool))
	}
	if masked > 0 {
		t.notes = append(t.notes, fmt.Sprintf("column %s: fewer than %d rows have %d of its %d values, so samples and checkpoints have %s in their place; to keep them, use data.min_count: 1",
			t.columns[j], minCount, masked, len(counts), pool))
	}
	return c
}

// noteSpellings adds a note if words of column j differ only in their spelling. They stay apart, since A-1 and A1 may be two things.
func (t *table) noteSpellings(j int, counts map[string]int) {
	first := map[string]string{}
	var pairs []string
	for _, value := range t.values[j] {
		plain := plainSpelling(value)
		// Signs make grades such as A and A- different, and a single letter often differs by its case.
		if counts[value] == 0 || len(plain) < 2 || strings.HasPrefix(value, "-") || strings.HasSuffix(value, "-") {
			continue
		}
		if other, seen := first[plain]; seen {
			pairs = append(pairs, fmt.Sprintf("%.40q and %.40q", other, value))
		} else {
			first[plain] = value
		}
	}
	if pairs != nil {
		t.notes = append(t.notes, fmt.Sprintf("column %s has values that differ only in their spelling, and are modelled as different ones: %s", t.columns[j], listed(pairs)))
	}
}

// encode replaces every column of words by the numbers of its categories. minCount is that of [Config].
func (t *table) encode(seed uint64, minCount *int, view View) error {
	if t.values == nil {
		return nil
	}
	n, width := t.shape[0], len(t.columns)
	var names []string
	var encoded []Category
	for i, name := range t.columns {
		values := t.values[i]
		if values == nil {
			names = append(names, name)
			continue
		}
		for v, word := range values { // as in samples that Kelvin has written
			values[v] = usertext.UnescapeFormula(word)
		}
		var c Category
		if at := categoryNamed(view.categories, name); at >= 0 {
			c = view.categories[at]
			if view.scored {
				c.respellBooleans(values)
				t.noteUnseen(i, c)
			}
		} else if name == t.subject.Name {
			c = t.poolSubjects(i)
		} else {
			c = t.newCategory(i, *cmp.Or(minCount, new(1)))
		}
		c.Name, c.At = name, len(names)
		encoded = append(encoded, c)
		for _, value := range c.Values {
			names = append(names, name+"="+value)
		}
	}
	if err := fits(8 * int64(n) * int64(len(names))); err != nil {
		return advice.Keyf("data.categories", "as numbers %w", err)
	}
	of := uint32(2) // draws that differ from those for numbers and bits
	if view.second {
		of = 3
	}
	out, row := make([]float64, 0, n*len(names)), make([]float64, width)
	for i := range n {
		t.read(row, i*width)
		noise := rng.New(seed, rng.Dequantise, uint64(i), of)
		next := 0
		for j, v := range row {
			if t.values[j] == nil {
				out = append(out, v)
				continue
			}
			has := ""
			if _, unfit := t.unfit[i]; !unfit {
				has = t.values[j][int(v)]
			}
			if c := encoded[next]; c.Rare != nil && !slices.Contains(c.Values, has) {
				has = c.Values[len(c.Values)-1]
			}
			for _, value := range encoded[next].Values {
				x := 0.0
				if usertext.UnescapeFormula(value) == has {
					x = 1
				}
				if !view.plain {
					x += noise.Float64() - 0.5
				}
				out = append(out, x)
			}
			next++
		}
	}
	for i, gaps := range t.gaps {
		t.gaps[i] = widened(gaps, func(j int) int {
			if at := slices.IndexFunc(encoded, func(c Category) bool { return c.Name == t.columns[j] }); at >= 0 {
				return len(encoded[at].Values)
			}
			return 1
		})
	}
	t.array = array{data: out, shape: []int{n, len(names)}}
	t.columns, t.values, t.encoded = names, nil, encoded
	return nil
}

// respellBooleans replaces true and false among words by the category's spelling, since spreadsheets save True as TRUE.
func (c Category) respellBooleans(words []string) {
	for i, word := range words {
		if !strings.EqualFold(word, "true") && !strings.EqualFold(word, "false") || slices.Contains(c.Values, word) {
			continue
		}
		if at := slices.IndexFunc(c.Values, func(value string) bool { return strings.EqualFold(value, word) }); at >= 0 {
			words[i] = c.Values[at]
		}
	}
}

// noteUnseen adds a note if rows to be scored have values in column j that no training row has. Such rows get a high energy, which is
// misleading if the value is only spelt differently.
func (t *table) noteUnseen(j int, c Category) {
	if slices.Equal(c.Values, []string{pooledSubject}) {
		return
	}
	known, alike := map[string]bool{}, map[string]string{}
	for _, value := range slices.Concat(c.Values, c.Rare) {
		value = usertext.UnescapeFormula(value)
		known[value], alike[plainSpelling(value)] = true, value
	}
	nobody := "no training row has"
	if slices.Contains(c.Rare, c.Values[len(c.Values)-1]) {
		nobody = "no training row has, or too few for data.min_count,"
	}
	var unseen []string
	reported, rows, cell := map[string]bool{}, 0, make([]float64, 1)
	for i := range t.shape[0] {
		if _, unfit := t.unfit[i]; unfit || t.gaps != nil && t.gaps[i] != nil && t.gaps[i][j] {
			continue
		}
		t.read(cell, i*len(t.columns)+j)
		word := t.values[j][int(cell[0])]
		if known[word] {
			continue
		}
		rows++
		if t.unseen == nil {
			t.unseen = map[int]string{}
		}
		if word == "" {
			t.unseen[i] = t.columns[j] + " is empty"
		} else {
			t.unseen[i] = fmt.Sprintf("%s is %.40q, which %s", t.columns[j], word, strings.TrimSuffix(nobody, ","))
		}
		if reported[word] {
			continue
		}
		reported[word] = true
		text := fmt.Sprintf("%.40q", word)
		if value, ok := alike[plainSpelling(word)]; ok {
			text += fmt.Sprintf(" (the training has %.40q)", value)
		}
		unseen = append(unseen, text)
	}
	if rows > 0 {
		note := fmt.Sprintf("column %s has a value that %s in %d of %d rows: %s", t.columns[j], nobody, rows, t.shape[0], listed(unseen))
		t.notes, t.unseenNotes = append(t.notes, note), append(t.unseenNotes, note)
	}
}

// UnseenNotes returns those of Notes that name categories which rows to be scored have and no training row has; nil if there are none.
func (d *Dataset) UnseenNotes() []string { return d.unseenNotes }

// UnseenValues names such a category, or an empty one, for each row to be scored that has any, by its number from 0; nil if none has.
func (d *Dataset) UnseenValues() map[int]string { return d.unseen }

// plainSpelling returns a value without what spreadsheets and typists change: capitals, spaces, hyphens and leading zeros.
func plainSpelling(value string) string {
	return strings.TrimLeft(strings.ToLower(wordBreaks.Replace(value)), "0")
}

var wordBreaks = strings.NewReplacer(" ", "", "-", "", "_", "")

// categoryNamed returns the index of the category with a name, as tables find a column: exactly, or else in another case; −1 for none.
func categoryNamed(categories []Category, name string) int {
	if at := slices.IndexFunc(categories, func(c Category) bool { return c.Name == name }); at >= 0 {
		return at
	}
	return slices.IndexFunc(categories, func(c Category) bool { return strings.EqualFold(c.Name, usertext.UnescapeFormula(name)) })
}

// FileColumns returns the columns of the file again, after each column of categories became several numbers.
func FileColumns(columns []string, encoded []Category) (out []string) {
	for i := 0; i < len(columns); i++ {
		if at := slices.IndexFunc(encoded, func(c Category) bool { return c.At == i }); at >= 0 {
			out = append(out, encoded[at].Name)
			i += len(encoded[at].Values) - 1
			continue
		}
		out = append(out, columns[i])
	}
	return out
}

// Record appends a row as its file would have it: numbers with all their digits, and for each category the value whose number is the largest.
func Record(out []string, row []float64, encoded []Category) []string {
	for i := 0; i < len(row); i++ {
		if at := slices.IndexFunc(encoded, func(c Category) bool { return c.At == i }); at >= 0 {
			c := encoded[at]
			part := row[i : i+len(c.Values)]
			out = append(out, c.Values[slices.Index(part, slices.Max(part))])
			i += len(part) - 1
			continue
		}
		out = append(out, numberText(row[i]))
	}
	return out
}

// numberText returns the shortest text that identifies a number: among those of float32 if it is one, since models compute in that type.
func numberText(v float64) string {
	switch {
	case v == math.Trunc(v) && math.Abs(v) < 1<<53:
		return strconv.FormatInt(int64(v), 10)
	case float64(float32(v)) == v:
		return strconv.FormatFloat(v, 'g', -1, 32)
	}
	return strconv.FormatFloat(v, 'g', -1, 64)
}

func categoryNames(encoded []Category) (out []string) {
	for _, c := range encoded {
		out = append(out, c.Name)
	}
	return out
}
