package ladder

import (
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// AddCheck is [tempering.Round.AddCheck] for a finding about an energy, whose remedies stay data.
func AddCheck(r *tempering.Round, f advice.Finding) {
	r.AddCheck(WordAdvice(advice.Caller{Language: advice.Command, Task: advice.SampleEnergy}, f)[0].Advice)
	r.CheckFindings[len(r.CheckFindings)-1] = f
}

// Advice is a problem in the words of a caller, with its remedies as data.
type Advice struct {
	tempering.Advice
	Remedies []advice.Remedy `json:"remedies,omitempty"`
}

// WordAdvice returns the problems among some findings for a caller.
func WordAdvice(c advice.Caller, findings ...advice.Finding) (all []Advice) {
	for _, f := range findings {
		if f.Level != advice.OK {
			all = append(all, Advice{tempering.Advice{Code: f.Code, Level: f.Level, Problem: c.Restate(f.Problem), Remedy: c.RenderRemedies(f)}, f.Remedies})
		}
	}
	return all
}

// Restate is [advice.Caller.Restate] for a text that may quote the verdict of a round, which may be nil.
func Restate(c advice.Caller, text string, r *tempering.Round) string {
	if r != nil {
		text = strings.Replace(text, r.Verdict(), c.Render(r.Judge().Conclusion), 1)
	}
	return c.Restate(text)
}
