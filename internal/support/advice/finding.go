// Package advice has Kelvin's findings as data, and words them for the command, the method of Python or the function of Go that has asked.
//
//	f := advice.Warnf("rungs", "rungs 0–1 accept %d %%", 4).With(": use ", advice.Set("tempering.rungs", 8))
//	advice.Caller{Language: advice.Python, Task: advice.SampleRun}.Render(f) // rungs 0–1 accept 4 %: use rungs=8
//
// codes.go has a row for each kind of finding, and caller.go says what each caller takes.
package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
)

// The levels of a finding, the most serious first.
const (
	Bad  = "bad"  // the result must not be used
	Warn = "warn" // it may mislead, or the model may be worse than it could be
	Note = "note"
	OK   = "ok"
)

// Finding is a problem with what helps. Runs store it.
type Finding struct {
	Code     string   `json:"code,omitempty"` // see [Codes]
	Level    string   `json:"level,omitempty"`
	Problem  string   `json:"problem"`
	Lead     string   `json:"lead,omitempty"`     // the words before the remedies, such as ": use "; by default "; do: "
	Remedies []Remedy `json:"remedies,omitempty"` // alternatives, unless their separator is " and "
}

// Warnf returns a finding of the level [Warn].
func Warnf(code, format string, args ...any) Finding {
	return Finding{Code: code, Level: Warn, Problem: fmt.Sprintf(format, args...)}
}

// WarnIf returns the finding, as a [Note] unless it is serious.
func (f Finding) WarnIf(isSerious bool) Finding {
	if !isSerious {
		f.Level = Note
	}
	return f
}

// With returns the finding with these remedies in place of its own.
func (f Finding) With(lead string, remedies ...Remedy) Finding {
	f.Lead = lead
	f.Remedies = remedies
	return f
}

// Prefix returns the finding with some words before its problem.
func (f Finding) Prefix(words string) Finding {
	f.Problem = words + f.Problem
	return f
}

// String returns the text that is stored, which names keys of an experiment.
func (f Finding) String() string { return Caller{}.Render(f) }

// Remedy is one change that helps.
type Remedy struct {
	Key    string `json:"key,omitempty"`    // of an experiment, or without a dot an option by the name of its flag; "" if it is no setting
	Change string `json:"change,omitempty"` // set, raise or lower
	Value  any    `json:"value,omitempty"`  // to try; nil if only the user knows one
	In     Task   `json:"in,omitempty"`     // the only task in which it helps; "" for any that takes the key

	Words     string `json:"words"`               // with {} for the setting, which otherwise follows in parentheses
	Why       string `json:"why,omitempty"`       // a clause that follows
	Separator string `json:"separator,omitempty"` // from the remedy before it; by default as in "a, b, or c"
}

// Say returns a remedy that is no setting.
func Say(format string, args ...any) Remedy { return Remedy{Words: fmt.Sprintf(format, args...)} }

// Set returns the remedy of giving a key a value.
func Set(key string, value any) Remedy {
	if n, isInt := value.(int); isInt { // A stored finding must equal a new one.
		value = float64(n)
	}
	return Remedy{Key: key, Change: "set", Value: value, Words: "{}"}
}

// More returns the remedy of doubling a count.
func More(key string, now int) Remedy {
	return Remedy{Key: key, Change: "raise", Value: float64(max(1, 2*now)), Words: fmt.Sprintf("more {} than %d", now)}
}

// Larger returns the remedy of raising a number to another, or to any if that is 0.
func Larger(key string, to float64) Remedy {
	r := Remedy{Key: key, Change: "raise", Words: "a larger {}"}
	if to > 0 {
		r.Value, _ = strconv.ParseFloat(fmt.Sprintf("%.2g", to), 64) // It reads what it has written.
	}
	return r
}

// Smaller is [Larger] for lowering it.
func Smaller(key string, to float64) Remedy {
	r := Larger(key, to).Say("a smaller {}")
	r.Change = "lower"
	return r
}

// Say returns the remedy in other words.
func (r Remedy) Say(format string, args ...any) Remedy {
	r.Words = fmt.Sprintf(format, args...)
	return r
}

// Explain returns the remedy with a clause such as "which confines the model".
func (r Remedy) Explain(why string) Remedy {
	r.Why = why
	return r
}

// After returns the remedy with its own separator.
func (r Remedy) After(separator string) Remedy {
	r.Separator = separator
	return r
}

// OnlyIn returns the remedy for one task.
func (r Remedy) OnlyIn(task Task) Remedy {
	r.In = task
	return r
}

// Verdict has the findings about some chains, the most serious first.
type Verdict struct {
	Conclusion Finding   // begins with the status in words, and quotes the decisive finding
	Warnings   []Finding // what a reader must know besides, with each remedy once
	Details    []string  // further problems, which need no other remedy
	Findings   []Finding // all
}

// Judge returns the verdict whose conclusion quotes the finding with an index, or none if that is negative. Of chains that mix, every warning
// is news; otherwise only one with a remedy of its own.
func Judge(conclusion Finding, all []Finding, quoted int, mixes bool) Verdict {
	v := Verdict{Conclusion: conclusion, Findings: all}
	named := slices.Clone(conclusion.Remedies)
	isNamed := func(r Remedy) bool {
		return slices.ContainsFunc(named, func(n Remedy) bool { return cmp.Or(n.Key, n.Words) == cmp.Or(r.Key, r.Words) })
	}
	for i, f := range all {
		if f.Level != Bad && f.Level != Warn || i == quoted {
			continue
		}
		f = f.With(": ", slices.DeleteFunc(slices.Clone(f.Remedies), isNamed)...)
		named = append(named, f.Remedies...)
		if len(f.Remedies) > 0 || f.Level == Bad || mixes {
			v.Warnings = append(v.Warnings, f)
		} else {
			v.Details = append(v.Details, f.Problem)
		}
	}
	return v
}
