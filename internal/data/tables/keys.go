package tables

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// Keys has the keys of the data section that a table needs. The zero value needs none.
type Keys struct {
	Header             *bool
	Skip               int
	Separator, Decimal string
	Encoding           string
	Columns, LeaveOut  []string // the columns if the experiment names them, otherwise those to leave out
	Labels, Missing    string
	MissingValues      []string
	States             string
	Standardise        bool
}

// None reports whether no key is needed.
func (k Keys) None() bool { return k.String() == "" }

// String returns the keys as in a sentence: data.leave_out: [day] and data.missing: drop.
func (k Keys) String() string {
	var out []string
	add := func(key, value string) { out = append(out, "data."+key+": "+value) }
	if k.Header != nil {
		add("header", strconv.FormatBool(*k.Header))
	}
	if k.Skip > 0 {
		add("skip", strconv.Itoa(k.Skip))
	}
	for _, text := range []struct{ key, value string }{{"separator", k.Separator}, {"decimal", k.Decimal}, {"encoding", k.Encoding}, {"labels", k.Labels}, {"states", k.States}} {
		if text.value != "" {
			add(text.key, yaml(text.value))
		}
	}
	for _, list := range []struct {
		key   string
		items []string
	}{{"columns", k.Columns}, {"leave_out", k.LeaveOut}, {"missing_values", k.MissingValues}} {
		if len(list.items) > 0 {
			words := make([]string, len(list.items))
			for i, item := range list.items {
				if words[i] = yaml(item); list.key == "missing_values" && plainNumber.MatchString(item) {
					words[i] = item
				}
			}
			add(list.key, "["+strings.Join(words, ", ")+"]")
		}
	}
	if k.Missing != "" {
		add("missing", k.Missing)
	}
	if k.Standardise {
		add("standardise", "true")
	}
	if n := len(out); n > 2 {
		return strings.Join(out[:n-1], ", ") + " and " + out[n-1]
	}
	return strings.Join(out, " and ")
}

var (
	plainNumber = lazyregexp.New(`^-?[0-9]+(\.[0-9]+)?([eE][-+]?[0-9]+)?$`)
	plainWord   = lazyregexp.New(`^[A-Za-z_][A-Za-z0-9_.-]*( [A-Za-z0-9_.-]+)*$`)
	reserved    = setOf("null", "true", "false", "yes", "no", "on", "off", "y", "n", "nan", "inf")
)

// yaml returns a text as it is written in an experiment, with quotes if needed.
func yaml(s string) string {
	if plainWord.MatchString(s) && !reserved[strings.ToLower(s)] {
		return s
	}
	return strconv.QuoteToGraphic(s)
}

// and returns both sets of keys together; if both have a key, that of more is used.
func (k Keys) and(more Keys) Keys {
	out := k
	if more.Header != nil {
		out.Header = more.Header
	}
	out.Skip = max(k.Skip, more.Skip)
	for _, text := range []struct{ to, from *string }{{&out.Separator, &more.Separator}, {&out.Decimal, &more.Decimal}, {&out.Encoding, &more.Encoding}, {&out.Labels, &more.Labels}, {&out.Missing, &more.Missing}, {&out.States, &more.States}} {
		if *text.from != "" {
			*text.to = *text.from
		}
	}
	if more.Columns != nil {
		out.Columns = more.Columns
	}
	union := func(a, b []string) []string {
		a = slices.Clone(a)
		for _, s := range b {
			if !slices.Contains(a, s) {
				a = append(a, s)
			}
		}
		return a
	}
	out.LeaveOut, out.MissingValues = union(k.LeaveOut, more.LeaveOut), union(k.MissingValues, more.MissingValues)
	out.Standardise = k.Standardise || more.Standardise
	return out
}

// With returns the options with the keys applied.
func (o Options) With(k Keys) Options {
	had := Keys{Header: o.Header, Skip: o.Skip, Separator: o.Separator, Decimal: o.Decimal, Encoding: o.Encoding, Columns: o.Columns, LeaveOut: o.LeaveOut, Labels: o.Labels, Missing: o.Missing, MissingValues: o.MissingValues}
	all := had.and(k)
	o.Header, o.Skip, o.Separator, o.Decimal, o.Encoding = all.Header, all.Skip, all.Separator, all.Decimal, all.Encoding
	o.Columns, o.LeaveOut, o.Labels, o.Missing, o.MissingValues = all.Columns, all.LeaveOut, all.Labels, all.Missing, all.MissingValues
	o.Discrete, o.Words = o.Discrete || k.States != "", o.Words || k.States == "categorical"
	if k.Standardise {
		o.Largest = 1e150 // its square is still a finite number
	}
	return o
}

// without returns the keys that leave out columns.
func (o Options) without(names ...string) Keys {
	if o.Columns == nil {
		return Keys{LeaveOut: names}
	}
	left := slices.DeleteFunc(slices.Clone(o.Columns), func(name string) bool {
		return slices.ContainsFunc(names, func(other string) bool { return strings.EqualFold(name, other) })
	})
	if len(left) == 0 {
		return Keys{}
	}
	return Keys{Columns: left}
}

// refusal is the error for a table that cannot be read.
type refusal struct {
	At      string // the file, and the place in it
	Problem string // what is wrong there
	Way     Keys   // the keys that solve the problem; none if the file itself must be corrected
	Does    string // what these keys do: "leaves out such rows"
	Else    string // another solution, in words

	nothing bool  // the table has no data, or none is left
	cause   error // or nil
}

// Unwrap returns the [usertext.Error] of bytes that are no text, and nil for other refusals.
func (r *refusal) Unwrap() error { return r.cause }

// Error returns one line: the place, the problem, and the solution.
func (r *refusal) Error() string {
	out := r.At + ": " + r.Problem
	if !r.Way.None() {
		out += "; " + r.Way.String()
		if r.Does != "" {
			out += " " + r.Does
		}
	}
	if r.Else != "" {
		out += "; " + r.Else
	}
	return out
}

// Advise finds the keys with which a refused table can be read: it adds those that each refusal names, one refusal after the other. again
// reads the table with the given keys. The error is the first refusal with all these keys, or the one that no key can solve.
func Advise(err error, again func(Keys) error) error {
	first, ok := errors.AsType[*refusal](err)
	if !ok || first.Way.None() {
		return err
	}
	way := first.Way
	for range 40 {
		next, ok := errors.AsType[*refusal](again(way))
		if !ok {
			break
		}
		if next.nothing { // this solution does not work
			return &refusal{At: first.At, Problem: first.Problem, Else: first.Else}
		}
		if next.Way.None() {
			return next
		}
		both := way.and(next.Way)
		if both.String() == way.String() { // no new key
			return &refusal{At: next.At, Problem: next.Problem, Else: next.Else}
		}
		way = both
	}
	if way.String() == first.Way.String() {
		return err
	}
	return &refusal{At: first.At, Problem: first.Problem, Way: way, Does: "read the table", Else: first.Else}
}

// noData returns the refusal of a table without data.
func noData(at string, format string, args ...any) *refusal {
	out := refuse(at, Keys{}, format, args...)
	out.nothing = true
	return out
}

func refuse(at string, way Keys, format string, args ...any) *refusal {
	return &refusal{At: at, Problem: fmt.Sprintf(format, args...), Way: way}
}
