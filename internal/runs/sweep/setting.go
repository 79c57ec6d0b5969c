// Package sweep trains an experiment with many combinations of settings and finds the best one.
//
//	plan, err := sweep.New("two-moons.yaml", []string{"optimizer.lr=0.001,0.01", "tempering.rungs=4,6"}, sweep.PlanOptions{})
//	if err != nil {
//		return err // nothing has been trained
//	}
//	if err := plan.Open("runs/two-moons-sweep"); err != nil {
//		return err
//	}
//	result, err := plan.Run(ctx, sweep.Options{Train: sweep.Here(local.Options{})})
//	if err != nil {
//		return err // the same calls continue where these ended
//	}
//	if best, ok := result.Best(); ok {
//		fmt.Println(best.Name, result.BestFile)
//	}
//
// A [Plan] is a grid of values, or a number of random samples from values and ranges. The sweep's folder has a run's folder for each combination.
package sweep

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// setting is a key of an experiment with the values to try: a list, or a range to draw from.
type setting struct {
	Key    string
	Values []string // as YAML; empty for a range
	Range  *Range
}

// Range is where values are drawn from, both ends included.
type Range struct {
	From, To float64
	Log      bool // evenly distributed in the logarithm
	Whole    bool // whole numbers
}

var rangeForm = lazyregexp.New(`^([-+.0-9eE]+)\.\.([-+.0-9eE]+?)(:log)?$`)

// parseSetting reads `key=value,value,…` or `key=from..to`, with `:log` after it for values at equal distances in the logarithm. A
// comma within brackets, braces or quotes belongs to its value: `model.hidden=[64,64],[128,128]`.
func parseSetting(text string) (setting, error) {
	key, value, ok := strings.Cut(text, "=")
	key = strings.TrimSpace(key)
	if !ok || key == "" {
		return setting{}, advice.Flagf("--set "+text, "want key=value,value, such as --set optimizer.lr=0.001,0.01")
	}
	s := setting{Key: key}
	if m := rangeForm.FindStringSubmatch(strings.TrimSpace(value)); m != nil {
		r, err := newRange(key, m[1], m[2], m[3] != "")
		if err != nil {
			return s, advice.Flagf("--set "+text, "%w", err)
		}
		s.Range = r
		return s, nil
	}
	values, err := split(value)
	if err != nil {
		return s, advice.Flagf("--set "+text, "%w", err)
	}
	for i, v := range values {
		if v == "" && len(values) > 1 {
			return s, advice.Flagf("--set "+text, "nothing before or after a comma, give a value, or \"\" for an empty text")
		}
		if slices.Contains(values[:i], v) {
			return s, advice.Flagf("--set "+text, "%s twice, want values that differ; a list goes in brackets: [%s]", v, value)
		}
	}
	s.Values = values
	return s, nil
}

func newRange(key, from, to string, log bool) (*Range, error) {
	number, whole := experiment.Numeric(key)
	if !number {
		return nil, fmt.Errorf("a range, but %s takes no number: separate values by commas, or put a text with two points in quotes", key)
	}
	r := &Range{Log: log, Whole: whole}
	for _, end := range []struct {
		text string
		into *float64
	}{{from, &r.From}, {to, &r.To}} {
		var err error
		*end.into, err = strconv.ParseFloat(end.text, 64)
		if err != nil || math.IsInf(*end.into, 0) {
			return nil, fmt.Errorf("%q is not a number, give a range such as 0.001..0.1", end.text)
		}
		if whole && *end.into != math.Trunc(*end.into) {
			return nil, fmt.Errorf("%s, and %s takes whole numbers: want whole ends", end.text, key)
		}
	}
	switch {
	case !(r.From < r.To):
		return nil, fmt.Errorf("from %s to %s, want the smaller end first", from, to)
	case log && r.From <= 0:
		return nil, fmt.Errorf("from %s in the logarithm, want ends above 0", from)
	}
	return r, nil
}

// split splits a text at its commas, except within brackets, braces and quotes.
func split(text string) (values []string, err error) {
	depth, begin, quote := 0, 0, rune(0)
	before := ','
	for i, c := range text {
		switch {
		case quote != 0:
			if c == quote && !(quote == '"' && before == '\\') {
				quote = 0
			}
		case (c == '"' || c == '\'') && strings.ContainsRune(",[{:'\"", before): // elsewhere it is an apostrophe; two in a row within quotes stand for one
			quote = c
		case c == '[' || c == '{':
			depth++
		case c == ']' || c == '}':
			depth--
		case c == ',' && depth == 0:
			values = append(values, strings.TrimSpace(text[begin:i]))
			begin = i + 1
		}
		if depth < 0 {
			return nil, fmt.Errorf("%q closes what was never opened", c)
		}
		if c != ' ' {
			before = c
		}
	}
	switch {
	case quote != 0:
		return nil, fmt.Errorf("a quote %c is never closed", quote)
	case depth > 0:
		return nil, fmt.Errorf("a bracket is never closed")
	}
	return append(values, strings.TrimSpace(text[begin:])), nil
}

// several reports whether the setting has more than one value.
func (s setting) several() bool { return s.Range != nil || len(s.Values) > 1 }

// set returns the setting with one value, in the form of --set.
func (s setting) set(value string) string { return s.Key + "=" + value }

// draw returns a random value; u is uniform in (0, 1].
func (s setting) draw(u float64) string {
	u = 1 - u // in [0, 1)
	if s.Range == nil {
		return s.Values[int(u*float64(len(s.Values)))]
	}
	r := *s.Range
	if r.Whole { // gives all whole numbers the same probability
		r.From, r.To = r.From-0.5, r.To+0.5
	}
	v := r.From + u*(r.To-r.From)
	if r.Log {
		v = math.Exp(math.Log(r.From) + u*(math.Log(r.To)-math.Log(r.From)))
	}
	if r.Whole {
		return strconv.FormatFloat(min(max(math.Round(v), s.Range.From), s.Range.To), 'f', 0, 64)
	}
	v = min(max(v, r.From), r.To)
	for digits := 4; ; digits++ { // round to few digits, for short tables; the rounded value is also the one that is trained
		text := strconv.FormatFloat(v, 'g', digits, 64)
		if rounded, err := strconv.ParseFloat(text, 64); err != nil || rounded >= r.From && rounded <= r.To {
			return text
		}
	}
}

// maxTrials is the largest number of trainings in a sweep.
const maxTrials = 10_000

// grid returns all combinations of the values. The last setting varies fastest.
func grid(settings []setting) (sets [][]string, err error) {
	sets = [][]string{nil}
	for _, s := range settings {
		if s.Range != nil {
			return nil, advice.Flagf("--set "+s.Key, "a range, use --samples N to draw from it, or values with commas between")
		}
		if len(sets)*len(s.Values) > maxTrials {
			return nil, advice.Flagf("--set "+s.Key, "more than %d runs, want fewer values, or --samples N", maxTrials)
		}
		var next [][]string
		for _, set := range sets {
			for _, v := range s.Values {
				next = append(next, append(slices.Clip(set), s.set(v)))
			}
		}
		sets = next
	}
	return sets, nil
}

// samples returns n different random combinations, each with all listed seeds unless only these vary. A larger n gives the same first ones.
func samples(settings []setting, n int, seed uint64) ([][]string, error) {
	if n > maxTrials {
		return nil, advice.Flagf("--samples", "%d, want at most %d", n, maxTrials)
	}
	var sets [][]string
	seen := map[string]bool{}
	hasSettings := slices.ContainsFunc(settings, func(s setting) bool { return s.several() && !runs.IsSeed(s.Key) })
	for try := 0; len(seen) < n; try++ {
		if try > 100*n+1000 {
			return nil, advice.Flagf("--samples", "%d, but the values have only %d combinations: use fewer samples, or none for all combinations", n, len(seen))
		}
		var set []string
		for i, s := range settings {
			set = append(set, s.set(s.draw(rng.Uniform(seed, rng.Settings, uint64(try), uint32(i), 0))))
		}
		repeats := [][]string{set}
		if hasSettings {
			repeats = repeat(settings, set)
		}
		if text := strings.Join(repeats[0], "\n"); !seen[text] {
			seen[text] = true
			sets = append(sets, repeats...)
		}
	}
	return sets, nil
}
