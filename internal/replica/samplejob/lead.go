package samplejob

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Progress is the lead's answer to the command Surface, in JSON.
type Progress struct {
	Conclusion          // before the end, its text says how far the job is
	Done       bool     `json:"done"`               // there is a result
	Unsaved    bool     `json:"unsaved"`            // a cut would have something that the last one lacks
	Scans      int      `json:"scans,omitempty"`    // that a cut would save
	Tasks      []int    `json:"tasks,omitempty"`    // that each replica has done in this generation
	Warnings   []string `json:"warnings,omitempty"` // since the last answer
	Released   []uint32 `json:"released,omitempty"` // shards whose replicas take part in no further step of this generation
}

// Conclusion describes the result of a job.
type Conclusion struct {
	Text       string          `json:"text"`                 // the verdict
	Evaluation *api.Evaluation `json:"evaluation,omitempty"` // nil for a sampling
	// Result and Checksum are those of a [summary.Source]; empty for a sampling.
	Result   *summary.Result `json:"result,omitempty"`
	Checksum string          `json:"checksum,omitempty"`
}

// Leading is what [Job.Lead] works with.
type Leading struct {
	Backend *backend.Backend
	// Training is the last cut of the training that the job follows, and Input what the coordinator has added; both are nil without one.
	Training *checkpoint.Cut
	Input    []byte
	// Scan tells users how many scans have been made.
	Scan func(made, maxScans int)
}

// The file of a cut, and its tensors of bytes.
const cutFile, stateTensor, resultTensor = cutfiles.JobFile, "state", "result"

// Contents returns the [sampling.Checkpoint] in a cut, and the result. Each is empty until it exists.
func Contents(cut *checkpoint.Cut) (state, result []byte, err error) {
	if state, err = checkpoint.Values[uint8](cut.Files[cutFile], stateTensor, -1); err != nil {
		return nil, nil, err
	}
	result, err = checkpoint.Values[uint8](cut.Files[cutFile], resultTensor, -1)
	return state, result, err
}

// cutOf is the inverse of Contents.
func cutOf(step int, state, result []byte) checkpoint.Cut {
	tensors := []checkpoint.Tensor{
		{Name: stateTensor, Shape: []int{len(state)}, Data: state},
		{Name: resultTensor, Shape: []int{len(result)}, Data: result},
	}
	return checkpoint.Cut{Step: step, Meta: json.RawMessage("{}"), Files: map[string][]checkpoint.Tensor{cutFile: tensors}}
}

// lead does the work of a job on a cluster.
type lead struct {
	hub
	job     Job
	leading Leading
	pool    *pool // nil before the first step

	saved         sync.Mutex
	state, result []byte
	progress      Progress
}

func (l *lead) locked(change func()) {
	l.saved.Lock()
	defer l.saved.Unlock()
	change()
}

func (l *lead) say(format string, args ...any) {
	l.locked(func() { l.progress.Text = fmt.Sprintf(format, args...) })
}

func (l *lead) warn(text string) {
	l.locked(func() { l.progress.Warnings = append(l.progress.Warnings, text) })
}

func (l *lead) report() ([]byte, error) {
	var p Progress
	l.locked(func() {
		p = l.progress
		l.progress.Warnings = nil
	})
	if l.pool != nil {
		p.Tasks, p.Released = l.pool.tasks(), slices.Sorted(maps.Keys(l.released))
	}
	return json.Marshal(p)
}

// Cut returns what the job has saved last.
func (l *lead) Cut() (checkpoint.Cut, error) {
	l.saved.Lock()
	defer l.saved.Unlock()
	l.progress.Unsaved = false
	return cutOf(l.step, l.state, l.result), nil
}

// Restore must come before the first step.
func (l *lead) Restore(cut *checkpoint.Cut) (err error) {
	l.step = cut.Step
	if l.leading.Training, l.leading.Input, err = cutfiles.InputOf(cut); err != nil || len(cut.Files[cutFile]) == 0 {
		return err
	}
	if l.state, l.result, err = Contents(cut); err != nil || len(l.result) == 0 {
		return err
	}
	l.progress.Conclusion, err = l.job.Conclude(l.result)
	l.progress.Done = err == nil
	return err
}

func (l *lead) TrainStep() (engine.Report, error) {
	if err := l.meet(); err != nil {
		return engine.Report{}, err
	}
	if l.job.Lead == nil { // it stands in for a [Local] that has lost its lease
		time.Sleep(stepTime)
		l.dismiss()
		return engine.Report{Step: l.step}, nil
	}
	if l.pool == nil {
		l.pool = newPool(len(l.peers), true, l.warn)
		l.pool.open(l.readiness(), true, nil) // so that the first tasks wait for their helpers
		l.start(l.work)
	}
	err := l.lend(l.pool, l.ended)
	select {
	case <-l.ended:
		err = cmp.Or(err, l.err)
	default:
	}
	return engine.Report{Step: l.step}, err
}

func (l *lead) Close() {
	l.cancel()
	if l.pool != nil {
		l.pool.close() // a ladder ends only after its span
	}
	l.member.Close()
}

// work continues the job from its last state to its end.
func (l *lead) work() error {
	if len(l.result) > 0 {
		return nil
	}
	saved := &sampling.Checkpoint{Every: l.job.Every}
	saved.Store = func(state []byte) {
		l.locked(func() { l.state, l.progress.Unsaved, l.progress.Scans = state, true, saved.Scans() })
	}
	if l.job.Transient {
		saved.Optional = func(error) {} // Store cannot fail
	}
	if len(l.state) > 0 {
		if err := saved.Load(l.state); err != nil {
			return err
		}
		l.locked(func() { l.progress.Scans = saved.Scans() })
	}
	job := sampling.Job{
		Replicas: l.pool, KeepHelpers: l.pool.keep, Checkpoint: saved, Divide: l.job.Divide,
		Searching: func(p posterior.Progress) { l.say("searching for modes: %d found", p.Modes) },
	}
	leading := l.leading
	l.leading = Leading{} // so that the training's cut can be freed
	leading.Backend, leading.Scan = l.backend, func(made, _ int) { l.say("%d scans", made) }
	result, err := l.job.Lead(sampling.WithJob(l.ctx, job), leading)
	if err = cmp.Or(err, l.ctx.Err()); err != nil {
		return err
	}
	conclusion, err := l.job.Conclude(result)
	if err != nil {
		return err
	}
	l.locked(func() {
		if l.result = result; l.job.Transient {
			l.state = nil
		}
		l.progress.Conclusion, l.progress.Done, l.progress.Unsaved = conclusion, true, true
	})
	return nil
}
