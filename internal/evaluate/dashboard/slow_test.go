package dashboard_test

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
)

// narrow is a connection on which each message takes its time.
type narrow struct {
	*httptest.ResponseRecorder
	deadline time.Time
	seen     func(message []byte)
}

func (n *narrow) SetWriteDeadline(t time.Time) error { n.deadline = t; return nil }

func (n *narrow) Write(message []byte) (int, error) {
	time.Sleep(4 * time.Second)
	if time.Now().After(n.deadline) {
		return 0, os.ErrDeadlineExceeded
	}
	n.seen(message)
	return len(message), nil
}

// A viewer that keeps reading gets everything, however long that takes.
func TestASlowConnectionGetsTheWholeStory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		live := begun("moons")
		for i := range 20 {
			live.Event(dashboard.Event{Text: fmt.Sprintf("event %d of 20", i+1)})
		}
		hub := dashboard.NewHub(live, figures, compare)
		defer hub.Close()
		ctx, hangUp := context.WithTimeout(t.Context(), 10*time.Minute)
		defer hangUp()
		whole := false
		w := &narrow{ResponseRecorder: httptest.NewRecorder(), seen: func(message []byte) {
			if bytes.Contains(message, []byte("event 20 of 20")) {
				whole = true
				hangUp()
			}
		}}
		if err := hub.Stream(w, httptest.NewRequest(http.MethodGet, "/", nil).WithContext(ctx), dashboard.Viewer{Runs: []string{"a"}}); err != nil {
			t.Fatal(err)
		}
		if !whole {
			t.Error("it was left in the midst of the events")
		}
	})
}
