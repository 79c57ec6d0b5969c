package coordinator

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// This file lets the replicas of a training do a job after it, see [replica.Job].

// JobPart is the part of a training's last cut in the ledger with the last cut of its job, in the form of [replica.EncodeCut]. Unlike other
// attachments it is about these weights only, and does not pass to later or changed cuts.
const JobPart = "job"

// ErrNoJob means that the program of the replicas only trains, or that the feature level is too low for jobs.
var ErrNoJob = errors.New("the replicas or the coordinators cannot evaluate")

// job is what the Fleet of a job has in addition.
type job struct {
	training *Fleet
	input    []byte // for the lead; nil if it needs neither this nor the training's cut
}

// Evaluates reports whether the replicas of the current generation can lead a job, see [replica.Job].
func (f *Fleet) Evaluates() bool { return f.leads }

// Job ends the training, and returns the Fleet of the job that its replicas do next, with so many shards. Its lead gets the training's last
// cut and input, unless that is nil; notice replaces Config.Notice. A [LedgerStore] keeps the job's cut as [JobPart], and the job continues
// from there. Afterwards f makes no steps and answers no questions, but is still the one to be closed.
func (f *Fleet) Job(shards int, input []byte, notice func(string)) (*Fleet, error) {
	store := &jobStore{Store: f.store, from: -1}
	cut := &checkpoint.Cut{Meta: json.RawMessage("{}"), Files: map[string][]checkpoint.Tensor{cutfiles.JobFile: {}}}
	if inLedger, is := f.store.(*LedgerStore); is {
		if err := f.Save(); err != nil {
			return nil, err
		}
		store.ledger, store.from = inLedger, f.last.Step
		if saved, err := inLedger.jobCut(); err != nil {
			return nil, err
		} else if saved != nil {
			cut = saved
		}
	}
	f.cfg.Steps = f.at // so that it opens no further generation
	cfg := Config{
		Layout: engine.Layout{Placement: "ladder", Split: shards, Chains: shards, Rungs: 1, Groups: 1}, Averaging: averaging.Config{Groups: 1}.WithDefaults(),
		Steps: math.MaxInt32, Every: []int{1}, Waits: f.cfg.Waits, Opens: f.cfg.Opens, Notice: notice, Cooldown: f.cfg.Cooldown,
		Experiment: f.cfg.Experiment,
	}
	j := newFleet(cfg, store, f.members, f.now)
	j.job, j.over, j.generation = &job{training: f, input: input}, f.over, f.generation
	return j, j.Restore(cut)
}

// ReleaseShards lets the replicas of some shards of a job leave, after its lead has said that they take part in no further step. The
// generation goes on, so the lead loses no work. It returns the number of replicas that stay.
func (f *Fleet) ReleaseShards(shards []uint32) int {
	members := f.members.holding()
	for shard, id := range f.holders {
		if id != f.leadOf(0) && slices.Contains(shards, uint32(shard)) && slices.Contains(members, id) {
			f.members.spare(id)
		}
	}
	return len(f.members.holding())
}

// inputFiles makes the files for the lead of a job ready to be sent, until done is called.
func (j *job) inputFiles() (files cutfiles.Local, done func(), err error) {
	if j.input == nil {
		return files, func() {}, nil
	}
	if files.Index, err = cuts.GroupIndex(j.training.last.Index, 0); err != nil {
		return files, nil, err
	}
	if files.Contents, done, err = j.training.lastFiles(); err != nil {
		return files, nil, err
	}
	if files, err = cutfiles.AsInput(files, j.input); err != nil {
		done()
	}
	return files, done, err
}

// jobStore is the Store of a job. Its generations are those of the training, and all begin at the training's last cut.
type jobStore struct {
	Store
	from   int
	ledger *LedgerStore // nil if the caller saves the job's state
}

// Open implements [Store].
func (s *jobStore) Open(holders []string, _ int) (uint64, error) {
	return s.Store.Open(holders, s.from)
}

// Commit implements [Store].
func (s *jobStore) Commit(generation uint64, cut checkpoint.Cut) Commitment {
	if s.ledger == nil {
		return finished{}
	}
	return finished{s.ledger.commitJob(generation, s.from, cut)}
}

// jobCut returns the cut of the job that follows the experiment's last cut; nil if there is none yet, or if all its copies are damaged.
func (j *LedgerStore) jobCut() (*checkpoint.Cut, error) {
	var level uint32
	if _, _, err := j.node.View(j.lead, consensus.Leader, func(s *ledger.State) { level = s.Feature() }); err != nil {
		return nil, j.deposed(err)
	}
	if level < ledger.Level(ledger.CutAttach{}) {
		return nil, ErrNoJob
	}
	exp, err := j.experiment()
	if err != nil {
		return nil, err
	}
	parts := exp.Cuts[len(exp.Cuts)-1].Parts
	at := slices.IndexFunc(parts, func(p ledger.Part) bool { return p.Name == JobPart })
	if at < 0 {
		return nil, nil
	}
	data, err := j.node.Blob(j.lead, parts[at].Digest)
	if err != nil && !errors.Is(err, blobs.ErrNotFound) {
		return nil, j.deposed(orUnreachable(err))
	} else if err != nil {
		return nil, nil
	}
	return replica.DecodeCut(data)
}

// commitJob stores the cut of a job with the training's cut of a step.
func (j *LedgerStore) commitJob(generation uint64, step int, cut checkpoint.Cut) error {
	data, err := replica.EncodeCut(cut)
	if err != nil {
		return err
	}
	release, err := j.put([][]byte{data})
	if err != nil {
		return fmt.Errorf("coordinator: checkpoint of the evaluation: %w", err)
	}
	defer release()
	part := ledger.Part{Name: JobPart, Digest: sha256.Sum256(data), Bytes: uint64(len(data))}
	out, err := j.apply(ledger.CutAttach{Generation: generation, Step: uint64(step), Part: part})
	if err = errors.Join(err, out.Err); err != nil {
		return fmt.Errorf("coordinator: checkpoint of the evaluation: %w", err)
	}
	return nil
}
