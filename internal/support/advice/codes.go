package advice

import "slices"

// What a finding is about.
const (
	Chains   = "the chains" // of a sampling or an evaluation
	Training = "a training" // its records have the code as a key, with 1 while the problem lasts
	Rows     = "the rows"
	Model    = "the model"
)

// Result says what a finding means for the result of the work. The zero value says nothing, and no code has it.
type Result string

// The results. [Result.Describe] explains them.
const (
	Right     Result = "right"
	Poorer    Result = "poorer"
	Corrected Result = "corrected"
	Judged    Result = "judged"
	Wrong     Result = "wrong" // Whoever finds it must call [Refuse].
)

// Results has all results, the most harmless first.
var Results = []Result{Right, Poorer, Corrected, Judged, Wrong}

// Describe returns what a result means, for the manual; "" if it is none of [Results].
func (r Result) Describe() string {
	return map[Result]string{
		Right:     "The result is right, and the finding says how to read it.",
		Poorer:    "The model may be poorer than it could be. Its samples, densities and metrics are truly its own, so the evaluation shows how good it is.",
		Corrected: "Kelvin corrects the run, withholds the figures that would be wrong, or refuses the call.",
		Judged:    "A check of the chains, which goes into their verdict. Samples count as draws of the distribution only with the status `mixes`.",
		Wrong:     "The result would be wrong, so the work stops with an error, unless the key `accept` has the code.",
	}[r]
}

// Kind describes the findings with one code.
type Kind struct {
	Code, Subject string
	Result        Result
	Meaning       string // in a few words, which also name it as a symptom
	Rank          int    // from 1, if it explains the symptoms that have no lower rank; else 0
	IsSymptom     bool   // it may follow from another problem
	Prominent     bool   // front ends show it even if it is no warning
	Headline      string // of a report
	Metric        string // when the records of a training have it
}

// Codes has every kind of finding. Programs branch on codes, so a code never changes. `coordinator config reference` lists them for users.
var Codes = []Kind{
	{Code: "diverged", Subject: Training, Result: Wrong, Meaning: "a loss without bound", Rank: 1, Headline: "The training has diverged.",
		Metric: "1 while the loss is 10,000 times as large as in the first record, or below −10⁹, with chains −10⁶. Four records in a row beyond ±10⁹ end the training."},
	{Code: "collapsed", Subject: Training, Result: Wrong, Meaning: "a vanished gradient", Rank: 2, IsSymptom: true, Headline: "The model has collapsed.",
		Metric: "1 while the gradient is gone, and no weight moves."},
	{Code: "dead_swaps", Subject: Training, Result: Poorer, Meaning: "rungs that do not swap", Rank: 13, IsSymptom: true, Headline: "Some rungs have stopped swapping.",
		Metric: "1 while some pair of neighbours swaps less than once in 200 tries."},
	{Code: "frozen_chains", Subject: Training, Result: Poorer, Meaning: "chains that stand still", Rank: 11, IsSymptom: true, Headline: "Some chains have stopped moving.",
		Metric: "1 while the chains of some rung do not move."},
	{Code: "chains_astray", Subject: Training, Result: Poorer, Meaning: "chains that have left the data", Rank: 12, IsSymptom: true, Headline: "The chains have left the data.",
		Metric: "1 while the density of the model is far higher at its chains than at all data."},

	{Code: "periodic", Subject: Rows, Result: Wrong, Meaning: "a periodic network without declared periods", Rank: 4},
	{Code: "rounding", Subject: Rows, Result: Wrong, Meaning: "numbers that float32 rounds too coarsely, also in a sampling", Rank: 6},
	{Code: "outliers", Subject: Rows, Result: Poorer, Meaning: "outliers that inflate a standard deviation", Rank: 7},
	{Code: "column_scales", Subject: Rows, Result: Poorer, Meaning: "columns of very different scales", Rank: 8},
	{Code: "correlation", Subject: Rows, Result: Poorer, Meaning: "correlated columns that nothing whitens", Prominent: true},
	{Code: "subspace", Subject: Rows, Result: Corrected, Meaning: "rows within a subspace, or outside of the model's"},
	{Code: "sphere", Subject: Rows, Result: Poorer, Meaning: "rows that all have the same length"},
	{Code: "thin_direction", Subject: Rows, Result: Poorer, Meaning: "columns that nearly determine each other"},
	{Code: "row_weights", Subject: Rows, Result: Poorer, Meaning: "weights with a small ESS"},
	{Code: "leakage", Subject: Rows, Result: Corrected, Meaning: "test rows that the model may have been trained on"},
	{Code: "dependent_rows", Subject: Rows, Result: Corrected, Meaning: "rows that depend on their neighbours"},
	{Code: "broken_rules", Subject: Rows, Result: Right, Meaning: "rows that break the rules of a table"},
	{Code: "column_order", Subject: Rows, Result: Corrected, Meaning: "columns in another order than a resumed run has"},

	{Code: "learning_rate", Subject: Model, Result: Poorer, Meaning: "a learning rate far from the default", Rank: 3},
	{Code: "images_on_temperatures", Subject: Model, Result: Poorer, Meaning: "images on a ladder of temperatures", Rank: 5},
	{Code: "far_mass", Subject: Model, Result: Corrected, Meaning: "mass far from all rows", Rank: 9, IsSymptom: true},
	{Code: "overfitted", Subject: Model, Result: Poorer, Meaning: "test rows that are less likely than training rows", Rank: 10},
	{Code: "copies", Subject: Model, Result: Poorer, Meaning: "samples of a field that copy training rows"},
	{Code: "low_rate", Subject: Model, Result: Poorer, Meaning: "a lowered learning rate", Rank: 14, IsSymptom: true},
	{Code: "samples_outside", Subject: Model, Result: Poorer, Meaning: "samples far outside of the data", IsSymptom: true},
	{Code: "behind_baseline", Subject: Model, Result: Poorer, Meaning: "a likelihood behind that of a baseline", IsSymptom: true},
	{Code: "miscalibrated", Subject: Model, Result: Poorer, Meaning: "miscalibrated intervals", IsSymptom: true},
	{Code: "samples_detected", Subject: Model, Result: Poorer, Meaning: "samples that are easily told from data", IsSymptom: true},
	{Code: "marginals", Subject: Model, Result: Poorer, Meaning: "columns whose samples differ from the data", IsSymptom: true},
	{Code: "not_mixed", Subject: Model, Result: Corrected, Meaning: "an evaluation whose chains do not mix", IsSymptom: true},
	{Code: "still_improving", Subject: Model, Result: Poorer, Meaning: "a training that ended while it still improved"},
	{Code: "subfamily_shares", Subject: Model, Result: Poorer, Meaning: "subfamilies with other shares than in the data"},
	{Code: "cluster_shares", Subject: Model, Result: Poorer, Meaning: "clusters with other shares among the samples of a blend than among the rows"},
	{Code: "discarded", Subject: Model, Result: Corrected, Meaning: "a network that no step has improved"},
	{Code: "idle_network", Subject: Model, Result: Poorer, Meaning: "a network that adds next to nothing to its mixture"},
	{Code: "strong_base", Subject: Model, Result: Right, Meaning: "a base on which a discarded network is usual"},
	{Code: "baseline_leads", Subject: Model, Result: Poorer, Meaning: "a lead of a baseline, also an uncertain one"},
	{Code: "blend_leads", Subject: Model, Result: Poorer, Meaning: "a blend that is better than the network"},
	{Code: "go_network", Subject: Model, Result: Right, Meaning: "a network from Go that is not exported as it is"},
	{Code: "base", Subject: Model, Result: Right, Meaning: "a base or a scaling beside your network", Prominent: true},
	{Code: "noise_levels", Subject: Model, Result: Right, Meaning: "noise levels around your network", Prominent: true},
	{Code: "first_weights", Subject: Model, Result: Right, Meaning: "changed first weights", Prominent: true},

	{Code: "r_hat", Subject: Chains, Result: Judged, Meaning: "chains that disagree"},
	{Code: "ess", Subject: Chains, Result: Judged, Meaning: "too few effective samples"},
	{Code: "drift", Subject: Chains, Result: Judged, Meaning: "chains that still drift"},
	{Code: "known_values", Subject: Chains, Result: Judged, Meaning: "a difference from known moments"},
	{Code: "explorer", Subject: Chains, Result: Judged, Meaning: "a slow or biased sampler"},
	{Code: "divergences", Subject: Chains, Result: Judged, Meaning: "divergent trajectories"},
	{Code: "unmoved", Subject: Chains, Result: Judged, Meaning: "chains that have not left their starts"},
	{Code: "energy_rose", Subject: Chains, Result: Judged, Meaning: "descents that ended higher than they began"},
	{Code: "round_trips", Subject: Chains, Result: Judged, Meaning: "too few round trips"},
	{Code: "rungs", Subject: Chains, Result: Judged, Meaning: "too few, too many or uneven rungs"},
	{Code: "overlap", Subject: Chains, Result: Judged, Meaning: "rungs whose energies hardly overlap"},
	{Code: "log_z", Subject: Chains, Result: Corrected, Meaning: "an unreliable log Z"},
	{Code: "paths_disagree", Subject: Chains, Result: Judged, Meaning: "another log Z along past models than along temperatures"},
	{Code: "missed_mode", Subject: Chains, Result: Judged, Meaning: "a mode that the ladder misses"},
	{Code: "missed_mass", Subject: Chains, Result: Judged, Meaning: "other mass that it misses"},
	{Code: "subfamilies", Subject: Chains, Result: Judged, Meaning: "subfamilies whose ladders do not mix"},
	{Code: "many_modes", Subject: Chains, Result: Judged, Meaning: "more modes than the search keeps"},
	{Code: "unfinished_search", Subject: Chains, Result: Judged, Meaning: "an unfinished search for modes"},
	{Code: "improper", Subject: Chains, Result: Wrong, Meaning: "a density without an integral"},
	{Code: "plateau", Subject: Chains, Result: Right, Meaning: "a plateau of the energy"},
	{Code: "flat_prior", Subject: Chains, Result: Right, Meaning: "a prior that is not normalised"},
	{Code: "nan_region", Subject: Chains, Result: Right, Meaning: "samples next to energies that are NaN"},
	{Code: "mass_at_bound", Subject: Chains, Result: Wrong, Meaning: "mass that is lost next to a bound"},
	{Code: "non_finite", Subject: Chains, Result: Judged, Meaning: "energies that are not finite"},
	{Code: "budget", Subject: Chains, Result: Judged, Meaning: "calls or time that ran out"},
	{Code: "earlier_version", Subject: Chains, Result: Right, Meaning: "samples from the checkpoint of an earlier version"},
	{Code: "conditional", Subject: Chains, Result: Judged, Meaning: "an unreliable conditional distribution or product"},
	{Code: "contexts", Subject: Chains, Result: Judged, Meaning: "contexts whose ladders do not mix"},
	{Code: "check", Subject: Chains, Result: Judged, Meaning: "a finding that was stored without its code"},
}

// Lookup returns the kind with a code, or the zero value.
func Lookup(code string) Kind {
	if i := slices.IndexFunc(Codes, func(k Kind) bool { return k.Code == code }); i >= 0 {
		return Codes[i]
	}
	return Kind{}
}

// ListCodes returns the codes of the findings about a subject.
func ListCodes(subject string) (codes []string) {
	for _, k := range Codes {
		if k.Subject == subject {
			codes = append(codes, k.Code)
		}
	}
	return codes
}

// ListWrongCodes returns the codes that mean a wrong result.
func ListWrongCodes() (codes []string) {
	for _, k := range Codes {
		if k.Result == Wrong {
			codes = append(codes, k.Code)
		}
	}
	return codes
}

// Explains reports whether the problem with one code may be the reason for that with another.
func Explains(cause, symptom string) bool {
	c, s := Lookup(cause), Lookup(symptom)
	return c.Rank > 0 && s.IsSymptom && (s.Rank == 0 || s.Rank > c.Rank)
}

// FindCause returns the code with the lowest rank, and those of the others that it explains; none if no problem explains another.
func FindCause(codes []string) (cause string, symptoms []string) {
	for _, code := range codes {
		if rank := Lookup(code).Rank; rank > 0 && (cause == "" || rank < Lookup(cause).Rank) {
			cause = code
		}
	}
	return cause, slices.DeleteFunc(slices.Clone(codes), func(code string) bool { return !Explains(cause, code) })
}
