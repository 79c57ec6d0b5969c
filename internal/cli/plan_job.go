package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
)

// placeLines prints which parts of the job a GPU computes.
func (p *planned) placeLines(w io.Writer) {
	if !slices.ContainsFunc(p.Parts, func(part plan.Part) bool { return part.OnGPU }) {
		fmt.Fprintln(w, "everything runs on the host; --backend xla:cuda plans for GPUs")
		return
	}
	for _, phase := range []string{"training", "evaluation"} {
		names := map[bool][]string{}
		for _, part := range p.Parts {
			if part.Phase == phase {
				names[part.OnGPU] = append(names[part.OnGPU], part.Name)
			}
		}
		fmt.Fprintf(w, "%s on the GPU: %s; on the host: %s\n", phase, console.OrDash(strings.Join(names[true], ", ")), strings.Join(names[false], ", "))
	}
}

// workLines prints the work of the training and of the evaluation.
func (p *planned) workLines(w io.Writer) {
	job := p.Job
	gradients := job.TrainingGradients * float64(p.Groups)
	if p.MaxTime > 0 {
		fmt.Fprintf(w, "training: at most %s, ~%s gradients a step\n", roughTime(p.MaxTime), magnitude(gradients/float64(job.Steps)))
	} else {
		fmt.Fprintf(w, "training: %d steps, ~%s gradients\n", job.Steps, magnitude(gradients))
	}
	for _, s := range job.Stages {
		fmt.Fprintf(w, "evaluation, %s: %d %s of %d chains, ~%s gradients", s.Name, s.Shards, console.Plural(s.Shards, "shard"), s.Rows, magnitude(s.Gradients))
		if s.MaxGradients > s.Gradients {
			fmt.Fprintf(w, ", up to %s if it mixes slowly", magnitude(s.MaxGradients))
		}
		fmt.Fprintln(w)
	}
}

// durationLine prints the predicted time of the whole job.
func durationLine(w io.Writer, where string, d *plan.Duration) {
	fmt.Fprintf(w, "time of the job, %s: training ~%s, the evaluation's chains ~%s", where, roughTime(d.Training), roughTime(d.Evaluation))
	if d.MaxEvaluation > d.Evaluation {
		fmt.Fprintf(w, ", up to %s", roughTime(d.MaxEvaluation))
	}
	fmt.Fprintln(w)
}

// magnitude formats an estimated count, such as 25 million.
func magnitude(n float64) string {
	switch {
	case n >= 1e9:
		return twoDigits(n/1e9) + " billion"
	case n >= 1e6:
		return twoDigits(n/1e6) + " million"
	case n >= 1e3:
		return twoDigits(n/1e3) + " thousand"
	}
	return fmt.Sprintf("%.0f", n)
}

// roughTime formats estimated seconds in a unit of which there are at least two.
func roughTime(seconds float64) string {
	const minute, hour, day = 60, 3600, 86_400
	switch {
	case seconds >= 2*day:
		return twoDigits(seconds/day) + " days"
	case seconds >= 2*hour:
		return twoDigits(seconds/hour) + " h"
	case seconds >= 2*minute:
		return twoDigits(seconds/minute) + " min"
	}
	return twoDigits(seconds) + " s"
}

// twoDigits formats a number with two significant digits, or as a whole number if it has more.
func twoDigits(x float64) string {
	if x >= 10 {
		return fmt.Sprintf("%.0f", x)
	}
	return fmt.Sprintf("%.2g", x)
}

// limitTime notes the seconds of train.max_time, and lowers the predicted times of the training to them.
func (p *planned) limitTime(seconds float64) {
	p.MaxTime = seconds
	if seconds > 0 && p.Time != nil {
		p.Time.Job.Training = min(p.Time.Job.Training, seconds)
		p.Time.SharedJob.Training = min(p.Time.SharedJob.Training, seconds)
	}
}
