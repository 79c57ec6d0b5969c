package dashboard

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"
)

// Live is the [Source] for a run of this process while it trains. It is safe for concurrent use. It costs the training only a lock, and the
// time for pictures, which are only made while a page is open, see PictureDue.
type Live struct {
	mu       sync.Mutex
	state    State
	about    *About
	story    messages[any] // lines of metrics, events and pictures, in order
	watchers int
	due      time.Time // when the next picture may be made
	walkers  [][]int32 // at the last steps with viewers, a ring buffer
	walked   int       // number of rows written so far
}

// NewLive returns a source without a run.
func NewLive() *Live { return &Live{} }

// Begin sets the run.
func (l *Live) Begin(run Run, about About) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.state, l.about = State{Run: run}, &about
}

// Describe replaces the description of the run.
func (l *Live) Describe(about About) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.about = &about
}

// keptSteps is the number of steps for which walkers are shown.
const keptSteps = 120

// Walkers adds the rungs of the walkers of one ladder at a step, which it copies, and the β of its rungs, which it keeps.
func (l *Live) Walkers(step int, rungs []int32, betas []float64) {
	l.WalkersAlong(step, rungs, betas, nil)
}

// WalkersAlong is [Live.Walkers] for rungs that are the models of earlier steps, −1 for the reference.
func (l *Live) WalkersAlong(step int, rungs []int32, betas []float64, steps []int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.state.Ladder != nil && step == l.state.Ladder.Step {
		return // it was already added
	}
	if l.walkers == nil || len(l.walkers[0]) != len(rungs) || l.state.Ladder != nil && step != l.state.Ladder.Step+1 {
		l.walkers, l.walked = make([][]int32, keptSteps), 0 // after a gap it starts again
		for i := range l.walkers {
			l.walkers[i] = make([]int32, len(rungs))
		}
	}
	copy(l.walkers[l.walked%keptSteps], rungs)
	l.walked++
	l.state.Ladder = &Ladder{Betas: betas, RungSteps: steps, Step: step}
}

// ladder returns a copy of the ladder, in the order of the steps. The caller holds the lock.
func (l *Live) ladder() *Ladder {
	if l.state.Ladder == nil {
		return nil
	}
	out := *l.state.Ladder
	for i := max(0, l.walked-keptSteps); i < l.walked; i++ {
		out.Walkers = append(out.Walkers, slices.Clone(l.walkers[i%keptSteps]))
	}
	return &out
}

// Change changes the state of the run. What the state refers to must not be changed afterwards.
func (l *Live) Change(change func(*State)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change(&l.state)
}

// Record adds the next line of the metrics, without its newline.
func (l *Live) Record(line []byte) { l.put(kindRecord, line) }

// Event adds an event.
func (l *Live) Event(e Event) { l.put(kindEvent, e) }

// Picture adds a picture of the model; took is the time that was needed to make it.
func (l *Live) Picture(p Picture, took time.Duration) {
	l.put(kindPicture, p)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.due = time.Now().Add(max(pictureEvery, took*(pictureShare-1)))
}

// A picture is made at most once a second, and less often if that would take more than a hundredth of the time.
const (
	pictureEvery = time.Second
	pictureShare = 100
)

// PictureDue reports whether a viewer is waiting for a new picture of the model.
func (l *Live) PictureDue() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.watchers > 0 && !time.Now().Before(l.due)
}

// Watched reports whether a page is open.
func (l *Live) Watched() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.watchers > 0
}

func (l *Live) put(kind string, what any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.story.put(kind, "", what, false)
}

// Runs implements [Source].
func (l *Live) Runs(context.Context) ([]Run, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.about == nil {
		return nil, nil
	}
	return []Run{l.state.Run}, nil
}

// Watch implements [Source].
func (l *Live) Watch(_ context.Context, id string) (Watch, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.about == nil || l.state.ID != id {
		return nil, fmt.Errorf("no run %q here", id)
	}
	l.watchers++
	return &liveWatch{live: l}, nil
}

type liveWatch struct {
	live *Live
	seen uint64
}

func (w *liveWatch) Next(context.Context) (u Update, err error) {
	l := w.live
	l.mu.Lock()
	defer l.mu.Unlock()
	state := l.state
	state.Members, state.Cuts, state.Verdict = slices.Clone(state.Members), slices.Clone(state.Cuts), slices.Clone(state.Verdict)
	state.Ladder = l.ladder()
	u.State, u.About = &state, l.about
	for _, m := range l.story.since(w.seen) {
		switch v := m.what.(type) {
		case []byte:
			u.Records = append(u.Records, v)
		case Event:
			u.Events = append(u.Events, v)
		case Picture:
			u.Pictures = append(u.Pictures, v)
		}
	}
	w.seen = l.story.seq
	return u, nil
}

func (w *liveWatch) Close() {
	w.live.mu.Lock()
	defer w.live.mu.Unlock()
	w.live.watchers--
}
