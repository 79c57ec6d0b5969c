package cli

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// storedDigests are the digests of trainings by their names, with the revision of the Go backend that has made them.
type storedDigests struct {
	Revision int               `json:"revision"`
	Digests  map[string]string `json:"digests"`
}

// digestKinds returns a small training of each recipe, and of the losses and optimizers that have defaults of their own.
func digestKinds() []runKind {
	var kinds []runKind
	for _, r := range recipeCases {
		kinds = append(kinds, r.runKind)
	}
	for _, section := range []string{"loss: {kind: contrastive_divergence}", "loss: {kind: denoising_score_matching}", "optimizer: {kind: soap}"} {
		kinds = append(kinds, runKind{name: section, format: "csv", cells: 3, noise: 0.15, data: ", standardise: true", experiment: "model: {hidden: [8, 8], base: gaussian}\n" + section})
	}
	return kinds
}

// Equal fingerprints promise equal bits, and only another one makes a continued training say that its bits change. So digests must not
// change while the revision stays, and -update stores other ones only after it has been raised.
func TestRevisionsFollowDigests(t *testing.T) {
	const file = "testdata/digests.json"
	text, err := os.ReadFile(file)
	must(t, err)
	var stored storedDigests
	must(t, json.Unmarshal(text, &stored))

	now := storedDigests{Revision: testutil.Backend(t, backend.Go).Fingerprint().Revision, Digests: map[string]string{}}
	var changed []string
	for _, kind := range digestKinds() {
		kind.steps = 45 // SOAP renews its bases in between
		r := &featureRun{runKind: kind, inputs: t.TempDir(), dir: filepath.Join(t.TempDir(), "run")}
		r.writeInputs(t)
		succeeds(t, "train", r.file(), "--out", r.dir, "-q")
		info, err := runlog.ReadRunInfo(r.dir)
		must(t, err)
		now.Digests[kind.name] = info.Digest
		if was, known := stored.Digests[kind.name]; known && was != info.Digest {
			changed = append(changed, kind.name)
		}
	}
	const rewrite = "go test ./internal/cli -run TestRevisionsFollowDigests -update"
	switch {
	case now.Revision < stored.Revision:
		t.Errorf("revision %d, want at least the %d of %s", now.Revision, stored.Revision, file)
	case len(changed) > 0 && now.Revision == stored.Revision:
		t.Errorf("%q have other bits at revision %d: raise goRevision in pkg/backend/fingerprint.go, and the other two unless only the Go backend has changed, then run %s",
			changed, now.Revision, rewrite)
	case *update:
		text, err := json.MarshalIndent(now, "", "  ")
		must(t, err)
		must(t, os.WriteFile(file, append(text, '\n'), 0o644))
	case now.Revision != stored.Revision || !maps.Equal(now.Digests, stored.Digests):
		t.Errorf("%s is not of revision %d with %q: run %s", file, now.Revision, slices.Sorted(maps.Keys(now.Digests)), rewrite)
	}
}
