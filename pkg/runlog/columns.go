package runlog

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Column describes the values under one key of the metrics. Curves, comparisons, the live page and the reference use the rows of [Columns],
// so a new column appears in all of them.
type Column struct {
	Key   string `json:"key"`
	Title string `json:"title"`          // a few words
	Unit  string `json:"unit,omitempty"` // nats, steps, β; "share" is a number from 0 to 1; "" for a plain number
	// By says what the numbers of a list stand for: "rung", from the hottest to the target, "pair" of neighbouring rungs, or "batch" of rows.
	// "" means a single number.
	By string `json:"by,omitempty"`
	// Panel is the title of the panel that this curve shares with others, and Name its name there; "" for a panel of its own.
	Panel string `json:"panel,omitempty"`
	Name  string `json:"name,omitempty"`
	// Only limits where the column is drawn. "run": for single runs, but not in comparisons; "detail": only on the live page, with the
	// other details; "": everywhere.
	Only  string `json:"only,omitempty"`
	About string `json:"about"` // sentences for the reference
}

const (
	onlyRun    = "run"
	onlyDetail = "detail"
)

// columnTable is in the order of display.
var columnTable = append([]Column{
	{Key: "loss", Title: "loss", About: "What the optimizer minimises. Under contrastive divergence it is the difference of two mean energies, which stays near 0 however good the model is."},
	{Key: "energy_data", Title: "mean energy of the data", Unit: "nats", Panel: "mean energy", Name: "data", About: "Mean energy of the step's rows."},
	{Key: "energy_model", Title: "mean energy of the model", Unit: "nats", Panel: "mean energy", Name: "model", Only: onlyRun, About: "Mean energy of the negatives: states of the model's own chains."},
	{Key: "test_nll", Title: "held-out NLL", Unit: "nats", About: "Mean negative log-likelihood of the validation rows, or without them of the test rows, in the units of the data, every `evaluate.every` steps."},
	{Key: "test_loss", Title: "held-out loss", About: "In place of `test_nll` for a field and for equilibrium matching: the loss of the same rows, with times, noise and pairs that are drawn once."},
	{Key: "generalisation_gap", Title: "generalisation gap", Unit: "nats", About: "Mean energy of test rows less that of training rows: a model that overfits raises it."},
	{Key: "grad_norm", Title: "norm of the gradient", About: "Before `optimizer.clip_norm`."},
	{Key: "swap_accept", Title: "swap acceptance", Unit: "share", By: "pair", About: "Mean probability that two neighbouring rungs swap their states. A pair below 0.1 lets little through."},
	{Key: "explorer_accept", Title: "explorer acceptance", Unit: "share", By: "rung", About: "Share of the sampler's proposals that are accepted, since the record before."},
	{Key: "beta", Title: "rungs", Unit: "β", By: "rung", Only: onlyRun, About: "Inverse temperature of each rung: 0 is the reference, 1 the model. On the path noise, its place between `tempering.sigma_max` and `sigma_min`, linear in 1/√σ."},
	{Key: "rung_steps", Title: "models on the rungs", Unit: "step", By: "rung", Only: onlyRun, About: "Training step of the model on each rung, if the ladder leads along earlier models: −1 is the reference."},

	{Key: "test_nll_in_doubt", Title: "held-out NLL in doubt", Unit: "nats", Only: onlyDetail, About: "As `test_nll`, if log Z is not reliable enough to report it."},
	{Key: "baseline_nll", Title: "held-out NLL of the baseline", Unit: "nats", Only: onlyDetail, About: "As `test_nll`, for the mixture that is the model's base or reference, or for independent sites."},
	{Key: "mixture_gap", Title: "gap of the prior's mixture", Unit: "nats", Only: onlyDetail, About: "Lead of the large mixture over the small one on the validation rows, with 1 % winsorised at each end. Above 0.05, a dense network gets its second phase."},
	{Key: "ends_phase", Title: "end of a phase", Only: onlyDetail, About: "Only in checks after the first phase of a dense network: 1 at the end of a phase, whose weights can be kept, and else 0."},
	{Key: "failed_check", Title: "failed validation", Only: onlyDetail, About: "1 in place of the figures of a validation if one of them is not finite. Its weights are not kept."},
	{Key: "validation_gap", Title: "validation gap", Unit: "nats", Only: onlyDetail, About: "As `generalisation_gap`, for the validation rows; only with `train.keep_latest`."},
	{Key: "validation_batches", Title: "batches of the validation rows", Unit: "nats", By: "batch", Only: onlyDetail, About: "Mean energy of each batch of the validation rows less that of all, which gives their sampling error; only with `train.keep_latest`."},
	{Key: "sample_gap", Title: "gap of the samples", Unit: "nats", Only: onlyDetail, About: "Mean energy of new chains less that of training rows; only with `train.keep_latest`, and if it is significantly above 0."},
	{Key: "test_nll_scaled", Title: "held-out NLL of the scaled rows", Unit: "nats", Only: onlyDetail, About: "As `test_nll`, for the rows as `data.standardise` or `data.divide` have scaled them; only where that differs."},
	{Key: "gain", Title: "gain over the mixture", Unit: "nats", Only: onlyDetail, About: "By how much the network explains held-out rows better than the mixture that it improves, per row."},
	{Key: "gain_std_err", Title: "standard error of the gain", Unit: "nats", Only: onlyDetail, About: "Over the rows."},
	{Key: "log_z", Title: "log Z", Unit: "nats", Only: onlyDetail, About: "Logarithm of the model's normalising constant."},
	{Key: "log_z_std_err", Title: "standard error of log Z", Unit: "nats", Only: onlyDetail, About: "Of the ladder or of the mixture's draws that gave it."},
	{Key: "check_converged", Title: "check converged", Only: onlyDetail, About: "0 if the ladders of a check had fewer than two restarts each. Its likelihood may then be too good, so a wider `validation_gap` counts against its weights."},
	{Key: "log_z_restarts", Title: "restarts for log Z", Only: onlyDetail, About: "How many walkers came from the reference to the model while log Z was measured. If they are few, modes may be missing."},
	{Key: "energy_penalty", Title: "energy penalty", Only: onlyDetail, About: "Part of the loss that keeps energies near 0."},
	{Key: "flow_loss", Title: "loss of the flow", Only: onlyDetail, About: "Part of energy matching: how well the gradient of the energy carries noise to the data."},
	{Key: "cd_loss", Title: "contrastive part of the loss", Only: onlyDetail, About: "Part of energy matching, with its weight."},
	{Key: "cd_value", Title: "contrastive divergence", Unit: "nats", Only: onlyDetail, About: "Part of energy matching: mean energy of the data less that of the negatives, before it is clamped."},
	{Key: "cd_clamped", Title: "clamped contrastive divergence", Only: onlyDetail, About: "Part of energy matching: 1 for a step whose contrastive part was at its bound."},
	{Key: "score_matching", Title: "score matching loss", Only: onlyDetail, About: "Part of `denoising_cd`: squared error of the predicted noise, summed over the numbers of a row."},
	{Key: "logistic", Title: "logistic loss", Only: onlyDetail, About: "Part of `logistic_cd`: 2.5 if the network cannot tell rows from draws of the mixture, and 0 if it always can."},
	{Key: "chain_accept", Title: "acceptance of the chains from the rows", Unit: "share", Only: onlyDetail, About: "Under `logistic_cd`."},
	{Key: "contrast", Title: "contrastive part", Unit: "nats", Only: onlyDetail, About: "Part of `logistic_cd` and `denoising_cd`: mean energy of the rows less that of the chains. On noise levels it is over all rungs, and 0 before `loss.contrast_from`."},
	{Key: "work", Title: "loss on the work of swaps", Only: onlyDetail, About: "Part of `denoising_cd`, before `loss.work_weight`: pseudo-Huber loss of the work between two close noise levels. At 0 every swap is accepted."},
	{Key: "dispersion", Title: "dispersion", Only: onlyDetail, About: "Part of equilibrium matching that keeps features apart."},
	{Key: "learning_rate", Title: "learning rate", Only: onlyDetail, About: "Of the step: `optimizer.lr`, lowered if chains cannot follow the model (`optimizer.min_drift_ess`)."},
	{Key: "learning_rate_factor", Title: "factor of the learning rate", Only: onlyDetail, About: "`learning_rate` divided by its schedule; only while lagging chains lower it."},
	{Key: "worked_seconds", Title: "time of work", Unit: "s", Only: onlyDetail, About: "What counts towards `train.max_time`: the time so far, without waiting, suspensions and repeated steps."},
	{Key: "scans", Title: "scans", Only: onlyDetail, About: "Of the step, if their number follows the lag of the chains (`train.max_scans`)."},
	{Key: "step_size", Title: "step size", By: "rung", Only: onlyDetail, About: "Of the sampler, which adapts it."},
	{Key: "non_finite_proposals", Title: "proposals that are not finite", Only: onlyDetail, About: "How many proposals had an energy or a place that is not finite, since the record before. They are refused."},
	{Key: "barrier", Title: "communication barrier", Only: onlyDetail, About: "Λ: how hard it is to come from the reference to the model. The best ladder has about 2Λ rungs."},
	{Key: "rejection_sum", Title: "sum of rejection rates", Only: onlyDetail, About: "Over the pairs: a lower bound of the barrier."},
	{Key: "suggested_rungs", Title: "suggested rungs", Only: onlyDetail, About: "The `tempering.rungs` that the barrier asks for."},
	{Key: "restarts", Title: "restarts", Only: onlyDetail, About: "How many walkers have come from the reference to the model, since the training began."},
	{Key: "round_trips", Title: "round trips", Only: onlyDetail, About: "How many walkers went from the reference to the model and back, since the training began."},
	{Key: "round_trip_rate", Title: "round trips a scan", Only: onlyDetail, About: "Of one ladder."},
	{Key: "round_trip_rate_predicted", Title: "expected round trips a scan", Only: onlyDetail, About: "What the rejection rates allow, if the sampler explores each rung well."},
	{Key: "warming", Title: "ladders that warm up", Only: onlyDetail, About: "How many have not yet seen a walker come from the reference."},
	{Key: "energy_correlation", Title: "correlation of energies", By: "rung", Only: onlyDetail, About: "Between a chain's energy before and after the sampler's steps: near 1 the sampler explores little."},
	{Key: "drift_ess", Title: "chains that still count", Unit: "share", By: "rung", Only: onlyDetail, About: "Effective share of a rung's chains after the parameters have moved. The nearer `energy_correlation` is to 1, the higher it must be for the chains to follow."},
	{Key: "steps_per_second", Title: "steps a second", Only: onlyDetail, About: "Since the record before."},
}, listTroubles()...)

// listTroubles returns a column for each problem that a training watches for.
func listTroubles() (columns []Column) {
	for _, code := range advice.ListCodes(advice.Training) {
		kind := advice.Lookup(code)
		columns = append(columns, Column{Key: code, Title: kind.Meaning, Only: onlyDetail, About: kind.Metric})
	}
	return columns
}

// Columns returns the keys that a training writes, in the order of display.
func Columns() []Column { return slices.Clone(columnTable) }

// Drawn reports whether the column is drawn in the figure of a training.
func (c Column) Drawn() bool { return c.Only != onlyDetail }

// Group returns the title of the column's panel.
func (c Column) Group() string { return cmp.Or(c.Panel, c.Title) }

// Measure returns the label of an axis: a title with the column's unit.
func (c Column) Measure(title string) string {
	switch c.Unit {
	case "", "share":
		return title
	}
	return title + " (" + c.Unit + ")"
}

// Range returns the limits of an axis; zero to fit the values.
func (c Column) Range() (r [2]float64) {
	if c.Unit == "share" || c.Key == "beta" {
		r[1] = 1
	}
	return r
}
