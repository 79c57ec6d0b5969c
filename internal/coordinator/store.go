package coordinator

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// Store stores the data of a [Fleet] that must outlive the leading process: leases, generations and cuts. It is safe for concurrent use.
type Store interface {
	// Past returns the last generation and cut. Leases returns the leases that have not ended.
	Past() (Past, error)
	Leases() ([]Lease, error)
	// Register writes a lease and returns its token: a new number, or the old one if the same process registers again. It replaces the
	// lease of any other process with this id; the caller must check which replicas are alive.
	Register(transport.Register) (token uint64, err error)
	// End ends a lease if it still has this token.
	End(id string, token uint64, lost bool) error
	// Open begins a generation, from the cut of a step or from the start (from = −1). It returns its number, which is larger than all
	// earlier ones. If leases of holders have ended, the error is a *goneError.
	Open(holders []string, from int) (generation uint64, err error)
	// Commit begins to store a cut.
	Commit(generation uint64, cut checkpoint.Cut) Commitment
}

// fileStore is a [Store] that takes and returns cuts file by file, so that the [Fleet] never has a whole one in memory.
type fileStore interface {
	// pastFiles is Past with the index of the last cut instead of the cut; nil before the first.
	pastFiles() (Past, *checkpoint.Index, error)
	// commitFiles is Commit for the cut that gather returns. It may call gather, and read the files, in other goroutines. Their errors are
	// returned by the Commitment, and the cut is then not stored.
	commitFiles(generation uint64, gather func() (cutfiles.Source, error)) Commitment
	fileReader
}

// fileReader reads the files of stored cuts.
type fileReader interface {
	// readFile opens a file of a stored cut.
	readFile(checkpoint.File) (io.ReadCloser, error)
	// openFiles verifies all files of a stored cut, and keeps them open until done is called.
	openFiles(checkpoint.Index) (contents map[checkpoint.File]io.ReaderAt, done func(), err error)
}

// Commitment is a cut that is being written to a [Store].
type Commitment interface {
	// Wait waits until the cut is durable: no loss of a minority of the coordinators can then destroy it. It may be called again. If the
	// cut violates the conservation laws, the error is ErrInconsistent.
	Wait() error
	// Done reports whether Wait would return immediately.
	Done() bool
}

// Past is the last state in a [Store].
type Past struct {
	Generation uint64
	Holders    []string
	Cut        *checkpoint.Cut // the last cut; nil before the first
	Damaged    []error         // newer cuts that are damaged
}

// Lease is the lease of a replica.
type Lease struct {
	transport.Register
	Token uint64
}

// Errors of a [Store], and of a [Fleet] that uses it.
var (
	ErrDeposed      = errors.New("another coordinator leads now, or none")
	ErrInconsistent = errors.New("the cut breaks the conservation laws")
)

// goneError contains the replicas whose leases have ended.
type goneError struct{ Replicas []string }

func (e *goneError) Error() string {
	return fmt.Sprintf("the lease of replica %s has ended", strings.Join(e.Replicas, ", "))
}

// memoryStore is a Store in memory. The caller stores the cuts.
type memoryStore struct {
	mu                sync.Mutex
	token, generation uint64
	leases            map[string]Lease
}

func newMemoryStore(generations uint64) *memoryStore {
	return &memoryStore{leases: map[string]Lease{}, generation: generations, token: generations << 32} // so that tokens are larger than all earlier ones
}

// Past implements [Store].
func (m *memoryStore) Past() (Past, error) { return Past{Generation: m.generation}, nil }

// Leases implements [Store].
func (m *memoryStore) Leases() ([]Lease, error) { return nil, nil }

// Register implements [Store].
func (m *memoryStore) Register(r transport.Register) (uint64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if l, ok := m.leases[r.Replica]; ok && l.Incarnation == r.Incarnation {
		return l.Token, nil
	}
	m.token++
	m.leases[r.Replica] = Lease{r, m.token}
	return m.token, nil
}

// End implements [Store].
func (m *memoryStore) End(id string, token uint64, _ bool) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.leases[id].Token == token {
		delete(m.leases, id)
	}
	return nil
}

// Open implements [Store].
func (m *memoryStore) Open(holders []string, _ int) (uint64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	lost := slices.DeleteFunc(slices.Clone(holders), func(id string) bool { return m.leases[id].Token != 0 })
	if len(lost) > 0 {
		return 0, &goneError{lost}
	}
	m.generation++
	return m.generation, nil
}

// Commit implements [Store].
func (m *memoryStore) Commit(uint64, checkpoint.Cut) Commitment { return finished{} }

// finished is a Commitment that has ended already, with an error or without.
type finished struct{ err error }

func (c finished) Wait() error { return c.err }
func (finished) Done() bool    { return true }
