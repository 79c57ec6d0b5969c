package evaluation

import "github.com/kelvin-ebm/kelvin/internal/evaluate"

// Evaluation compares a trained model with rows that it was not trained on. It has a field for each key of a run's evaluation.json, which
// is its form in JSON. A pointer is nil if the metric does not exist. The fields that most programs read:
//
//	NLL          *float64 // mean −log p(x) over the test rows in the units of the data, in nats
//	NLLError     *float64 // its standard error
//	NLLDoubt     string   // why it is not reliable; empty if it is
//	LogZ         *float64 // log ∫ exp(−E) over rows in the units of the data
//	TrainNLL     *float64 // NLL for the training rows
//	Overfitted   bool     // test rows are much less likely than training rows
//	PoorFit      bool     // a baseline is clearly better, or samples are easily told from test rows
//	Advice       []string // problems of the model, and what to change
//	AdviceCodes  []string // a code for each, as docs/scripting.md lists them
type Evaluation evaluate.Evaluation

// Quoted returns the test NLL in the units of the data, in nats, if there is one and it is reliable; otherwise nil.
func (ev *Evaluation) Quoted() *float64 { return (*evaluate.Evaluation)(ev).Quoted() }

// Sentences puts the metrics into words, as the end of a training prints them.
func (ev *Evaluation) Sentences() []string { return (*evaluate.Evaluation)(ev).Sentences() }
