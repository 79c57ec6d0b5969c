package engine

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// This file makes the rounds of a sampler with several shards. Swaps stay within a shard, so each shard makes a span of scans by itself, here
// or in a process that keeps it for the round. The sampler then records these scans one by one. It repeats their swaps on the host, so its
// statistics are those of one process that has all ladders.

const (
	// maxSpanNumbers bounds the rows and the coordinates of target states in the records of a span.
	maxSpanNumbers = 1 << 21
	// A shard elsewhere sends its states again when both of these have passed, which bounds what its loss costs.
	minScansBetweenStates, minTimeBetweenStates = 32, 5 * time.Second
)

// A span is some consecutive scans.
type span struct {
	From  uint64       // the number of the first one since the start
	Wants []recordKind // for each scan
}

func (s span) end() uint64 { return s.From + uint64(len(s.Wants)) }

// spans is the state of a call of [Sampler.Round] with several shards.
type spans struct {
	outlook *ladder.Outlook
	epoch   uint64
	shards  []placedShard
	pending [][]scanRecord // [shard][scan], made and not yet recorded
	wants   []recordKind   // of these scans
	targets []float32      // of the last recorded scan, [B·dim]; nil if its records lack them
}

// placedShard is a shard during a round. The sampler's own copy of its ladders stays behind while another process makes their scans.
type placedShard struct {
	*shardLadders
	remote  bool      // another process has made its last scans
	updated time.Time // when the own copy was last up to date
}

// inSpans reports whether the shards make their scans by themselves, which needs whole ladders. Slice steps learn their widths from all
// ladders in every scan.
func (s *Sampler) inSpans() bool {
	g := s.t.group
	return len(g.shards) > 1 && g.layout.Placement == "ladder" && !g.spec.scaled()
}

// beginSpans hands the state of the sampler to its shards. Without an outlook, each may ask anything after any scan.
func (s *Sampler) beginSpans(o RoundOptions, outlook *ladder.Outlook) error {
	if outlook == nil {
		outlook = &ladder.Outlook{MayEnd: func(int, uint64) bool { return o.Each != nil }, Borrow: s.borrow}
	}
	p := &spans{outlook: outlook, epoch: rand.Uint64() | 1} // no result depends on it
	for i, place := range s.t.group.places {
		own := newShardLadders(s.t, i)
		st := stateOfLadders(s.t, place.Ladders[0], place.Ladders[1], o.Adapt)
		if err := own.restore(p.epoch, &st); err != nil {
			return err
		}
		p.shards = append(p.shards, placedShard{shardLadders: own, updated: runclock.Now()})
	}
	s.spans = p
	return nil
}

// endSpans takes the states of the shards back, and merges the step sizes that they have adapted.
func (s *Sampler) endSpans() error {
	t, p := s.t, s.spans
	err := s.collect()
	if s.spans = nil; err != nil {
		return err
	}
	if sizes := t.adapting.sizes; sizes != nil && p.shards[0].adapts {
		mean := p.shards[0].t.adapting.sizes.Snapshot()
		low, high := slices.Clone(mean.Log), slices.Clone(mean.Log)
		for _, shard := range p.shards[1:] {
			own := shard.t.adapting.sizes.Snapshot()
			mean.Moves = min(mean.Moves, own.Moves)
			for k, v := range own.Log {
				mean.Log[k], low[k], high[k] = mean.Log[k]+v, min(low[k], v), max(high[k], v)
			}
		}
		for k, sum := range mean.Log {
			mean.Log[k] = min(max(sum/float64(len(p.shards)), low[k]), high[k]) // rounding must not pass their bounds
		}
		if err := sizes.Restore(mean); err != nil {
			return err
		}
	}
	t.tablesAt = tables{}
	return t.setSteps(0)
}

// collect brings the sampler's own copies of the shards up to date.
func (s *Sampler) collect() error {
	switch p := s.spans; {
	case p == nil:
		return nil
	case len(p.wants) > 0:
		return errors.New("engine: the chains are ahead of the scan whose states are wanted")
	}
	_, err := s.runShards(span{From: s.t.scan}, true)
	return err
}

// nextSpan plans the scans up to the next one after which the caller may end the round of at most last scans.
func (s *Sampler) nextSpan(last int) span {
	t, open, outlook := s.t, s.open, s.spans.outlook
	sp, next := t.cfg.Spec, span{From: t.scan}
	limit := min(last-open.Scans, max(1, maxSpanNumbers/(sp.rows()+sp.Chains*sp.dim())))
	duration := ladder.SpanTime
	if outlook.SpanTime > 0 {
		duration = outlook.SpanTime
	}
	if s.scanTime == 0 {
		limit = 1
	} else {
		limit = min(limit, max(1, int(duration/s.scanTime)))
	}
	const statisticBytes, coordinateBytes = 8, 4
	shorter := len(open.Names)*statisticBytes < sp.dim()*coordinateBytes && !(open.adapts && sp.Variational)
	restarts := open.TotalRestarts()
	for scan := open.Scans + 1; len(next.Wants) < limit; scan++ {
		want := wantsNothing
		switch due := open.Statistics.Due(scan - 1); { // a later stride is a multiple of this one
		case outlook.Draws != nil && outlook.Draws(scan), due && !shorter:
			want = wantsTargets
		case due:
			want = wantsStatistics
		}
		next.Wants = append(next.Wants, want)
		if restarts += uint64(sp.Chains); outlook.MayEnd != nil && outlook.MayEnd(scan, restarts) {
			break
		}
	}
	return next
}

// replayScan is [TemperedChains.Explore] with the records of the shards, in a round of at most last scans. statistics are those of the target
// states, [B·statistics], if the shards have computed them.
func (s *Sampler) replayScan(last int) (r Result, statistics []float64, err error) {
	t, p := s.t, s.spans
	if len(p.wants) == 0 {
		next, began := s.nextSpan(last), runclock.Now()
		if p.pending, err = s.runShards(next, s.open.Scans+len(next.Wants) == last); err != nil {
			return r, nil, err
		}
		p.wants, s.scanTime = next.Wants, max(1, runclock.Since(began)/time.Duration(len(next.Wants)))
	}
	records := make([]scanRecord, len(p.pending))
	p.targets = nil
	for i, own := range p.pending {
		records[i], p.pending[i] = own[0], own[1:]
		p.targets, statistics = append(p.targets, records[i].Targets...), append(statistics, records[i].Statistics...)
	}
	p.wants = p.wants[1:]
	p.outlook.Ahead = len(p.wants) > 0
	r = t.mergeRecords(records)
	if t.group.labels != nil {
		if err := t.group.sweep(t.perm); err != nil {
			return r, nil, err
		}
	}
	t.replays = true
	defer func() { t.replays = false }()
	return r, statistics, t.sweep(r, t.buffer.Plan(t.scan), true)
}

// mergeRecords returns the result of a scan from the records of all shards.
func (t *TemperedChains) mergeRecords(records []scanRecord) (r Result) {
	rungs, each := t.Rungs(), t.Chains()/len(records)
	joined := func(of func(*scanRecord) []float64) []float64 {
		if len(of(&records[0])) == 0 {
			return nil
		}
		all := make([]float64, 0, rungs*t.Chains())
		for k := range rungs {
			for i := range records {
				all = append(all, of(&records[i])[k*each:][:each]...)
			}
		}
		return all
	}
	r.V, r.V0 = joined(func(r *scanRecord) []float64 { return r.V }), joined(func(r *scanRecord) []float64 { return r.V0 })
	r.Below, r.Above = joined(func(r *scanRecord) []float64 { return r.Below }), joined(func(r *scanRecord) []float64 { return r.Above })
	r.Accept = make([]float64, rungs)
	for _, record := range records {
		r.NonFinite += record.NonFinite
		for k, accept := range record.Accept {
			for range each { // the sum over the ladders, as in a training
				r.Accept[k] += accept
			}
		}
	}
	for k := range r.Accept {
		r.Accept[k] /= float64(t.Chains())
	}
	roundToSingle(r.Accept)
	return r
}

// runShards makes a span of all shards at once, and returns their records. With states, the sampler's own copies are up to date afterwards.
func (s *Sampler) runShards(next span, states bool) ([][]scanRecord, error) {
	p := s.spans
	records, errs := make([][]scanRecord, len(p.shards)), make([]error, len(p.shards))
	var wait sync.WaitGroup
	for i := range p.shards {
		if len(next.Wants) == 0 && p.shards[i].t.scan == next.From {
			continue
		}
		wait.Go(func() {
			var err error
			if records[i], err = p.run(i, next, states); err != nil {
				errs[i] = fmt.Errorf("shard %d: %w", i, err)
			}
		})
	}
	wait.Wait()
	return records, errors.Join(errs...)
}

// run makes a span of one shard, wherever the outlook places it.
func (p *spans) run(i int, next span, states bool) (records []scanRecord, err error) {
	shard := &p.shards[i]
	due := next.end()-shard.t.scan >= minScansBetweenStates && runclock.Since(shard.updated) >= minTimeBetweenStates
	states = states || due
	work := func(ask func([]byte) ([]byte, error), verify bool) error {
		if ask != nil && verify && len(records) < len(next.Wants) {
			first := span{From: next.From + uint64(len(records)), Wants: next.Wants[len(records):][:1]}
			own, err := shard.verify(i, first, ask)
			if records = append(records, own...); err != nil {
				return err
			}
		}
		rest := span{From: next.From + uint64(len(records)), Wants: next.Wants[len(records):]}
		var made []scanRecord
		var err error
		if ask == nil || shard.t.scan == rest.end() {
			made, err = shard.run(rest)
			shard.remote = shard.remote && ask != nil
		} else {
			made, err = shard.runThere(i, rest, states, ask)
		}
		records = append(records, made...)
		return err
	}
	if p.outlook.Borrow == nil {
		err = work(nil, false)
	} else {
		err = p.outlook.Borrow(i, work)
	}
	if shard.t.scan == next.end() {
		shard.updated = runclock.Now()
	}
	return records, err
}

// verify makes a span both here and in another process, and returns its own records, also with the error that the others differ.
func (shard *placedShard) verify(i int, next span, ask func([]byte) ([]byte, error)) ([]scanRecord, error) {
	st, err := shard.state()
	if err != nil {
		return nil, err
	}
	var answer shardAnswer
	var asking sync.WaitGroup
	var failure error
	asking.Go(func() {
		answer, failure = askShard(ask, shardTask{Shard: i, Epoch: shard.epoch, Span: next, State: st})
	})
	own, err := shard.run(next)
	asking.Wait()
	if err = errors.Join(err, failure); err != nil {
		return own, err
	}
	packed, err := shard.t.cfg.Spec.packRecords(own)
	if err == nil && !bytes.Equal(packed, answer.Records) {
		err = errors.New("it computes other numbers than the lead: want the same model, kernel and kind of device")
	}
	shard.remote = err == nil
	return own, err
}

// runThere has another process make a span. It sends the own copy of the ladders only if that process lacks them.
func (shard *placedShard) runThere(i int, next span, states bool, ask func([]byte) ([]byte, error)) (_ []scanRecord, err error) {
	task, answer := shardTask{Shard: i, Epoch: shard.epoch, Span: next, WantsState: states}, shardAnswer{Missing: true}
	if shard.remote {
		if answer, err = askShard(ask, task); err != nil {
			return nil, err
		}
		task.WantsState = true // if the shard keeps moving, no scan is repeated twice
	}
	if answer.Missing {
		if task.State, err = shard.state(); err != nil {
			return nil, err
		}
		if answer, err = askShard(ask, task); err != nil {
			return nil, err
		}
	}
	records, err := shard.t.cfg.Spec.unpackRecords(answer.Records, next.Wants)
	if err == nil && answer.State != nil {
		err = shard.restore(task.Epoch, answer.State)
	}
	if err != nil {
		return nil, err
	}
	shard.remote = true
	return records, nil
}
