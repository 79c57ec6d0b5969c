package cli

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"strconv"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica/datafiles"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// planned is the JSON output: a plan, with the figures that the flags request.
type planned struct {
	Name string `json:"name"`
	*plan.Plan
	StepsPerSecond float64   `json:"steps_per_second,omitempty"`
	BytesPerSecond []float64 `json:"bytes_per_second,omitempty"` // for each entry of traffic
	DeviceMemory   int       `json:"device_memory,omitempty"`    // bytes
	Fits           *bool     `json:"fits,omitempty"`             // on every replica
	Measured       string    `json:"measured,omitempty"`         // the run with the measured swap acceptance
	Barrier        float64   `json:"barrier,omitempty"`
	SuggestedRungs int       `json:"suggested_rungs,omitempty"`

	Folder     plannedFolder `json:"folder"`
	TaskMemory int           `json:"task_memory"` // bytes to request for each task of run or each of its GPUs; the first also coordinates

	Time       *plan.Time       `json:"time,omitempty"`
	MaxTime    float64          `json:"max_time,omitempty"`  // seconds; the job's steps and gradients are then only upper bounds
	NotTimed   string           `json:"not_timed,omitempty"` // why the timing that is the default has failed
	Efficiency *plan.Efficiency `json:"efficiency,omitempty"`
	Scaling    *plan.Scaling    `json:"scaling"`

	cards  int // the GPUs of a machine
	usable int // the bytes of DeviceMemory that a replica may take
}

func newPlanCommand() *cobra.Command {
	var replicas int
	var stepsPerSecond float64
	var memory, run, output string
	var link console.LinkSpeedFlag
	var stepTime time.Duration
	var timed bool
	var cards uint16
	var b backendFlags
	cmd := &cobra.Command{
		Use:   "plan FILE",
		Short: "Estimate the memory, traffic and time of a training run",
		Long: `Show what a training run on several replicas needs, without starting it: which replica has which shards, the bytes on each
device, and the bytes and messages that replicas send each other in a training step, for both kinds of exchange. It also gives
the size of the run's folder, the memory to request for a batch job, the memory and the work of the evaluation that ends the
run, and the parts that a GPU computes.

It estimates the serial share of the training and the speed-up over one replica, and warns if these replicas, or more, would
hardly help. Without --time the work is counted for one CPU core in each replica, or with --backend xla:cuda for an A100,
for which it also estimates the step and its efficiency.

All numbers are exact, except for those after ~: the workspace of a device is estimated from the sizes of the network's
layers, the peak memory of processes from measurements on CPUs, and the numbers of rows (and of negatives, if each shard has
one rung) are means over random swaps. Without --run, a third of the swaps is assumed to be accepted.

--time makes a few steps on this machine, and predicts from them the time of a step, of the training and of the
evaluation's chains on the replicas, without the time on the wire. On the path noise this is the default if the training
fits into half of this machine's memory. If this machine cannot run it, such as a login node without the GPU, the plan says
so and has no time.

--link-speed estimates the share of time in which the replicas compute, if each has a link of that speed, and names a better
layout if it finds one. The time of computing is --step-time, or else that of --time.`,
		Example: `  coordinator plan two-moons.yaml --set tempering.placement=rung --replicas 3
  coordinator plan digits.yaml --set tempering.split=4 --device-memory 80GiB --steps-per-second 20 --run runs/digits -o json
  coordinator plan digits.yaml --set tempering.split=16 --link-speed 25Gbit --step-time 100ms`,
		Args: console.ExactlyOneFile,
	}
	sets := console.AddSetFlag(cmd)
	f := cmd.Flags()
	f.IntVar(&replicas, "replicas", 0, "replicas, for which an experiment that sets no shards gets its layout as in submit; 0 is one for each shard")
	f.Float64Var(&stepsPerSecond, "steps-per-second", 0, "training steps per second, for bytes per second")
	f.StringVar(&memory, "device-memory", "", "memory of one device, such as 80GiB or 16GB: say whether it is enough")
	f.StringVar(&run, "run", "", "the folder of a run whose "+sampling.TemperingFile+" gives the acceptance of swaps and the rungs that the barrier asks for")
	f.BoolVar(&timed, "time", false, "time a few steps on this machine, and predict the time of a step and of the job on the replicas")
	link.Add(cmd, "for the layout and an estimate of the efficiency; on CPUs each replica counts as a machine")
	f.Var(experiment.Duration(&stepTime, 0), "step-time", "for --link-speed: how long each replica computes in a step, such as 100ms (default: timed on this machine)")
	console.AddCardsFlag(cmd, &cards, strconv.Itoa(layout.UsualCards))
	b.add(cmd)
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case replicas < 0:
			return console.FlagErrorf("--replicas", "%d, want 0 or more", replicas)
		case !(stepsPerSecond >= 0) || math.IsInf(stepsPerSecond, 1):
			return console.FlagErrorf("--steps-per-second", "%g, want a positive number", stepsPerSecond)
		case stepTime < 0 || f.Changed("step-time") && stepTime == 0:
			return console.FlagErrorf("--step-time", "%v, want more than 0", stepTime)
		case stepTime > 0 && link.Text == "":
			return console.FlagErrorf("--step-time", "%v without --link-speed, want both or neither", stepTime)
		case link.Text != "" && stepTime == 0 && f.Changed("time") && !timed:
			return advice.WithFlag("--link-speed", console.UsageErrorf("--link-speed with --time=false, want --step-time"))
		}
		out := planned{StepsPerSecond: stepsPerSecond}
		var err error
		if memory != "" {
			n, err := datafiles.ParseBytes(memory)
			if err != nil {
				return console.FlagErrorf("--device-memory", "%w", err)
			}
			out.DeviceMemory = int(n)
		}
		speed, err := link.Parse()
		if err != nil {
			return err
		}
		cfg, err := console.LoadExperiment(cmd, args[0], *sets)
		if err != nil {
			return err
		}
		if err := b.override(cfg); err != nil {
			return err
		}
		onGPUs := cfg.Backend.Kind == backend.CUDA || cfg.Backend.Kind == backend.Auto && backend.HasGPU()
		on := layout.Machines{Replicas: replicas, Cores: backend.Cores(), Speed: cmp.Or(speed, layout.UsualSpeed)}
		if onGPUs {
			on.Cards = cmp.Or(int(cards), layout.UsualCards)
		} else if cards > 0 {
			return console.FlagErrorf("--gpus-per-machine", "%d in a plan for CPUs, add --backend xla:cuda", cards)
		}
		m, choice, err := layout.Build(cmd.Context(), on, func(d model.Division) (*model.Model, error) {
			return model.BuildWith(cfg, model.Divided(model.Own{}, d), nil)
		})
		if err != nil {
			return err
		}
		if err := console.PrintLayoutNote(cmd, choice.Note); err != nil {
			return err
		}
		parts := m
		var measured *tempering.Round
		if run != "" {
			if measured, err = out.measure(run, parts); err != nil {
				return err
			}
		}
		if out.Plan, err = evaluate.New(parts).PlanTraining(cmd.Context(), choice.Division.Replicas, measured); err != nil {
			return err
		}
		if !f.Changed("time") {
			timed = stepTime == 0 && (link.Text != "" || cfg.Tempering.Path == tempering.PathNoise) && out.fitsHere()
		}
		if link.Text != "" && stepTime == 0 && !timed {
			return console.FlagErrorf("--link-speed", "the training is too large to be timed on this machine, want --step-time")
		}
		if timed {
			out.Time, err = parts.PredictTime(cmd.Context(), b.options(cmd.ErrOrStderr()), out.Plan)
			switch {
			case err == nil:
			case f.Changed("time") || cmd.Context().Err() != nil:
				return err
			case link.Text != "":
				return advice.Flagf("--link-speed", "a step cannot be timed on this machine, give --step-time: %w", err)
			default: // plans are often made on a machine without the device, such as a login node
				out.Time, out.NotTimed = nil, err.Error()
			}
		}
		out.scale(on)
		if link.Text != "" {
			out.estimate(speed, stepTime)
		}
		if len(cfg.Optimizer.Cooldown) == 0 {
			out.limitTime(cfg.Train.MaxTime)
		}
		out.Name = cfg.Name
		out.Folder = planFolder(parts, out.Plan)
		out.TaskMemory = taskMemory(out.Plan)
		out.judge(onGPUs)
		if output == "json" {
			return console.WriteJSON(cmd.OutOrStdout(), out)
		}
		return out.render(cmd.OutOrStdout())
	}
	return cmd
}

// measure reads the measurements of a run's ladder.
func (p *planned) measure(run string, parts *model.Model) (*tempering.Round, error) {
	t, err := sampling.ReadTempering(run)
	if err != nil {
		return nil, err
	}
	r := t.Final()
	if got, want := len(r.Betas), parts.Config.Tempering.Rungs; got != want {
		return nil, console.FlagErrorf("--run", "the ladder of %s has %d rungs, want the %d of the experiment; --set tempering.rungs=%d", run, got, want, got)
	}
	p.Measured, p.Barrier, p.SuggestedRungs = filepath.Join(run, sampling.TemperingFile), r.Barrier, r.SuggestedRungs
	return r, nil
}

// judge computes the figures that depend on the plan.
func (p *planned) judge(onGPUs bool) {
	if p.StepsPerSecond > 0 {
		for _, t := range p.Traffic {
			p.BytesPerSecond = append(p.BytesPerSecond, t.Total*p.StepsPerSecond)
		}
	}
	if p.DeviceMemory > 0 {
		if p.usable = p.DeviceMemory; onGPUs {
			p.usable = int(hostmem.CardShare * float64(p.DeviceMemory))
		}
		fits := peakMemory(p.largest()) <= p.usable
		p.Fits = &fits
	}
}

// fitsHere reports whether all replicas together need at most half of this machine's memory.
func (p *planned) fitsHere() bool {
	var need int64
	for _, r := range p.Replicas {
		need += int64(r.Memory.Total)
	}
	return need <= backend.Memory()/2
}

// timeLines prints the predicted time of a step.
func (p *planned) timeLines(w io.Writer) {
	if p.NotTimed != "" {
		fmt.Fprintf(w, "time a step: not measured on this machine: %s\n", p.NotTimed)
	}
	t := p.Time
	if t == nil {
		return
	}
	line := func(where string, step, matching float64) {
		fmt.Fprintf(w, "time a step, %s: ~%.2g s", where, step)
		if matching > 0 {
			fmt.Fprintf(w, " with chains, ~%.2g s of score matching before", matching)
		}
		fmt.Fprintln(w)
	}
	line("all on this machine ("+t.Backend+")", t.Shared, t.SharedMatching)
	if len(p.Replicas) > 1 {
		line("such a machine for each replica", t.Step, t.Matching)
	}
	durationLine(w, "all on this machine", t.SharedJob)
	if len(p.Replicas) > 1 {
		durationLine(w, "such a machine for each replica", t.Job)
	}
}

// peakMemory returns the bytes on a replica's device in the training or in the evaluation, whichever needs more.
func peakMemory(r plan.Replica) int { return max(r.Memory.Total, r.Evaluation) }

// largest returns the replica that needs the most device memory.
func (p *planned) largest() plan.Replica {
	top := p.Replicas[0]
	for _, r := range p.Replicas {
		if peakMemory(r) > peakMemory(top) {
			top = r
		}
	}
	return top
}

func (p *planned) render(w io.Writer) error {
	fmt.Fprintf(w, "%s: %d parameters, dimension %d; %d %s on %d %s, placement %s, split %d, %d %s\n", p.Name, p.Params, p.Dim,
		len(p.Shards), console.Plural(len(p.Shards), "shard"), len(p.Replicas), console.Plural(len(p.Replicas), "replica"), p.Placement, p.Split, p.Groups, console.Plural(p.Groups, "group"))
	if p.Standbys > 0 {
		fmt.Fprintf(w, "%d more %s no shard: standby\n", p.Standbys, map[bool]string{true: "replica holds", false: "replicas hold"}[p.Standbys == 1])
	}
	if p.Data > 0 {
		fmt.Fprintf(w, "data: %s in the memory of every replica's process\n", console.FormatSize(float64(p.Data)))
	} else {
		fmt.Fprintln(w, "data: mapped from their files, and shared by the processes of a machine")
	}
	p.placeLines(w)
	p.shardTable(w)
	p.memoryTable(w)
	p.wireTable(w)
	for i, r := range p.Rounds {
		if r.Up == 0 {
			fmt.Fprintf(w, "averaging, every %d steps: among the replicas, nothing passes the coordinator\n", p.Every)
			break
		}
		if i == 0 {
			fmt.Fprintf(w, "averaging, every %d steps:\n", p.Every)
		}
		fmt.Fprintf(w, "  %s: %s to the coordinator, %s back\n", r.Format, console.FormatSize(float64(r.Up)), console.FormatSize(float64(r.Down)))
	}
	toLeads := ""
	if p.Cut.ToLeads > 0 {
		toLeads = console.FormatSize(float64(p.Cut.ToLeads)) + " to the leads, "
	}
	stored := ""
	if p.Cut.Stored > p.Cut.ToCoordinator {
		stored = ", " + console.FormatSize(float64(p.Cut.Stored)) + " stored"
	}
	fmt.Fprintf(w, "a checkpoint: %s%s to the coordinator%s\n", toLeads, console.FormatSize(float64(p.Cut.ToCoordinator)), stored)
	fmt.Fprintf(w, "the coordinator's process: ~%s with serve, ~%s with train\n", console.FormatSize(float64(p.Coordinator.Serve)), console.FormatSize(float64(p.Coordinator.Train)))
	p.resourceLines(w)
	p.workLines(w)
	p.timeLines(w)
	p.linkLines(w)
	p.scalingLines(w)
	if p.Measured != "" {
		fmt.Fprintf(w, "rungs: %d; %s asks for %d, its barrier Λ being %.2f\n", p.Rungs, p.Measured, p.SuggestedRungs, p.Barrier)
	}
	if p.Fits != nil {
		top := p.largest()
		verdict := "it fits"
		if !*p.Fits {
			verdict = "it does not fit: use more replicas, a larger tempering.split, or fewer chains"
		}
		if !*p.Fits && top.Memory.Total <= p.usable {
			verdict = "the training fits, its evaluation does not: use more replicas and shards, or fewer evaluate.samples"
		}
		if !*p.Fits && peakMemory(top) <= p.DeviceMemory {
			verdict += "; a tenth of a GPU's memory is left to cuDNN"
		}
		return console.Printf(w, "memory: replica %d needs ~%s, the most, of %s: %s\n", top.ID, console.FormatSize(float64(peakMemory(top))), console.FormatSize(float64(p.DeviceMemory)), verdict)
	}
	return nil
}

// span formats the numbers from r[0] to r[1]−1.
func span(r [2]int) string {
	switch r[1] - r[0] {
	case 0:
		return "–"
	case 1:
		return strconv.Itoa(r[0])
	}
	return fmt.Sprintf("%d to %d", r[0], r[1]-1)
}

func (p *planned) wireTable(w io.Writer) {
	if p.Traffic[0].Total == 0 {
		fmt.Fprintln(w, "a training step sends nothing: every group is on one replica")
		return
	}
	head := []string{"bytes a training step", "energies", "rows", "negatives", "θ", "gradient", "headers", "all", "messages"}
	if p.StepsPerSecond > 0 {
		head = append(head, fmt.Sprintf("per second, at %g steps", p.StepsPerSecond))
	}
	t := console.NewTable(w, head...)
	for i, traffic := range p.Traffic {
		row := table.Row{"exchange " + traffic.Exchange}
		random := p.Placement == "rung"
		for _, n := range []struct {
			bytes float64
			mean  bool
		}{{traffic.Energies, false}, {traffic.Rows, random}, {traffic.Negatives, random}, {traffic.Theta, false}, {traffic.Gradient, false}, {traffic.Headers, random}, {traffic.Total, random}} {
			cell := console.FormatSize(n.bytes)
			if n.mean && n.bytes > 0 {
				cell = "~" + cell
			}
			row = append(row, cell)
		}
		messages := fmt.Sprintf("%.0f", traffic.Messages)
		if random {
			messages = "~" + messages
		}
		row = append(row, messages)
		if p.BytesPerSecond != nil {
			row = append(row, console.FormatSize(p.BytesPerSecond[i]))
		}
		t.AppendRow(row)
	}
	rightAligned(t, len(head))
	t.Render()
}

// rightAligned aligns the columns after the first.
func rightAligned(t table.Writer, columns int) {
	var configs []table.ColumnConfig
	for i := 2; i <= columns; i++ {
		configs = append(configs, table.ColumnConfig{Number: i, Align: text.AlignRight, AlignHeader: text.AlignRight})
	}
	t.SetColumnConfigs(configs)
}
