package tempering

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Status is the kind of a verdict. Programs branch on it; the words of [Round.Verdict] are for people, and may change.
type Status string

// The kinds of verdicts. Samples may be used only with StatusMixes.
const (
	StatusMixes       Status = "mixes"         // with warnings or without
	StatusNotYetMixed Status = "not_yet_mixed" // the chains nearly agree; more scans should help
	StatusTooShort    Status = "too_short"     // too few scans, or too little time, to judge
	StatusUnknown     Status = "unknown"       // there is no R̂, or the search for modes is unfinished
	StatusDoesNotMix  Status = "does_not_mix"
	StatusMissesKnown Status = "misses_known" // the chains agree with each other, but not with known values
	StatusImproper    Status = "improper"     // exp(−E) has no integral
)

// Phrase returns the words with which a verdict of this kind begins, such as "does not mix"; "" for an unknown kind.
func (s Status) Phrase() string { return phrases[s] }

var phrases = map[Status]string{
	StatusMixes:       "mixes",
	StatusNotYetMixed: "not yet mixed",
	StatusTooShort:    "too short to say",
	StatusUnknown:     "not known",
	StatusDoesNotMix:  "does not mix",
	StatusMissesKnown: "misses the known distribution",
	StatusImproper:    "no distribution",
}

// Advice is a problem of a round, with what helps.
type Advice struct {
	// Code names the check that has found the problem, such as r_hat or divergences. docs/reference/findings.md lists the codes.
	Code    string `json:"code"`
	Level   string `json:"level"` // bad, warn or note, as in [Finding]
	Problem string `json:"problem"`
	Remedy  string `json:"remedy,omitempty"`
}

// String returns the problem and the remedy as they appear in a verdict.
func (a Advice) String() string {
	if a.Remedy == "" {
		return a.Problem
	}
	return a.Problem + remedyPrefix + a.Remedy
}

const remedyPrefix = "; do: "

func (r *Round) wordAdvice(f advice.Finding) Advice {
	return Advice{Code: f.Code, Level: f.Level, Problem: f.Problem, Remedy: r.caller().RenderRemedies(f)}
}

// Status returns the kind of the round's verdict.
func (r *Round) Status() Status {
	status, _, _ := r.judge(r.diagnose())
	return status
}

// Advice returns the problems of the round, the most serious first.
func (r *Round) Advice() (all []Advice) {
	for _, f := range r.diagnose() {
		if f.Level != advice.OK {
			all = append(all, r.wordAdvice(f))
		}
	}
	return all
}

// AddCheck records in Checks a problem that the chains cannot see by themselves. The code improper gives the round [StatusImproper].
func (r *Round) AddCheck(a Advice) {
	r.CheckCodes = append(r.CheckCodes, make([]string, max(0, len(r.Checks)-len(r.CheckCodes)))...)
	r.CheckCodes = append(r.CheckCodes, a.Code)
	r.CheckFindings = append(r.CheckFindings, make([]advice.Finding, max(0, len(r.Checks)-len(r.CheckFindings)))...)
	f := newFinding(a.Level, a.Problem)
	if a.Remedy != "" {
		f.Remedies = []advice.Remedy{{Words: a.Remedy}}
	}
	r.CheckFindings = append(r.CheckFindings, f)
	r.Checks = append(r.Checks, Finding{Level: a.Level, Text: a.String()})
}

// listChecks returns what AddCheck has recorded. Earlier versions stored only a text, and before that no code.
func (r *Round) listChecks() (all []advice.Finding) {
	for i, check := range r.Checks {
		f := newFinding(check.Level, check.Text)
		if i < len(r.CheckFindings) && r.CheckFindings[i].Problem != "" {
			f = r.CheckFindings[i]
		}
		f.Code = "check"
		if i < len(r.CheckCodes) {
			f.Code = cmp.Or(r.CheckCodes[i], f.Code)
		}
		all = append(all, f)
	}
	return all
}
