// Package rules finds, reads and applies the rules that the rows of a table keep: orders between columns, excluded combinations, columns
// that others determine, and cells that are empty for a reason.
//
//	set := rules.Find(columns, rows)   // low <= high; total = net + tax; if alive = 1 then cause is empty
//	broken := set.Broken(row)          // the rules that a row of a file breaks
//	set.Derive(row)                    // computes the derived cells of a sample
//
// A row has one number for each column: the index of its value for a category, and NaN for a missing value.
//
// A rule acts on a model in one of two ways. If it derives a column, the model is one of the other columns, and samples get the computed
// value. Otherwise it restricts the density to the rows that keep it, and samples are drawn by rejection.
package rules

import (
	"fmt"
	"math"
	"slices"
	"time"
)

// BreachCost is what each broken rule takes from the log-likelihood of a row, in nats: a factor of a million. It is finite so that one typo
// does not decide the mean over the test rows, and so that such rows can still be ranked.
const BreachCost = 6 * math.Ln10

// Column is a column of a table.
type Column struct {
	Name   string   `json:"name"`
	At     int      `json:"at"`               // its first number in a row that has an indicator for each value of a category
	Values []string `json:"values,omitempty"` // of a category; nil for numbers
	Step   float64  `json:"step,omitempty"`   // numbers are its multiples; 0 if there is no step
	Std    float64  `json:"std,omitempty"`    // of numbers
	Unit   float64  `json:"unit,omitempty"`   // of a date, which counts from 1970 on, in seconds; 0 for other columns
}

func (c Column) isNumber() bool { return c.Values == nil }

// Interval is the length of the interval that a derived number stands for in a likelihood, as a point mass does.
func (c Column) Interval() float64 {
	if c.Step > 0 {
		return c.Step
	}
	return float64(float32(c.Std / 1000))
}

// rounded returns the multiple of the step that is nearest to v.
func (c Column) rounded(v float64) float64 {
	switch {
	case c.Step >= 1:
		return math.Round(v/c.Step)*c.Step + 0 // + 0 makes −0 positive
	case c.Step > 0: // a quotient of whole numbers is the number that its decimal text has
		return math.Round(v/c.Step)/math.Round(1/c.Step) + 0
	}
	return v
}

// Kind is the form of a rule.
type Kind string

// The kinds of rules, each with an example of its text.
const (
	Order       Kind = "order"       // low <= high, start < end
	Linear      Kind = "linear"      // total = net + tax, fahrenheit = 1.8 * celsius + 32
	Product     Kind = "product"     // amount = price * items
	Calendar    Kind = "calendar"    // month = month(date)
	Lookup      Kind = "lookup"      // city determines latitude
	Implication Kind = "implication" // if deposit != 0 then withdrawal = 0
	Empty       Kind = "empty"       // if death = 0 then cause is empty
)

// Rule relates a target column to its sources. In an order, the target is the larger one.
type Rule struct {
	Text    string `json:"text"`
	Kind    Kind   `json:"kind"`
	Target  int    `json:"target"`
	Sources []int  `json:"sources"`
	Derives bool   `json:"derives,omitempty"` // the target is computed, after those of earlier rules
	Given   bool   `json:"given,omitempty"`   // by the user

	Strict  bool      `json:"strict,omitempty"`  // of an order
	Factors []float64 `json:"factors,omitempty"` // of the sources of a linear rule
	Offset  float64   `json:"offset,omitempty"`
	Part    string    `json:"part,omitempty"`   // of a date, see calendarParts
	Keys    []float64 `json:"keys,omitempty"`   // of a lookup: the values of the source, increasing
	Values  []float64 `json:"values,omitempty"` // and those of the target
	Unseen  *Unseen   `json:"unseen,omitempty"` // of a lookup that derives; nil in earlier models, where any target of an unseen key costs nothing
	If      Test      `json:"if,omitzero"`      // of the source of an implication or an empty cell
	Then    Test      `json:"then,omitzero"`    // of the target of an implication
}

// Test compares a cell with a value.
type Test struct {
	Value float64 `json:"value"`
	Not   bool    `json:"not,omitempty"`
}

func (t Test) holds(v float64) bool { return (v == t.Value) != t.Not }

// calendarParts are the functions of a date that a rule can name. Monday is weekday 0 and isoweekday 1.
var calendarParts = map[string]func(time.Time) int{
	"year":       time.Time.Year,
	"quarter":    func(t time.Time) int { return (int(t.Month()) + 2) / 3 },
	"month":      func(t time.Time) int { return int(t.Month()) },
	"day":        time.Time.Day,
	"dayofyear":  time.Time.YearDay,
	"weekday":    func(t time.Time) int { return (int(t.Weekday()) + 6) % 7 },
	"isoweekday": func(t time.Time) int { return (int(t.Weekday())+6)%7 + 1 },
	"hour":       time.Time.Hour,
	"minute":     time.Time.Minute,
}

// Set has the rules of a table. A nil set has none, and all its methods may be called.
type Set struct {
	Columns []Column `json:"columns"`
	Rules   []Rule   `json:"rules"`
	// LogKept is the logarithm of the share of the base's mass that keeps the rules. It normalises the restricted base.
	LogKept float64 `json:"log_kept,omitempty"`
}

// All returns the rules; none for a nil set.
func (s *Set) All() []Rule {
	if s == nil {
		return nil
	}
	return s.Rules
}

// Texts returns the text of each rule.
func (s *Set) Texts() (texts []string) {
	for _, r := range s.All() {
		texts = append(texts, r.Text)
	}
	return texts
}

// restricts reports whether a complete row with computed cells can break the rule.
func (r *Rule) restricts() bool { return !r.Derives && r.Kind != Empty }

// Restricts reports whether samples need rejection.
func (s *Set) Restricts() bool {
	return slices.ContainsFunc(s.All(), func(r Rule) bool { return r.restricts() })
}

// Row converts numbers with an indicator for each value of a category, [dim], to a row. gaps [dim] marks missing ones, and may be nil.
// A category without an indicator of at least ½ has the unseen value −1.
func (s *Set) Row(x []float64, gaps []bool) []float64 {
	if s == nil {
		return nil
	}
	row := make([]float64, len(s.Columns))
	for j, c := range s.Columns {
		switch {
		case gaps != nil && gaps[c.At]:
			row[j] = math.NaN()
		case c.isNumber():
			row[j] = x[c.At]
		default:
			row[j] = float64(slices.IndexFunc(x[c.At:][:len(c.Values)], func(v float64) bool { return v >= 0.5 }))
		}
	}
	return row
}

// cell returns column j of a row. The index of a category may have a fraction, which names a rare value.
func (s *Set) cell(row []float64, j int) float64 {
	if s.Columns[j].isNumber() {
		return row[j]
	}
	return math.Floor(row[j])
}

// missingSources returns how many sources of a rule a row lacks, and the position of the last one among them.
func (r *Rule) missingSources(row []float64) (count, last int) {
	for k, j := range r.Sources {
		if math.IsNaN(row[j]) {
			count, last = count+1, k
		}
	}
	return count, last
}

// checks reports whether a row has all cells of the rule.
func (r *Rule) checks(row []float64) bool {
	missing, _ := r.missingSources(row)
	return missing == 0 && !math.IsNaN(row[r.Target])
}

// formula returns the target's value before rounding, and the size of the numbers that it was computed from. A lookup takes the nearest key.
func (s *Set) formula(r *Rule, row []float64) (v, size float64) {
	first := s.cell(row, r.Sources[0])
	switch r.Kind {
	case Linear:
		v, size = r.Offset, math.Abs(r.Offset)
		for k, j := range r.Sources {
			term := float64(r.Factors[k] * row[j])
			v, size = v+term, size+math.Abs(term)
		}
		return v, size
	case Product:
		v = first * row[r.Sources[1]]
	case Calendar:
		v = float64(calendarParts[r.Part](time.Unix(int64(math.Floor(first*s.Columns[r.Sources[0]].Unit)), 0).UTC()))
	case Lookup:
		i, _ := slices.BinarySearch(r.Keys, first)
		if i == len(r.Keys) || i > 0 && first-r.Keys[i-1] < r.Keys[i]-first {
			i--
		}
		v = r.Values[i]
	}
	return v, math.Abs(v)
}

// breaks reports whether a row breaks a rule. A rule says nothing about a row that lacks one of its cells, or about an unseen key.
func (s *Set) breaks(r *Rule, row []float64) bool {
	const (
		singleRounding = 1e-6 // of files that were written from float32
		tie            = 1e-6 // of a step, so that a half may be rounded either way
	)
	if !r.checks(row) {
		return false
	}
	source, target := s.cell(row, r.Sources[0]), s.cell(row, r.Target)
	switch r.Kind {
	case Order:
		return source > target || r.Strict && source == target
	case Implication:
		return r.If.holds(source) && !r.Then.holds(target)
	case Empty:
		return r.If.holds(source)
	case Lookup:
		i, seen := slices.BinarySearch(r.Keys, source)
		return seen && s.unseenShare(r, row) == 0 && math.Abs(target-r.Values[i]) > min(singleRounding*math.Abs(target), s.Columns[r.Target].Interval()/2)
	case Calendar:
		v, _ := s.formula(r, row)
		return v != target
	}
	v, size := s.formula(r, row)
	if step := s.Columns[r.Target].Step; step > 0 {
		return math.Abs(target-v) > (0.5+tie)*step
	}
	return math.Abs(target-v) > singleRounding*size
}

// Broken returns the indices of the rules that a row of a file breaks.
func (s *Set) Broken(row []float64) (broken []int) {
	for i := range s.All() {
		if s.breaks(&s.Rules[i], row) {
			broken = append(broken, i)
		}
	}
	return broken
}

// LogFactor returns what the rules add to the log-likelihood of a row of a file, apart from what they say about its missing cells.
func (s *Set) LogFactor(row []float64) float64 {
	if s == nil {
		return 0
	}
	factor := -s.LogKept - float64(BreachCost*float64(len(s.Broken(row))))
	for i := range s.Rules {
		factor += s.logUnseen(&s.Rules[i], row)
	}
	return factor
}

// Validate returns the first fault of a set that was read from a file, for rows of dim numbers.
func (s *Set) Validate(dim int) error {
	if s == nil {
		return nil
	}
	for j, c := range s.Columns {
		if c.At < 0 || c.At+max(1, len(c.Values)) > dim || c.Step < 0 {
			return fmt.Errorf("rules.columns[%d]: at %d with the step %g, want a column within %d numbers, and a step of at least 0", j, c.At, c.Step, dim)
		}
	}
	outside := func(j int) bool { return j < 0 || j >= len(s.Columns) }
	for i, r := range s.Rules {
		complete := len(r.Sources) == 1
		switch r.Kind {
		case Order, Implication, Empty:
			complete = complete && !r.Derives
		case Linear:
			complete = len(r.Sources) > 0 && len(r.Factors) == len(r.Sources)
		case Product:
			complete = len(r.Sources) == 2
		case Calendar:
			complete = complete && calendarParts[r.Part] != nil
		case Lookup:
			complete = complete && len(r.Keys) > 0 && len(r.Keys) == len(r.Values) && slices.IsSorted(r.Keys)
		default:
			complete = false
		}
		if !complete || r.Unseen != nil && (r.Kind != Lookup || !(r.Unseen.Scale > 0)) || outside(r.Target) || slices.ContainsFunc(r.Sources, outside) {
			return fmt.Errorf("rules.rules[%d]: %q of the kind %q, want a known kind with all its fields, and columns below %d", i, r.Text, r.Kind, len(s.Columns))
		}
	}
	return nil
}
