package summary

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// This file compares the settings of a ranking with the mixture, which needs no network.

// MixtureName is that of [Ranking.Mixture].
const MixtureName = "mixture"

// A difference from a baseline counts if it has MinLead nats per row, and SignificantErrors standard errors.
const MinLead, SignificantErrors = 0.01, 3

// listSameRows returns the settings with a mixture whose likelihoods can be compared with those of the best one; none if no setting is
// ranked, and they differ in that.
func (r Ranking) listSameRows() (same []*Setting) {
	nameRows := func(s *Setting) string {
		var all []string
		for _, run := range s.listCounted() {
			all = append(all, run.Data+" "+run.Density)
		}
		slices.Sort(all)
		return strings.Join(slices.Compact(all), ",")
	}
	for _, s := range r.Settings {
		switch {
		case s.Counts[MixtureKey] == 0 && s.Counts[GainKey] == 0:
		case nameRows(s) == nameRows(r.Settings[0]) || r.Settings[0].Rank == 0 && (same == nil || nameRows(s) == nameRows(same[0])):
			same = append(same, s)
		case r.Settings[0].Rank == 0:
			return nil
		}
	}
	return same
}

// setMixture sets [Ranking.Mixture]. Each run fits its own, and a poor fit would flatter it, so the gain of a setting becomes that over
// the best one.
func (r *Ranking) setMixture() {
	same := slices.DeleteFunc(r.listSameRows(), func(s *Setting) bool { return s.Counts[MixtureKey] == 0 })
	if len(same) == 0 {
		return
	}
	best := same[0]
	for _, s := range same {
		if s.Figures[MixtureKey] < best.Figures[MixtureKey] {
			best = s
		}
	}
	var runs []*Run
	for _, run := range best.listCounted() {
		figures := map[string]float64{}
		for _, rows := range []string{"", Validation} {
			if nll, has := run.Figures[rows+MixtureKey]; has {
				figures[rows+NLLKey] = nll
			}
		}
		runs = append(runs, &Run{Result: Result{Figures: figures}})
	}
	r.Mixture = NewSetting(MixtureName, runs...)
	r.Mixture.Runs = nil
	for _, s := range same {
		var gains []float64
		for _, run := range s.listCounted() {
			if run.Has(GainKey) && run.Has(MixtureKey) {
				gains = append(gains, run.Figures[GainKey]-run.Figures[MixtureKey]+best.Figures[MixtureKey])
			}
		}
		s.Figures[MixtureKey] = best.Figures[MixtureKey]
		if len(gains) > 0 {
			s.Figures[GainKey] = average(gains)
		}
		if len(gains) > 1 {
			s.Errors[GainKey] = standardError(gains)
		}
	}
}

// standing returns 1 if a setting with a gain is clearly ahead of the mixture, −1 if it is clearly behind, and else 0, with the error of that gain.
func (s *Setting) standing() (sign int, stdErr float64) {
	gain := s.Figures[GainKey]
	if stdErr = math.Hypot(s.Errors[GainKey], s.RowErrors[GainKey]); math.Abs(gain) <= max(MinLead, SignificantErrors*stdErr) {
		return 0, stdErr
	}
	return cmp.Compare(gain, 0), stdErr
}

// countAhead returns how many settings have a gain over the mixture, and how many of them are clearly ahead of it.
func (r Ranking) countAhead() (measured, ahead int) {
	for _, s := range r.listSameRows() {
		sign, _ := s.standing()
		measured, ahead = measured+min(1, s.Counts[GainKey]), ahead+max(0, sign)
	}
	return measured, ahead
}

// IsMixtureUnbeaten reports whether settings were compared with the mixture, and none is clearly ahead of it.
func (r Ranking) IsMixtureUnbeaten() bool {
	measured, ahead := r.countAhead()
	return measured > 0 && ahead == 0
}

// DescribeMixture returns lines that say how the settings stand to the mixture, and last that none beats it if that is so.
func (r Ranking) DescribeMixture() (lines []string) {
	const maxNamed = 6
	same := r.listSameRows()
	for _, s := range same[:min(len(same), maxNamed)] {
		gain := s.Figures[GainKey]
		var text string
		switch sign, stdErr := s.standing(); {
		case s.Counts[GainKey] == 0 && s.Figures[DoubtfulGainKey] < 0:
			text = fmt.Sprintf("has no reliable likelihood; it is behind the mixture by %.2g nats if its log Z is right", -s.Figures[DoubtfulGainKey])
		case s.Counts[GainKey] == 0:
			text = "has no reliable likelihood to compare with the mixture"
		case sign > 0:
			text = fmt.Sprintf("is ahead of the mixture by %.3f ± %.3f nats", gain, stdErr)
		case sign < 0:
			text = fmt.Sprintf("is behind the mixture by %.3f ± %.3f nats", -gain, stdErr)
		default:
			text = fmt.Sprintf("is level with the mixture within the error (%+.3f ± %.3f nats)", gain, stdErr)
		}
		if beta, isBlend := s.Figures[BetaKey]; isBlend {
			text += fmt.Sprintf("; it is a blend in which the network has the weight β = %.2f", beta)
		}
		if !slices.ContainsFunc(s.listCounted(), func(run *Run) bool { return run.Kept == nil || *run.Kept > 0 }) {
			text += "; its training was discarded"
		}
		lines = append(lines, s.Name+" "+text)
	}
	if r.IsMixtureUnbeaten() {
		return append(lines, "no setting beats the mixture, which has no network")
	}
	if _, ahead := r.countAhead(); len(same) > maxNamed {
		lines = append(lines, fmt.Sprintf("%d of %d settings beat the mixture", ahead, len(same)))
	}
	return lines
}
