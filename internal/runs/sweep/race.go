package sweep

import (
	"fmt"
	"math"
	"slices"
	"sort"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	runprogress "github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

const (
	looks          = 16   // measurements of the test likelihood in a training run that may be stopped early
	grace          = 0.25 // share of the steps before which no training is stopped
	minOthers      = 3    // number of other runs needed for the comparison
	nllKey         = "test_nll"
	timedLookEvery = 500 // steps between two such measurements if only the time of a run is known
	lossKey        = "loss"
)

// race compares trainings while they run, with the median stopping rule of Golovin et al. (2017), "Google Vizier": a training is stopped if
// its best figure so far is worse than the median of the others at the same share of their steps. The figure is the test likelihood, or
// without one the loss, of held-out rows where these are checked, if that measures the fit.
type race struct {
	mu     sync.Mutex
	tracks map[*Trial]map[string][]point // for each training run, the points by the key of the figure
}

// point is the best value of a figure up to a share of the steps.
type point struct{ share, best float64 }

func newRace() *race { return &race{tracks: map[*Trial]map[string][]point{}} }

// enter reads the records of a training from an earlier sweep.
func (r *race) enter(t *Trial, dir string) {
	records, err := runlog.ReadMetrics(dir)
	if err != nil {
		return // without records, the race continues without it
	}
	if info, err := runlog.ReadRunInfo(dir); err == nil && t.Config.Train.MaxTime == 0 { // see [Job.SetSteps]
		t.Steps = info.StepsWanted
	}
	for _, rec := range records {
		r.add(t, rec)
	}
}

func (r *race) add(t *Trial, rec runlog.Record) {
	r.mu.Lock()
	defer r.mu.Unlock()
	tracks := r.tracks[t]
	if tracks == nil {
		tracks = map[string][]point{}
		r.tracks[t] = tracks
	}
	for _, key := range []string{nllKey, evaluate.LossKey, lossKey} {
		v, ok := t.readFigure(rec, key)
		if !ok || math.IsNaN(v) {
			continue
		}
		track, share := tracks[key], t.shareAt(rec)
		for len(track) > 0 && track[len(track)-1].share >= share { // it was resumed from an earlier cut
			track = track[:len(track)-1]
		}
		if len(track) > 0 {
			v = min(v, track[len(track)-1].best)
		}
		tracks[key] = append(track, point{share, v})
	}
}

// see adds a record of a running training, and returns why it should be stopped; "" if it should continue.
func (r *race) see(t *Trial, rec runlog.Record) string {
	for _, key := range []string{"collapsed", "frozen_chains"} {
		if _, is := rec.Number(key); is {
			return fmt.Sprintf("step %d: the weights or the chains no longer move", rec.Step)
		}
	}
	r.add(t, rec)
	share := t.shareAt(rec)
	if share < grace {
		return ""
	}
	key, name := nllKey, "held-out NLL"
	if _, isLoss := rec.Number(evaluate.LossKey); isLoss {
		key, name = evaluate.LossKey, "held-out loss"
	} else if _, fresh := t.readFigure(rec, nllKey); !fresh {
		if t.Config.Loss.Chains() || t.Config.Evaluate.Every > 0 { // the loss of contrastive divergence does not measure the fit, or there will be a likelihood
			return ""
		}
		key, name = lossKey, "loss"
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	mine := r.tracks[t][key]
	var others []float64
	for other, tracks := range r.tracks {
		if other == t || key != nllKey && !sameLoss(other, t) {
			continue
		}
		if best, ok := at(tracks[key], share); ok {
			others = append(others, best)
		}
	}
	if len(others) < minOthers {
		return ""
	}
	slices.Sort(others)
	median := (others[(len(others)-1)/2] + others[len(others)/2]) / 2
	if best := mine[len(mine)-1].best; best > median {
		return fmt.Sprintf("step %d: %s %.4g at best, and half of the others had less than %.4g by then", rec.Step, name, best, median)
	}
	return ""
}

// shareAt returns how much of its steps or of its time a trial has used at a record.
func (t *Trial) shareAt(rec runlog.Record) float64 {
	share := float64(rec.Step) / float64(max(1, t.Steps))
	if worked, timed := rec.Number(runprogress.WorkedKey); timed && t.Config.Train.MaxTime > 0 {
		return max(share, worked/t.Config.Train.MaxTime)
	}
	return share
}

// readFigure returns a number of a record. As in early stopping, the uncertain likelihoods of evaluate.check_scans count.
func (t *Trial) readFigure(rec runlog.Record, key string) (float64, bool) {
	if nll, doubted := rec.Number(evaluate.NLLInDoubtKey); doubted && key == nllKey && t.Config.Evaluate.CheckScans > 0 {
		return nll, true
	}
	return rec.Number(key)
}

// at returns the best value of a track up to a share of the steps; false if the training has not reached it.
func at(track []point, share float64) (float64, bool) {
	if len(track) == 0 || track[len(track)-1].share < share {
		return 0, false
	}
	i := sort.Search(len(track), func(i int) bool { return track[i].share > share })
	if i == 0 {
		return 0, false
	}
	return track[i-1].best, true
}

// sameLoss reports whether the losses of two trainings are comparable.
func sameLoss(a, b *Trial) bool {
	x, errX := experiment.Section(a.Config, "loss")
	y, errY := experiment.Section(b.Config, "loss")
	return errX == nil && errY == nil && x == y
}
