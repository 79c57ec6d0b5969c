package training

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func TestTheLatestWeightsAreKeptUnlessTheyOverfit(t *testing.T) {
	for _, tc := range []struct {
		name       string
		stdErr     float64
		nlls, gaps [6]float64
		kept, last int
	}{
		{"steady gains", 0.05, [6]float64{9, 8, 7, 6, 5, 4}, [6]float64{}, 5, 5},
		{"a plateau", 0.05, [6]float64{9, 5, 4.96, 5.05, 5.02, 1}, [6]float64{}, 4, 4},
		{"a missed mode", 0.05, [6]float64{9, 2, 6, 5.5, 5, 4.5}, [6]float64{}, 5, 5},
		{"the same with an exact log Z", 0, [6]float64{9, 2, 6, 5.5, 5, 4.5}, [6]float64{}, 1, 4},
		{"overfitting", 0.05, [6]float64{9, 5, 5.1, 5.2, 5.5, 6}, [6]float64{0, 0.1, 0.3, 0.5, 0.9, 2}, 1, 4},
		{"wells that no chain finds", 0.05, [6]float64{9, 8, 7.5, 7, 6, -50}, [6]float64{0, 1, 3, 5, 9, 90}, 1, 4},
		{"a plateau on noise levels", 0.05, [6]float64{9, 5, 5, 5.1, 5, 5.05}, [6]float64{0, 1, 2, 3, 4, 5}, 5, 5},
		{"overfitting on noise levels", 0.05, [6]float64{9, 5, 5.5, 6, 7, 8}, [6]float64{0, 1, 2, 3, 4, 5}, 1, 4},
	} {
		var cfg experiment.Config
		cfg.Train.Patience, cfg.Train.KeepLatest, cfg.Evaluate.CheckScans = 3, true, 10
		if strings.HasSuffix(tc.name, "noise levels") {
			cfg.Tempering.Path = "noise"
		}
		early := newEarlyStop(&cfg)
		for step := 0; step < len(tc.nlls) && !early.over(); step++ {
			rec := runlog.Record{Step: step}
			rec.Set(evaluate.NLLInDoubtKey, tc.nlls[step])
			rec.Set("log_z_std_err", tc.stdErr)
			rec.Set(evaluate.ValidationGapKey, tc.gaps[step])
			if strings.HasPrefix(tc.name, "wells") {
				rec.Set(evaluate.SampleGapKey, 2*tc.gaps[step])
			}
			early.see(rec)
		}
		if early.step != tc.kept || early.last != tc.last || early.shown != tc.nlls[tc.kept] {
			t.Errorf("%s: kept step %d of %d with an NLL of %g, want %d of %d", tc.name, early.step, early.last, early.shown, tc.kept, tc.last)
		}
	}
}

func TestALossWithinTheSamplingErrorIsNoOverfitting(t *testing.T) {
	reference := check{step: 1, nll: 5, batches: []float64{-1, 1, -1, 1}} // Its standard error is 0.58.
	for _, tc := range []struct {
		name    string
		loss    float64
		batches []float64
		kept    bool
	}{
		{"some rows lose and others gain", 0.2, []float64{-1.5, 1.5, -0.5, 0.5}, true},
		{"all rows lose", 0.2, reference.batches, false},
		{"one batch loses 40 nats", 10, []float64{-11, -9, -11, 31}, false},
		{"a record of an earlier version", 0.2, nil, false},
	} {
		var early earlyStop
		early.seeLatest(reference, reference.nll)
		now := check{step: 2, nll: reference.nll + tc.loss, gap: tc.loss, batches: tc.batches}
		if kept := early.seeLatest(now, now.nll); kept != tc.kept {
			t.Errorf("%s: kept is %t, want %t", tc.name, kept, tc.kept)
		}
	}
}

func TestUnconvergedChecksDoNotChooseAndRefusalsEndARun(t *testing.T) {
	const isEarlier = -1
	seeming := [9]float64{9, 5, 4.9, 4.8, 4.7, 4.6, 4.5, 4.4, 4.3}
	level := [9]float64{5, 5, 5, 5, 5, 5, 5, 5, 5}
	worse := [9]float64{9, 5, 5.5, 6, 6.5, 7, 7.5, 8, 8.5}
	for _, tc := range []struct {
		name                string
		nlls                [9]float64
		widening, converged float64
		kept, last          int
	}{
		{"converged gains count although the gap widens", seeming, 0.7, 1, 8, 8},
		{"unconverged ones do not, once it has widened by a nat", seeming, 0.7, 0, 2, 5},
		{"a harmless gap refuses no weights", seeming, 0.12, 0, 8, 8},
		{"a plateau ends a run", level, 0, 1, 7, 7},
		{"not if the checks are unconverged", level, 0, 0, 8, 8},
		{"three refusals end a run", worse, 0.5, 1, 1, 4},
		{"not those of an earlier version", worse, 0.5, isEarlier, 1, 6},
	} {
		var cfg experiment.Config
		cfg.Train.Patience, cfg.Train.KeepLatest, cfg.Evaluate.CheckScans = 7, true, 10
		early := newEarlyStop(&cfg)
		for step := 0; step < len(tc.nlls) && !early.over(); step++ {
			rec := runlog.Record{Step: step}
			rec.Set(evaluate.NLLInDoubtKey, tc.nlls[step])
			rec.Set("log_z_std_err", 0.02)
			rec.Set(evaluate.ValidationGapKey, tc.widening*float64(step))
			if tc.converged != isEarlier || step > 3 { // An earlier run is resumed after two refusals.
				rec.Set(evaluate.CheckConvergedKey, max(tc.converged, -tc.converged))
			}
			early.see(rec)
		}
		if early.step != tc.kept || early.last != tc.last {
			t.Errorf("%s: kept step %d of %d, want %d of %d", tc.name, early.step, early.last, tc.kept, tc.last)
		}
	}
}

func TestAValidationOutlierIsNoSignOfHiddenWells(t *testing.T) {
	const ofOutlier = 160 // nats of the mean
	withOutlier := []float64{-ofOutlier, -ofOutlier, 3 * ofOutlier, -ofOutlier}
	for _, tc := range []struct {
		name      string
		ofOthers  float64 // the gap of all other rows
		isEarlier bool
		kept      bool
	}{
		{"only the outlier has a gap", 0.1, false, true},
		{"the other rows have one too", 3, false, false},
		{"a check of an earlier version keeps its choice", 0.1, true, false},
	} {
		early := earlyStop{patience: 7, keepsLatest: true}
		early.seeLatest(check{nll: ofOutlier + 20, gap: ofOutlier, batches: withOutlier}, 0)
		rec := runlog.Record{Step: 1, Values: []runlog.Value{{Key: evaluate.ValidationBatchesKey, List: withOutlier}}}
		rec.Set(evaluate.NLLKey, ofOutlier-4)
		rec.Set(evaluate.ValidationGapKey, ofOutlier+tc.ofOthers)
		rec.Set(evaluate.SampleGapKey, 2.5)
		if !tc.isEarlier {
			rec.Set(evaluate.CheckConvergedKey, 1)
		}
		if kept := early.see(rec); kept != tc.kept {
			t.Errorf("%s: kept is %t, want %t", tc.name, kept, tc.kept)
		}
	}
}

// Score matching on few rows loses the shares of the modes too, so the gap explains less than half of its loss.
func TestAnotherLossThanTheLikelihoodKeepsNoWorseWeights(t *testing.T) {
	for _, mayWorsen := range []bool{false, true} {
		early := earlyStop{keepsLatest: true, mayWorsen: mayWorsen}
		early.seeLatest(check{step: 120, nll: 23, stdErr: 0.02, gap: 0.2}, 23)
		if kept := early.seeLatest(check{step: 300, nll: 26.6, stdErr: 0.18, gap: 1.8, isUnconverged: true}, 26.6); kept == mayWorsen {
			t.Errorf("the likelihood may worsen: %t, and the weights are kept: %t", mayWorsen, kept)
		}
	}
}

// These are checks of persistent CD on four particles, whose ladders all had too few restarts.
func TestDivergedWeightsAreNotKeptAfterChecksInDoubt(t *testing.T) {
	early := earlyStop{keepsLatest: true, mayWorsen: true}
	for i, nll := range []float64{9, 14.3, 67.5, 155.5} {
		if kept := early.seeLatest(check{step: 500 * (i + 1), nll: nll, stdErr: 0.07, isUnconverged: true}, nll); kept != (i == 0) {
			t.Errorf("an NLL of %g after one of 9: kept is %t", nll, kept)
		}
	}
}

func TestAnEarlierRunDeliversWeightsThatItHasStored(t *testing.T) {
	for _, tc := range []struct {
		name               string
		firstWithKey, want int
	}{{"the key came with a resume", 1, 1}, {"a run of today does not hide lost weights", 0, 2}} {
		l := Loop{Config: &experiment.Config{}, early: earlyStop{found: true, step: 2}}
		for step := range 4 {
			rec := runlog.Record{Step: step}
			rec.Set(evaluate.NLLKey, 5)
			if step >= tc.firstWithKey {
				rec.Set(evaluate.CheckConvergedKey, 1)
			}
			l.Before = append(l.Before, rec)
		}
		l.AdoptStoredBest([]int{0, 1})
		if step, _ := l.Best(); step != tc.want {
			t.Errorf("%s: step %d, want %d", tc.name, step, tc.want)
		}
	}
}
