package server

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file changes the settings of a training that has begun: for a user, and for train.max_time.

// resumeWith queues an experiment again with the overrides of a request. It reports whether these have changed anything.
func (c *call) resumeWith(e ledger.Experiment, in api.Patch, version uint64) (changed bool, err error) {
	if in != (api.Patch{Desired: api.Run, Set: in.Set}) {
		return false, api.Errorf(api.Invalid, "set: want it with desired: run, and with nothing else")
	}
	if err := c.checkLevel("set", ledger.ExpAmend{}); err != nil {
		return false, err
	}
	cmd, err := amendmentOf(e, *in.Set)
	if err != nil {
		return false, api.Errorf(api.Invalid, "%v", err)
	}
	if cmd.Changes == "" {
		return false, nil
	}
	if err := c.checkResume(e, ledger.ExpSet{}); err != nil {
		return false, err
	}
	cmd.Version = cmp.Or(version, e.Version) // The new text follows from the one that was read.
	_, err = c.apply(e.ID, cmd)
	return true, c.outdated(err, e.ID, version)
}

// checkLevel returns an error about a key if some coordinators do not know a command yet.
func (c *call) checkLevel(key string, cmd ledger.Command) error {
	var level uint32
	needed := ledger.Level(cmd)
	if err := c.view(func(st *ledger.State) { level = st.Feature() }); err != nil || level >= needed {
		return err
	}
	return &api.Error{Code: api.Conflict, Message: fmt.Sprintf("%s: the cluster is at feature level %d, want %d", key, level, needed), Next: "upgrade all coordinators"}
}

// amendmentOf returns the command that gives a training some overrides. Its Changes are empty if the training has these values already.
func amendmentOf(e ledger.Experiment, sets []string) (cmd ledger.ExpAmend, err error) {
	if _, samples := samplejob.Parse(e.Spec); samples {
		return cmd, fmt.Errorf("experiment %q is a sampling, whose settings cannot change: submit another one", e.Name)
	}
	was, err := training.ReadOutline(e.Spec, e.Dir)
	if err != nil {
		return cmd, err
	}
	cfg, err := recipes.Parse(filepath.Join(e.Dir, model.ExperimentFile), e.Spec, sets)
	if err != nil {
		return cmd, err
	}
	if cfg.Name != was.Config.Name {
		return cmd, fmt.Errorf("name: %s, and experiment %q keeps its name: leave the key out", cfg.Name, e.Name)
	}
	step := 0
	if n := len(e.Cuts); n > 0 {
		step = int(e.Cuts[n-1].Step)
	}
	recipes.Continue(cfg, was.Config, step, was.Steps)
	text, err := experiment.MarshalStored(cfg)
	if err != nil {
		return cmd, err
	}
	is, err := training.ReadOutline(text, e.Dir)
	if err != nil {
		return cmd, err
	}
	if span := is.Config.Optimizer.Cooldown; len(span) == 2 && is.Steps == was.Steps && is.Config.Train.Steps != was.Config.Train.Steps {
		return cmd, fmt.Errorf("train.steps: %d, and the cooldown ends at step %d: give a larger train.max_time, or set it to 0", is.Config.Train.Steps, span[1])
	}
	if err := is.Config.CheckSize(is.YAML, ledger.MaxSpec); err != nil {
		return cmd, err
	}
	cmd = ledger.ExpAmend{Spec: is.YAML, Steps: uint64(is.Steps), CutEvery: e.CutEvery}
	if is.CutEvery != was.CutEvery {
		cmd.CutEvery = is.CutEvery
	}
	if cmd.Changes, err = describeChanges(was.Config, is.Config); err != nil {
		return cmd, err
	}
	if namesUnstoredFile(is.Config) && !namesUnstoredFile(was.Config) {
		return cmd, fmt.Errorf("%s: experiment %q has only the files that it was submitted with: leave the path out, or submit a new experiment", cmd.Changes, e.Name)
	}
	return cmd, nil
}

// namesUnstoredFile reports whether an experiment needs a file besides its data that the coordinators do not have.
func namesUnstoredFile(cfg *experiment.Config) bool {
	cfg = cfg.Clone()
	err := cfg.FetchModel(func(string) ([]byte, error) { return nil, nil })
	return err != nil || cfg.ModelElsewhere()
}

// changeArrow stands between the earlier and the new value in the event of a change.
const changeArrow = " → "

// describeChanges lists the keys in which two experiments differ. It is an error if a checkpoint depends on one of them.
func describeChanges(was, is *experiment.Config) (string, error) {
	differences, err := experiment.Differences([]*experiment.Config{was, is})
	if err != nil {
		return "", err
	}
	var texts []string
	for _, d := range differences {
		from := cmp.Or(d.Values[0], "none")
		to := cmp.Or(d.Values[1], "none")
		if why := progress.WhyFixed(d.Key, was, is); why != "" {
			return "", fmt.Errorf("%s cannot change from %s to %s: %s; submit a new experiment", d.Key, from, to, why)
		}
		texts = append(texts, d.Key+": "+from+changeArrow+to)
	}
	return ledger.Clip(strings.Join(texts, ", ")), nil
}

// beginCooldown commits the decision of train.max_time before any replica follows it, so that the next leader finds it.
func (d *driver) beginCooldown(fleet *coordinator.Fleet, span []int) error {
	cfg := d.outline.Config
	cfg.SetCooldown(span)
	d.outline.Steps = span[1]
	text, err := experiment.MarshalStored(cfg)
	if err != nil {
		return err
	}
	out, err := d.node.Apply(d.asked, d.exp.ID, ledger.ExpAmend{
		Generation: uint64(fleet.Generations()), Spec: text, Steps: uint64(span[1]), CutEvery: d.exp.CutEvery,
		Changes: fmt.Sprintf("optimizer.cooldown: [%d, %d]", span[0], span[1]),
	})
	if err := errors.Join(err, out.Err); err != nil {
		return err
	}
	return fleet.BeginCooldown(span, progress.Looks(cfg, span[1]), progress.OnlyRecorded(cfg, span[1]))
}

// findLastChange returns the log index at which a user has last changed the settings or the ladder of an experiment; 0 if none has. It reads
// the events, since earlier feature levels have no other record.
func findLastChange(e *ledger.Experiment) uint64 {
	for _, event := range slices.Backward(e.Events) {
		if event.Kind == "respecified" || isResumeWithChange(event) {
			return event.Index
		}
	}
	return 0
}

// isResumeWithChange reports whether an event says that a user has resumed its experiment with other settings.
func isResumeWithChange(event ledger.Event) bool {
	return event.Kind == "changed" && strings.Contains(event.Text, changeArrow) // The leader's cooldown has no earlier value.
}
