package samplejob

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cluster/taskpool"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
)

// Progress is the lead's answer to the command Surface, in JSON.
type Progress struct {
	Text     string   `json:"text"`               // how far the sampling is; at its end, the verdict
	Done     bool     `json:"done"`               // there is a result
	Unsaved  bool     `json:"unsaved"`            // a cut would have something that the last one lacks
	Tasks    []int    `json:"tasks,omitempty"`    // that each replica has done in this generation
	Warnings []string `json:"warnings,omitempty"` // since the last answer
}

// The file of a cut, and its tensors of bytes.
const cutFile, stateTensor, resultTensor = "sampling", "state", "result"

// Contents returns the [sampling.Checkpoint] in a cut, and the result for [sampling.DecodeSamples]. Each is empty until it exists.
func Contents(cut *checkpoint.Cut) (state, result []byte, err error) {
	if state, err = checkpoint.Values[uint8](cut.Files[cutFile], stateTensor, -1); err != nil {
		return nil, nil, err
	}
	result, err = checkpoint.Values[uint8](cut.Files[cutFile], resultTensor, -1)
	return state, result, err
}

// lead runs the sampler.
type lead struct {
	*member
	pool  *taskpool.Pool // nil before the first step
	peers []peer         // of the current step; replica i of the pool is peer i−1
	full  chan struct{}  // gets a value when the step must end early

	mu            sync.Mutex
	state, result []byte
	progress      Progress
	moved         int   // bytes of tasks and answers in this step
	broken        error // of the mesh
}

// peer is a helper, as the lead sees it.
type peer struct {
	shard uint32
	ready bool
	tasks uint32
}

func (l *lead) locked(change func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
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
		p.Tasks = l.pool.Done()
	}
	return json.Marshal(p)
}

// Cut returns what the sampler has saved last.
func (l *lead) Cut() (checkpoint.Cut, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.progress.Unsaved = false
	tensors := []checkpoint.Tensor{
		{Name: stateTensor, Shape: []int{len(l.state)}, Data: l.state},
		{Name: resultTensor, Shape: []int{len(l.result)}, Data: l.result},
	}
	return checkpoint.Cut{Step: l.step, Meta: json.RawMessage("{}"), Files: map[string][]checkpoint.Tensor{cutFile: tensors}}, nil
}

// Restore must come before the first step.
func (l *lead) Restore(cut *checkpoint.Cut) (err error) {
	l.step = cut.Step
	if l.state, l.result, err = Contents(cut); err != nil || len(l.result) == 0 {
		return err
	}
	samples, err := sampling.DecodeSamples(l.result)
	if err == nil {
		l.progress = Progress{Text: samples.Verdict(), Done: true}
	}
	return err
}

func (l *lead) TrainStep() (report engine.Report, err error) {
	l.nextStep()
	if l.peers, err = l.findPeers(); err != nil {
		return report, err
	}
	if l.pool == nil {
		l.pool = taskpool.New(taskpool.Options{Size: 1 + len(l.peers), Warn: l.warn}, l.send)
		l.start(l.sample)
	}
	for i, p := range l.peers {
		if p.ready {
			l.pool.Admit(1 + i)
		}
	}
	select {
	case <-time.After(stepTime):
	case <-l.full:
	case <-l.ended:
		err = l.err
	}
	l.pool.Suspend()
	for _, p := range l.peers {
		l.mesh.Post(l.key(leadShard, p.shard, p.tasks+1), []byte{messageEnd})
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.moved = 0
	return engine.Report{Step: l.step}, cmp.Or(l.broken, err)
}

// findPeers reads the first message of the step from the shards of the others, which follow those of the lead.
func (l *lead) findPeers() (peers []peer, err error) {
	for shard := uint32(len(l.local)); int(shard) < l.spec.Sample.Shards; shard++ {
		message, err := l.mesh.Pull(l.ctx, l.key(shard, leadShard, 0))
		if err != nil {
			return nil, err
		}
		if message[0] != messageSpare {
			peers = append(peers, peer{shard: shard, ready: message[0] == messageReady})
		}
	}
	return peers, nil
}

// send is the [taskpool.Sender]. It is only called within a step.
func (l *lead) send(_ context.Context, id int, task []byte) ([]byte, error) {
	p := &l.peers[id-1]
	p.tasks++
	l.mesh.Post(l.key(leadShard, p.shard, p.tasks), append([]byte{messageTask}, task...))
	answer, err := l.mesh.Pull(l.ctx, l.key(p.shard, leadShard, p.tasks))
	l.mu.Lock()
	defer l.mu.Unlock()
	l.broken = cmp.Or(l.broken, err)
	l.moved += len(task) + len(answer)
	if err != nil || l.moved > stepBytes {
		l.moved = 0
		select {
		case l.full <- struct{}{}:
		default:
		}
	}
	return slices.Clone(answer), err // the sampler changes it
}

// sample runs the sampler from the last state to its end.
func (l *lead) sample() error {
	if len(l.result) > 0 {
		return nil
	}
	job := sampling.Job{
		Checkpoint: &sampling.Checkpoint{Every: l.spec.CutInterval(), Store: l.store},
		Searching:  func(p posterior.Progress) { l.say("searching for modes: %d found", p.Modes) },
	}
	if len(l.state) > 0 {
		if err := job.Checkpoint.Load(l.state); err != nil {
			return err
		}
	}
	if l.spec.Sample.Shards > 1 {
		job.Replicas = l.pool
	}
	o := l.options
	o.Scan = func(made, _ int) { l.say("%d scans", made) }
	samples, err := sampling.SampleEnergy(sampling.WithJob(l.ctx, job), l.backend, l.energy, o)
	if err = cmp.Or(err, l.ctx.Err()); err != nil {
		return err
	}
	result, err := sampling.EncodeSamples(samples)
	if err != nil {
		return err
	}
	l.locked(func() {
		l.result = result
		l.progress = Progress{Text: samples.Verdict(), Done: true, Unsaved: true, Warnings: l.progress.Warnings}
	})
	return nil
}

func (l *lead) store(state []byte) {
	l.locked(func() {
		l.state = state
		l.progress.Unsaved = true
	})
}
