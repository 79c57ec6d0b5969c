package evaluate

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file shows what a long evaluation is doing.

// A log gets a line after firstPause, and then after pauses that double up to longestPause. Programs get one every tellEvery.
const firstPause, longestPause, tellEvery = 2 * time.Second, 30 * time.Second, time.Second / 2

// activityKey is the key of a context's *atomic.Pointer[string], which has the present part of an evaluation in words.
type activityKey struct{}

// ShowProgress returns a context whose evaluation reports its progress: as events to a feed, which may be nil, and now and then as a line
// to say, which another goroutine calls. The caller must call end, after which nothing is reported; it may do so several times.
func ShowProgress(ctx context.Context, feed *runlog.Feed, say func(line string)) (_ context.Context, end func()) {
	var activity atomic.Pointer[string]
	activity.Store(new("preparing"))
	ended := make(chan struct{})
	var showing sync.WaitGroup
	showing.Go(func() {
		ticker := time.NewTicker(tellEvery)
		defer ticker.Stop()
		began, pause, due := time.Now(), firstPause, firstPause
		for {
			select {
			case <-ended:
				return
			case <-ticker.C:
			}
			passed := time.Since(began)
			line, logged := fmt.Sprintf("evaluating for %v: %s", passed.Truncate(time.Second), *activity.Load()), passed >= due
			feed.Tell("progress", struct {
				Text string `json:"text"`
				Log  bool   `json:"log,omitempty"`
			}{line, logged})
			if logged {
				say(line)
				pause = min(2*pause, longestPause)
				due = passed + pause
			}
		}
	})
	return context.WithValue(ctx, activityKey{}, &activity), sync.OnceFunc(func() {
		close(ended)
		showing.Wait()
	})
}

// reportActivity names the part of an evaluation that begins.
func reportActivity(ctx context.Context, part string) {
	if activity, ok := ctx.Value(activityKey{}).(*atomic.Pointer[string]); ok {
		activity.Store(&part)
	}
}

// reportScans is reportActivity for a part that makes scans, and returns the function that counts these.
func reportScans(ctx context.Context, part string) func(made, total int) {
	reportActivity(ctx, part)
	return func(made, total int) {
		reportActivity(ctx, fmt.Sprintf("%s, scan %d of at most %d", part, made, total))
	}
}
