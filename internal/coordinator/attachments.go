package coordinator

import (
	"crypto/sha256"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// attached is the prefix for the names of additional data that the ledger stores with a cut, see [LedgerStore.Attach].
const attached = "kept-"

// BestPart is the name for the weights with the best likelihood of held-out rows so far, as safetensors. If train.patience has ended the
// training, these are the weights of the model.
const BestPart = attached + "best.safetensors"

// FramesPart is the prefix for the names of pages of pictures, for a training in two dimensions. It is followed by the first step of the page.
const FramesPart = attached + "frames-"

// TrajectoryPart is the prefix for the names of earlier models. It is followed by the name of the file in the folder trajectory/ of a run.
const TrajectoryPart = attached + "trajectory-"

// PicturePart is the name for the last picture of the model on the page of the experiment, as JSON, if there are no frames.
const PicturePart = attached + "picture.json"

// Attachment reports whether a part in the ledger is not a part of the cut itself: it is stored with every cut of the experiment, or
// describes where this cut was made.
func Attachment(part string) bool { return part == PlatformPart || strings.HasPrefix(part, attached) }

// attachment is a blob that every cut refers to.
type attachment struct {
	ledger.Part
	data atomic.Pointer[[]byte] // nil when a cut in the ledger refers to the blob, which is then durable
}

// Attach stores data with every cut from the next one on, and replaces earlier data with the same name. The name must have the same prefix
// as [BestPart]. The next leader of the experiment also has the data. Only the goroutine that commits cuts may call it.
func (j *LedgerStore) Attach(name string, data []byte) {
	a := &attachment{Part: ledger.Part{Name: name, Digest: sha256.Sum256(data), Bytes: uint64(len(data))}}
	a.data.Store(&data)
	j.attach(a)
}

// Attached reports whether the cuts contain exactly these data under a name, and whether they contain any data under it.
func (j *LedgerStore) Attached(name string, data []byte) (same, any bool) {
	a, any := j.attached[name]
	return any && a.Digest == sha256.Sum256(data), any
}

func (j *LedgerStore) attach(a *attachment) {
	if j.attached == nil {
		j.attached = map[string]*attachment{}
	}
	j.attached[a.Name] = a
}

// inherit takes over the attachments of a cut.
func (j *LedgerStore) inherit(parts []ledger.Part) {
	for _, p := range parts {
		if strings.HasPrefix(p.Name, attached) {
			j.attach(&attachment{Part: p})
		}
	}
}

func (j *LedgerStore) attachments() []*attachment { return slices.Collect(maps.Values(j.attached)) }
