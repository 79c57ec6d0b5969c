package model

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// The identity of a model's data is a [datasets.About]: the names of the columns, of their categories and of the classes, and the checksum
// of the rows. Every checkpoint has it, and files of weights have the names. This file matches two of them by name, identity_rows.go
// compares the rows, and identity_exports.go the networks from Python.

// columnsKey, in the metadata of a file with weights, has the names of the model's data as JSON.
const columnsKey = constantsPrefix + "columns"

// namesOf returns what gives the numbers of a row their meaning, without what depends on the rows or their file.
func namesOf(a datasets.About) *datasets.About {
	out := &datasets.About{Dim: a.Dim, Shape: a.Shape, Columns: a.Columns, ClassNames: a.ClassNames, ValueNames: a.ValueNames, Letters: a.Letters,
		Space: a.Space, Times: a.Times}
	for _, c := range a.Categories {
		out.Categories = append(out.Categories, datasets.Category{Name: c.Name, At: c.At, Values: c.Values})
	}
	if a.Context != nil {
		out.Context = namesOf(*a.Context)
	}
	return out
}

// namesIn returns the names in the metadata of a file with weights; nil if it has none, as the files of other programs and of earlier
// versions.
func namesIn(metadata map[string]string) (*datasets.About, error) {
	text, has := metadata[columnsKey]
	if !has {
		return nil, nil
	}
	names := &datasets.About{}
	if err := json.Unmarshal([]byte(text), names); err != nil {
		return nil, fmt.Errorf("metadata %s: %w", columnsKey, err)
	}
	for a := names; a != nil; a = a.Context {
		if !isConsistent(*a) {
			return nil, fmt.Errorf("metadata %s: its columns do not make up rows of %d numbers: export the file again", columnsKey, a.Dim)
		}
	}
	return names, nil
}

// isConsistent reports whether the columns and the categories of a description fit its dimension.
func isConsistent(a datasets.About) bool {
	if s := a.Space; s.Discrete() {
		return s.Values >= 2 && s.Dim() == a.Dim && (s.Of == nil || len(s.Of) == s.Sites) && (a.ValueNames == nil || len(a.ValueNames) == s.Sites)
	}
	outside := func(c datasets.Category) bool {
		return c.At < 0 || len(c.Values) == 0 || c.At+len(c.Values) > len(a.Columns)
	}
	return a.Dim > 0 && (a.Columns == nil || len(a.Columns) == a.Dim) && !slices.ContainsFunc(a.Categories, outside)
}

// column is a column of a file, or a site.
type column struct {
	name   string
	at     int      // index of its first number in a row
	values []string // of a category; nil for a number
	bit    bool     // its two values are one number
	unit   float64  // of a time, in seconds; 0 for other columns
}

// columnsOf returns the columns of the described rows. Those without names are numbered from 1.
func columnsOf(a datasets.About) (out []column) {
	if !a.Space.Discrete() {
		names := namesOrNumbers(a.Columns, a.Dim)
		for at := 0; at < a.Dim; at++ {
			c := column{name: names[at], at: at, unit: a.Times[names[at]].Unit}
			if i := slices.IndexFunc(a.Categories, func(c datasets.Category) bool { return c.At == at }); i >= 0 {
				c.name, c.values = a.Categories[i].Name, a.Categories[i].Values
				at += len(c.values) - 1
			}
			out = append(out, c)
		}
		return out
	}
	for site, name := range namesOrNumbers(a.Columns, a.Space.Sites) {
		words := strings.Split(a.Letters, "")
		if a.ValueNames != nil {
			words = a.ValueNames[site]
		}
		c := column{name: name, at: site * a.Space.Width(), bit: a.Space.Binary()}
		for v := range a.Space.ValuesOf(site) {
			c.values = append(c.values, wordFor(words, v))
		}
		out = append(out, c)
	}
	return out
}

// namesOrNumbers returns the names of n columns, or 1, 2, … if they have none.
func namesOrNumbers(names []string, n int) []string {
	if len(names) == n {
		return names
	}
	names = make([]string, n)
	for j := range names {
		names[j] = strconv.Itoa(j + 1)
	}
	return names
}

// isNamed reports whether the columns have names, as opposed to none or the numbers of a file's columns.
func isNamed(a datasets.About) bool {
	return slices.ContainsFunc(a.Columns, func(name string) bool {
		_, err := strconv.Atoi(name)
		return err != nil
	})
}

// matching relates the numbers of a row to those of earlier rows.
type matching struct {
	from        []int    // for each number its index in the earlier rows; −1 if they lack it
	differences []string // clauses that name what is new or missing; the order of the columns is not among them
	reordered   bool     // columns that both have are in another order
	// renamed says that the only difference is the names of some columns, which are where the earlier ones were.
	renamed bool
}

// same reports whether every number has the meaning that it had.
func (m matching) same() bool { return m.differences == nil && !m.reordered }

// matchColumns matches the columns and categories of two descriptions by name, or by position if one has no names. Contexts and classes
// are not looked at.
func matchColumns(was, now datasets.About) matching {
	earlier, later := columnsOf(was), columnsOf(now)
	m := matching{from: slices.Repeat([]int{-1}, now.Dim)}
	if !isNamed(was) || !isNamed(now) {
		if len(earlier) != len(later) {
			m.differences = []string{fmt.Sprintf("a row has %d columns instead of %d", len(later), len(earlier))}
			return m
		}
		for i, c := range later {
			m.matchValues(earlier[i], c)
		}
		if was.Letters != now.Letters && was.Letters != "" && now.Letters != "" { // it would be said for every site
			m.differences = []string{fmt.Sprintf("the alphabet is %s instead of %s", now.Letters, was.Letters)}
		}
		return m
	}
	index := map[string]int{}
	for _, exact := range []bool{false, true} { // readers find a column in another case too, but prefer its exact name
		for i, c := range earlier {
			if exact {
				index[c.name] = i
			} else {
				index[strings.ToLower(c.name)] = i
			}
		}
	}
	taken, last := make([]bool, len(earlier)), -1
	var added []int
	for j, c := range later {
		i, found := index[c.name]
		if !found {
			i, found = index[strings.ToLower(c.name)]
		}
		if !found || taken[i] {
			added = append(added, j)
			continue
		}
		m.matchValues(earlier[i], c)
		taken[i], m.reordered, last = true, m.reordered || i < last, i
	}
	inPlace := func(j int) bool { return !taken[j] && slices.Equal(earlier[j].values, later[j].values) }
	m.renamed = added != nil && m.same() && len(earlier) == len(later) && !slices.ContainsFunc(added, func(j int) bool { return !inPlace(j) })
	for _, j := range added {
		if m.renamed {
			m.differences = append(m.differences, fmt.Sprintf("column %s is in the place of %s", later[j].name, earlier[j].name))
		} else {
			m.differences = append(m.differences, fmt.Sprintf("column %s is new", later[j].name))
		}
	}
	for i, c := range earlier {
		if !taken[i] && !m.renamed {
			m.differences = append(m.differences, fmt.Sprintf("column %s is missing", c.name))
		}
	}
	return m
}

// matchValues matches the numbers of a column with those that it had.
func (m *matching) matchValues(was, now column) {
	say := func(format string, args ...any) {
		m.differences = append(m.differences, "column "+now.name+" "+fmt.Sprintf(format, args...))
	}
	switch {
	case was.values == nil && now.values != nil:
		say("has categories instead of numbers")
	case was.values != nil && now.values == nil:
		say("has numbers instead of categories")
	case was.unit != now.unit && was.unit != 0 && now.unit != 0:
		say("counts time in units of %g s instead of %g s", now.unit, was.unit)
	case now.values == nil:
		m.from[now.at] = was.at
	case was.bit && now.bit && slices.Equal(was.values, now.values):
		m.from[now.at] = was.at
	default:
		for k, value := range now.values {
			if i := slices.Index(was.values, value); i >= 0 && !was.bit && !now.bit {
				m.from[now.at+k] = was.at + i
			}
		}
		if text := otherNames("values", was.values, now.values); text != "" {
			say("has %s", text)
		}
	}
}

// otherNames describes how a list of values or classes has changed, such as "other values (new: gold; missing: pro)"; "" if it has not.
func otherNames(noun string, was, now []string) string {
	if slices.Equal(was, now) {
		return ""
	}
	var parts []string
	if added := rng.Without(now, was); len(added) > 0 {
		parts = append(parts, "new: "+firstOf(added, ", "))
	}
	if removed := rng.Without(was, now); len(removed) > 0 {
		parts = append(parts, "missing: "+firstOf(removed, ", "))
	}
	return fmt.Sprintf("other %s (%s)", noun, cmp.Or(strings.Join(parts, "; "), "in another order"))
}

// firstOf joins the first items of a list for a message.
func firstOf(items []string, separator string) string {
	const maxListed = 6
	if len(items) > maxListed {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:maxListed], separator), len(items)-maxListed)
	}
	return strings.Join(items, separator)
}

// otherOrder is the clause for columns that are in another order.
const otherOrder = "the columns are in another order"

// identity relates rows, their contexts and their classes to earlier ones.
type identity struct {
	rows, contexts matching
	classes        string // a clause if both have names of classes, and these differ; else ""
}

// identify matches two descriptions of data by name.
func identify(was, now datasets.About) identity {
	id := identity{rows: matchColumns(was, now)}
	switch {
	case was.Context != nil && now.Context != nil:
		id.contexts = matchColumns(*was.Context, *now.Context)
	case was.Context != nil:
		id.contexts.differences = []string{"there is none"}
	case now.Context != nil:
		id.contexts.differences = []string{"there was none"}
	}
	if text := otherNames("classes", was.ClassNames, now.ClassNames); text != "" && was.ClassNames != nil && now.ClassNames != nil {
		id.classes = "the labels have " + text
	}
	return id
}

// sameColumns reports whether every number of a row and of its context has the meaning that it had.
func (id identity) sameColumns() bool { return id.rows.same() && id.contexts.same() }

// columnDifferences names what is new or missing in the rows and their contexts.
func (id identity) columnDifferences() []string {
	out := slices.Clone(id.rows.differences)
	for _, text := range id.contexts.differences {
		out = append(out, "in the context, "+text)
	}
	return out
}

// describeColumns is a clause with all differences of the columns, including their order; "" if there are none.
func (id identity) describeColumns() string {
	texts := id.columnDifferences()
	if id.rows.reordered || id.contexts.reordered {
		texts = append(texts, otherOrder)
	}
	return firstOf(texts, ", ")
}

// inOrderOf returns the experiment that reads the rows d of its table with their columns in the order of earlier rows; nil if they are in
// that order, or if the columns are not the same.
func inOrderOf(was datasets.About, cfg *experiment.Config, d *datasets.Dataset) *experiment.Config {
	if d.Columns == nil || !takesColumns(cfg.Data) {
		return nil
	}
	order, has := fileColumns(was), fileColumns(datasets.AboutOf(d, nil))
	reordered := func(a, b []string) bool { return !slices.Equal(a, b) && isPermutation(a, b) }
	out := cfg.Clone()
	if was.Context != nil && reordered(fileColumns(*was.Context), cfg.Data.Context) {
		out.Data.Context = fileColumns(*was.Context)
	} else if !reordered(order, has) {
		return nil
	}
	if reordered(order, has) {
		out.Data.Columns, out.Data.LeaveOut = order, nil
		if d.Labels != nil && cfg.Data.Labels == "" { // a column of classes is only detected if the columns are not named
			out.Data.Labels = datasets.Suggest(cfg.Data, cfg.Seed, cfg.Dir, d, d.Describe()).Labels
		}
	}
	return out
}

// takesColumns reports whether the format of a data section selects its columns by name.
func takesColumns(section datasets.Config) bool {
	section.Table = nil // which declares an array a table
	return section.IsTable()
}

// fileColumns returns the names of the columns as the file has them.
func fileColumns(a datasets.About) []string { return datasets.FileColumns(a.Columns, a.Categories) }

// isPermutation reports whether two lists have the same names, in any order.
func isPermutation(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// KeepColumnOrder gives the lists of columns in an experiment the order that a training began with, since columns are matched by name. It reports whether that has
// changed the order of a row.
func KeepColumnOrder(cfg, began *experiment.Config) (changed bool) {
	keep := func(names *[]string, earlier []string) bool {
		if slices.Equal(*names, earlier) || !isPermutation(*names, earlier) {
			return false
		}
		*names = earlier
		return true
	}
	keep(&cfg.Data.Categories, began.Data.Categories)
	columns := keep(&cfg.Data.Columns, began.Data.Columns)
	return keep(&cfg.Data.Context, began.Data.Context) || columns
}

// IsReordered reports whether the columns of the model's table were read in another order than the file has, so that they match by name.
func IsReordered(m *Model) bool { return m.reordered }
