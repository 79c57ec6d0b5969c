package rules

import (
	"math"
	"testing"
)

// shopRules returns "shop determines latitude" for a column of shops with the keys 0, 1 and 2.
func shopRules(shop Column, isPooled bool) *Set {
	s := &Set{Columns: []Column{shop, {Name: "latitude", Step: 0.5, Std: 2}},
		Rules: []Rule{{Kind: Lookup, Target: 1, Sources: []int{0}, Derives: true, Keys: []float64{0, 1, 2}, Values: []float64{48, 50.5, 53}}}}
	s.FitUnseen(func(Column) bool { return isPooled })
	return s
}

func TestTheTargetOfAnUnseenKeyHasProbabilitiesThatSumToOne(t *testing.T) {
	words := Column{Name: "shop", Values: []string{"a", "b", "c"}}
	for name, tc := range map[string]struct {
		set *Set
		key float64
	}{"a word": {shopRules(words, false), -1}, "a number": {shopRules(Column{Name: "shop", Step: 1}, false), 7}, "a rare word": {shopRules(words, true), 2}} {
		sum := 0.0
		for latitude := -2000.0; latitude < 2000; latitude += 0.5 {
			sum += math.Exp(tc.set.LogFactor([]float64{tc.key, latitude}))
		}
		if math.Abs(sum-1) > 1e-6 {
			t.Errorf("%s: the probabilities sum to %g", name, sum)
		}
		if far := tc.set.LogFactor([]float64{tc.key, -1e9}); !(far < -50) || math.IsInf(far, 0) {
			t.Errorf("%s: a far value has the factor %g, want a very low one", name, far)
		}
		if known := tc.set.LogFactor([]float64{1, 50.5}); known != 0 {
			t.Errorf("%s: a known key has the factor %g", name, known)
		}
	}
}

func TestAStoredLookupKeepsItsFactor(t *testing.T) {
	s := shopRules(Column{Name: "shop", Step: 1}, false)
	s.Rules[0].Unseen = nil
	if got := s.LogFactor([]float64{7, 5000}); got != 0 {
		t.Errorf("the factor is %g, want 0", got)
	}
}

func TestAnUnseenWordGetsTheTargetsOfAllKeys(t *testing.T) {
	s, given := shopRules(Column{Name: "shop", Values: []string{"a", "b", "c"}}, false), []float64{-1, math.NaN()}
	for u, want := range map[float64]float64{0: 48, 0.5: 50.5, 0.99: 53} {
		row := []float64{-1, 0}
		s.DrawUnseen(row, given, u)
		if logWeight, _ := s.Complete(row, given); logWeight != 0 || row[1] != want {
			t.Errorf("at %g: %g with the log weight %g, want %g with 0", u, row[1], logWeight, want)
		}
	}
}

func TestLookupsOfKeysThatSubjectsShareStay(t *testing.T) {
	rows := [][]float64{{0, 48}, {0, 48}, {1, 50.5}, {1, 50.5}}
	for want, subjects := range [][]int{{0, 0, 1, 1}, {0, 1, 2, 3}} {
		s := shopRules(Column{Name: "shop", Step: 1}, false)
		if s.RemoveLookupsOfSubjects(rows, subjects); len(s.Rules) != want {
			t.Errorf("subjects %v: %d rules, want %d", subjects, len(s.Rules), want)
		}
	}
}
