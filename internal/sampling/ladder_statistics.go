package sampling

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// This file lets a replica compute R̂ and the ESS of a round while the lead computes log Z. The task belongs to the stage of the ladder, so
// that the replica keeps its shards.

// statisticsMagic begins such a task. A statisticsTask follows, in CBOR.
const statisticsMagic = "statistics\n"

type statisticsTask struct {
	Names          []string
	Ladders, Scans int
	Values         []byte // [statistic·ladder·scan], in float64
}

type statisticsAnswer struct{ RHat, ESS map[string]float64 }

// comparer returns [ladder.Outlook.Compare] for a lead with one core; otherwise nil.
func comparer(borrow ladder.Borrow) func([]string, [][][]float64) (rhat, ess map[string]float64, err error) {
	if borrow == nil || !HasOneCore() {
		return nil
	}
	return func(names []string, series [][][]float64) (rhat, ess map[string]float64, err error) {
		const firstHelper = 1
		var got statisticsAnswer
		err = borrow(firstHelper, func(ask func([]byte) ([]byte, error), _ bool) error {
			if ask == nil {
				got.RHat, got.ESS = diagnostics.Compared(names, series)
				return nil
			}
			values := slices.Concat(slices.Concat(series...)...)
			task := bytes.NewBufferString(statisticsMagic)
			if err := cbor.MarshalToBuffer(statisticsTask{names, len(series[0]), len(series[0][0]), engine.Bytes(values)}, task); err != nil {
				return err
			}
			answer, err := ask(task.Bytes())
			if err != nil {
				return err
			}
			return Decode(answer, &got)
		})
		return got.RHat, got.ESS, err
	}
}

// ladderWorker answers the tasks of a ladder's stage.
func ladderWorker(s *engine.Sampler) Worker {
	return func(_ context.Context, data []byte) ([]byte, error) {
		encoded, isStatistics := bytes.CutPrefix(data, []byte(statisticsMagic))
		if !isStatistics {
			return s.ScanShard(data)
		}
		var task statisticsTask
		if err := Decode(encoded, &task); err != nil {
			return nil, err
		}
		values, err := engine.Numbers[float64](task.Values)
		if err != nil || min(task.Ladders, task.Scans) < 1 || len(values) != len(task.Names)*task.Ladders*task.Scans {
			return nil, fmt.Errorf("%d bytes of statistics, want %d of %d ladders in %d scans", len(task.Values), len(task.Names), task.Ladders, task.Scans)
		}
		chains := slices.Collect(slices.Chunk(values, task.Scans))
		var answer statisticsAnswer
		answer.RHat, answer.ESS = diagnostics.Compared(task.Names, slices.Collect(slices.Chunk(chains, task.Ladders)))
		return cbor.Marshal(answer)
	}
}
