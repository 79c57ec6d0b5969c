package dashboard

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
)

// serveNote answers with the present note about a run, to which the page applies its user's changes. The stream may be behind.
func (h *Hub) serveNote(w http.ResponseWriter, r *http.Request) {
	id := r.FormValue("run")
	runs, err := h.source.Runs(r.Context())
	i := slices.IndexFunc(runs, func(run Run) bool { return run.ID == id })
	if i < 0 {
		refuse(w, cmp.Or[error](err, &failure{http.StatusNotFound, fmt.Errorf("no run %q here", id)}))
		return
	}
	var note Note
	if details := runs[i].Details; details != nil {
		note = details.Note
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(w).Encode(note) // the client may have disconnected
}

// longestNote is the largest size of a note with its tags, in bytes.
const longestNote = 64 << 10

// takeNote stores a note about a run.
func (h *Hub) takeNote(w http.ResponseWriter, r *http.Request) {
	notebook, is := h.source.(Notebook)
	if !is || !h.notes {
		refuse(w, &failure{http.StatusForbidden, errors.New("this page takes no notes: write them with `coordinator note`")})
		return
	}
	var n struct {
		Run string `json:"run"`
		Note
	}
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, longestNote)).Decode(&n); err != nil {
		refuse(w, &failure{http.StatusBadRequest, fmt.Errorf("a note: %w", err)})
		return
	}
	if err := notebook.SetNote(r.Context(), n.Run, n.Note); err != nil {
		refuse(w, &failure{http.StatusBadRequest, err})
		return
	}
	signal(h.wake) // the list has changed
	w.WriteHeader(http.StatusNoContent)
}
