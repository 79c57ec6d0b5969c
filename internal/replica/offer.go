package replica

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/replica/datafiles"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Offer is the resolved experiment, which replicas that want to join get from the coordinator under OfferKey.
type Offer struct {
	Experiment []byte // YAML
	Dir        string // folder where its relative paths start
	// Settings is another number whenever a user changes the experiment. A replica sends it in the field Scan of the header when it
	// registers and when it shares a fit, and the coordinator refuses all but the current one. It is never 0, except from a program that is
	// too old to work with this one.
	Settings uint64 `cbor:",omitempty"`
	// Files has the contents of files that the experiment names. A process that trains the model itself sends them, since it has them in
	// memory. The coordinators of a cluster send Stored instead, and the replica fetches those into Files before it builds the experiment.
	Files map[string][]byte `cbor:",omitempty"`
	// Stored has the bytes of each such file by its name, which is [BlobPrefix] and its SHA-256 in hex.
	Stored map[string]uint64 `cbor:",omitempty"`
	// Data fetches a data file from the coordinators by its SHA-256 in hex, and returns a path that is valid while the replica works on it.
	// name is for messages. Nil if files cannot be fetched.
	Data func(hash, name string) (path string, err error) `cbor:"-"`

	// Facts has what was fitted to the data, see [Experiment.Facts]; nil if nothing has been. With FitOnce, one replica then fits for all,
	// to a sample of large data. With neither, as for a run whose cuts have no facts, each fits to all rows.
	Facts   []byte `cbor:",omitempty"`
	FitOnce bool   `cbor:",omitempty"`
	// Await waits for the facts of the replica that fits; its result is nil if this one has to after all. Await is nil for that replica.
	Await func() []byte `cbor:"-"`
	// Board asks the coordinator about the parts of a fit that replicas share instead of waiting for one. It is nil without FitOnce.
	Board func(request []byte) (answer []byte, err error) `cbor:"-"`
}

// OfferKey names the experiment among the coordinator's blobs.
var OfferKey = transport.Key{Kind: transport.KindBulk}

// BlobPrefix begins the name of a file that coordinators keep for an experiment. The SHA-256 of the content follows.
const BlobPrefix = "blob:"

// sentOffer is an offer on its way. One with stored files has its text in Complete, and tooOld in Experiment: a replica of commit e4d96bfa
// cannot fetch them, and would miss some only at the start of the training, which would end the experiment for good.
type sentOffer struct {
	Offer
	Complete []byte `cbor:",omitempty"`
}

// tooOld is an experiment that every replica refuses, with its only key in the message.
const tooOld = "upgrade this replica, which cannot fetch the files of the job: true\n"

// Encode returns the offer as a coordinator serves it.
func (o Offer) Encode() []byte {
	sent := sentOffer{Offer: o}
	if len(o.Stored) > 0 {
		sent.Complete, sent.Experiment = o.Experiment, []byte(tooOld)
	}
	return Encode(sent)
}

// decodeOffer is the inverse of [Offer.Encode].
func decodeOffer(data []byte) (Offer, error) {
	sent, err := Decode[sentOffer](data)
	if sent.Complete != nil {
		sent.Experiment = sent.Complete
	}
	return sent.Offer, err
}

// readStored fetches the stored files of an offer into the cache, and returns their contents by their names.
func (b *bringing) readStored(stored map[string]uint64) (map[string][]byte, error) {
	contents := map[string][]byte{}
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		if b.cache == nil {
			return nil, fmt.Errorf("the coordinators have %s, and this replica has no folder for data", name)
		}
		hash := strings.TrimPrefix(name, BlobPrefix)
		path, err := b.fetch(singleBlob{b.from, stored[name]}, hash, fmt.Sprintf("file-%.12s", hash))
		if err != nil {
			return nil, err
		}
		if contents[name], err = os.ReadFile(path); err != nil {
			b.failure = errNotStarted
			return nil, err
		}
	}
	return contents, nil
}

// singleBlob provides a blob of known size as a file with one part.
type singleBlob struct {
	datafiles.FileSource
	bytes uint64
}

// DataFile implements [datafiles.FileSource].
func (s singleBlob) DataFile(_ context.Context, hash string) (api.DataFile, error) {
	return api.DataFile{Hash: hash, Bytes: s.bytes, PartBytes: s.bytes, Parts: []string{hash}, Whole: true}, nil
}
