package runs

import (
	"context"
	"encoding/json"
	"os"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// A page of another process, such as `coordinator ui`, can show a running training like the training's own page. The two communicate
// through files in the run's folder: the page updates the time of lookedAtFile, and the training writes sharedFile while that time is
// recent. Both files are optional.
const (
	lookedAtFile = ".looked-at"
	sharedFile   = ".page.json"
)

var shareEvery = time.Second // shorter in tests

const (
	lookAgain  = 2 * time.Second  // interval at which a page updates the time
	lookedLong = 10 * time.Second // time after which a page counts as closed
)

// sharedState is the state of a running training, with its last picture.
type sharedState struct {
	State   dashboard.State    `json:"state"`
	Data    *dashboard.Sample  `json:"data,omitempty"`
	Picture *dashboard.Picture `json:"picture,omitempty"`

	at time.Time // when it was written
}

// share writes the state of the training while a page of another process is open, until stop is called.
func (f folder) share(live *dashboard.Live) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		tick := time.NewTicker(shareEvery)
		defer tick.Stop()
		var watch dashboard.Watch
		var shared sharedState
		for {
			select {
			case <-tick.C:
			case <-ctx.Done():
				if watch != nil {
					watch.Close()
				}
				for _, name := range []string{sharedFile, lookedAtFile} {
					_ = os.Remove(f.path(name)) // usually the file does not exist
				}
				return
			}
			looked := time.Since(written(f.path(lookedAtFile))) < lookedLong
			if !looked && watch != nil {
				watch.Close()
				watch = nil
			}
			if looked && watch == nil {
				watch, _ = live.Watch(ctx, PageID(f.dir)) // not possible before the run has started
			}
			if watch == nil {
				continue
			}
			if u, err := watch.Next(ctx); err == nil {
				shared.State, shared.Data = *u.State, u.About.Data
				if n := len(u.Pictures); n > 0 {
					shared.Picture = &u.Pictures[n-1]
				}
				f.writeShared(shared)
			}
		}
	}()
	return func() {
		cancel()
		<-ended
	}
}

// writeShared replaces the file atomically. It does not sync it, and ignores errors, since a page works without the file.
func (f folder) writeShared(s sharedState) {
	text, err := json.Marshal(s)
	if err != nil {
		return
	}
	temp := f.path(sharedFile + ".new")
	if os.WriteFile(temp, text, 0o644) != nil || os.Rename(temp, f.path(sharedFile)) != nil {
		_ = os.Remove(temp)
	}
}

// join requests the state that a running training shows on its own page, and adds it, with a picture if there is a new one.
func (x *exhibit) join(state *dashboard.State, kept []dashboard.Picture) []dashboard.Picture {
	now := time.Now()
	if path := x.path(lookedAtFile); now.Sub(written(path)) > lookAgain && os.Chtimes(path, now, now) != nil {
		_ = os.WriteFile(path, nil, 0o666) // the folder may not be writable
	}
	at := written(x.path(sharedFile))
	if at.IsZero() || now.Sub(at) > lookedLong {
		return kept
	}
	before := x.shared.Picture
	if !at.Equal(x.shared.at) {
		next := sharedState{at: at}
		text, err := files.ReadText(x.path(sharedFile))
		if err != nil || json.Unmarshal(text, &next) != nil {
			return kept
		}
		x.shared = next
	}
	theirs := x.shared.State
	state.Phase, state.Step = theirs.Phase, max(state.Step, theirs.Step)
	state.Now, state.Ladder, state.Members, state.Troubles = theirs.Now, theirs.Ladder, theirs.Members, theirs.Troubles
	if x.about.Data == nil && x.shared.Data != nil {
		about := *x.about
		about.Data = x.shared.Data
		x.about = &about
	}
	picture := x.shared.Picture
	if picture == nil {
		return kept
	}
	if before == nil || picture.Step != before.Step {
		return append(kept, *picture)
	}
	return kept
}
