package ledger

import (
	"bytes"
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"iter"
	"maps"
	"slices"
	"time"
)

// keptDeleted is the number of deleted experiments that the state remembers, to recognise late repetitions of their creation or deletion.
const keptDeleted = 1024

// State is the result of a log of entries. It is the same on every node that has applied the same entries: nothing in it depends on a
// clock, on random numbers, or on the order of a map. It is not safe for concurrent use. The results of its methods share no memory with
// it, unless their documentation says so.
type State struct {
	index   uint64
	cluster ClusterInit // zero before the cluster has an identity
	feature uint32
	nodes   map[string]Node
	tokens  map[string]Token
	quotas  map[string]Quota
	files   map[Digest]*File // the File values are never changed
	people  map[string]SignOut

	notifies bool     // notices are collected
	notices  []Notice // undelivered notices, oldest first

	experiments []*experiment // oldest first
	byID        map[ID]*experiment
	byName      map[string]*experiment
	deleted     []ID // the last keptDeleted deleted experiments, oldest first
}

// experiment is an Experiment with values derived from it.
type experiment struct {
	Experiment
	bytes uint64   // size of the blobs of its cuts, each counted once
	data  []Digest // data files that it refers to
}

// New returns the state before the first entry.
func New() *State {
	return &State{
		nodes:  map[string]Node{},
		tokens: map[string]Token{},
		quotas: map[string]Quota{},
		files:  map[Digest]*File{},
		people: map[string]SignOut{},
		byID:   map[ID]*experiment{},
		byName: map[string]*experiment{},
	}
}

// Index returns the index of the last applied entry, 0 before the first.
func (s *State) Index() uint64 { return s.index }

// Cluster returns the identity and the secret of the cluster; ok is false before there are any.
func (s *State) Cluster() (id ID, secret [32]byte, ok bool) {
	return s.cluster.Cluster, s.cluster.Secret, s.cluster != ClusterInit{}
}

// Feature returns the level of the commands that may be used.
func (s *State) Feature() uint32 { return s.feature }

// Experiment returns the experiment with a name.
func (s *State) Experiment(name string) (Experiment, bool) { return s.byName[name].view() }

// ByID returns the experiment with an ID.
func (s *State) ByID(id ID) (Experiment, bool) { return s.byID[id].view() }

// Experiments returns all experiments in the order of their creation.
func (s *State) Experiments() []Experiment {
	out := make([]Experiment, len(s.experiments))
	for i, e := range s.experiments {
		out[i], _ = e.view()
	}
	return out
}

// All yields the experiments in the order of their creation, without the cost of copies. They are the state's own: they must not be changed,
// or kept beyond the next entry.
func (s *State) All() iter.Seq[*Experiment] {
	return func(yield func(*Experiment) bool) {
		for _, e := range s.experiments {
			if !yield(&e.Experiment) {
				return
			}
		}
	}
}

// Nodes returns the coordinators, sorted by name.
func (s *State) Nodes() []Node { return sorted(s.nodes) }

// Tokens returns the tokens of the HTTP interface, sorted by name.
func (s *State) Tokens() []Token { return sorted(s.tokens) }

// Token returns the token with a name.
func (s *State) Token(name string) (Token, bool) {
	t, ok := s.tokens[name]
	return t, ok
}

// Quotas returns all quotas, sorted by owner.
func (s *State) Quotas() []Quota { return sorted(s.quotas) }

// Quota returns the quota of an owner. If there is none, the result has no limits.
func (s *State) Quota(owner string) Quota {
	q := s.quotas[owner]
	q.Owner = owner
	return q
}

// References returns the blobs that the state refers to, with their sizes in bytes: the parts of data files, the parts of all cuts,
// including refused ones and those of revisions, and the histories. It also contains the manifests and the files of experiments, with the size 0, because no
// command contains their sizes.
func (s *State) References() map[Digest]uint64 {
	refs := map[Digest]uint64{}
	for _, e := range s.experiments {
		e.references(refs)
	}
	for _, f := range s.files {
		f.references(refs)
	}
	return refs
}

func (f *File) references(refs map[Digest]uint64) {
	for i, d := range f.Parts {
		refs[d] = max(refs[d], f.size(i))
	}
}

func (e *Experiment) references(refs map[Digest]uint64) {
	for _, d := range Files(e.Spec) {
		refs[d] = max(refs[d], 0)
	}
	e.cutReferences(refs)
	for _, s := range e.History {
		refs[s.Digest] = max(refs[s.Digest], s.Bytes)
	}
}

func (e *Experiment) cutReferences(refs map[Digest]uint64) {
	add := func(c *Cut) {
		refs[c.Manifest] = max(refs[c.Manifest], 0)
		for _, p := range c.Parts {
			refs[p.Digest] = max(refs[p.Digest], p.Bytes)
		}
	}
	for i := range e.Cuts {
		add(&e.Cuts[i])
	}
	if e.Refused != nil {
		add(e.Refused)
	}
	for _, r := range e.Revisions {
		if cut := r.Kept(); cut != nil {
			add(cut)
		}
	}
}

// weigh returns the total size of the blobs of the experiment's cuts.
func (e *Experiment) weigh() (bytes uint64) {
	refs := map[Digest]uint64{}
	e.cutReferences(refs)
	for _, n := range refs {
		bytes += n // cannot overflow: 2¹¹ cuts of 2¹² parts of 2⁴⁰ bytes are 2⁶³
	}
	return bytes
}

func (e *experiment) view() (Experiment, bool) {
	if e == nil {
		return Experiment{}, false
	}
	v := e.Experiment
	v.Spec = bytes.Clone(v.Spec)
	v.Labels = slices.Clone(v.Labels)
	v.Holders = slices.Clone(v.Holders)
	v.Replicas = slices.Clone(v.Replicas)
	v.Cuts = slices.Clone(v.Cuts)
	for i := range v.Cuts {
		v.Cuts[i].Parts = slices.Clone(v.Cuts[i].Parts)
	}
	if v.Refused != nil {
		refused := *v.Refused
		refused.Parts = slices.Clone(refused.Parts)
		v.Refused = &refused
	}
	return v, true
}

func sorted[K cmp.Ordered, V any](m map[K]V) []V {
	out := make([]V, 0, len(m))
	for _, k := range slices.Sorted(maps.Keys(m)) {
		out = append(out, m[k])
	}
	return out
}

// ExperimentSecret returns the secret with which the replicas of an experiment authenticate on the message bus: an HMAC-SHA256 with the
// cluster's secret, in hex.
func ExperimentSecret(cluster [32]byte, id ID) string {
	mac := hmac.New(sha256.New, cluster[:])
	mac.Write([]byte("kelvin experiment\x00"))
	mac.Write(id[:])
	return hex.EncodeToString(mac.Sum(nil))
}

// Apply applies the encoded entry at an index of the log. Indices must increase: a lower one than the last is ErrStale, 0 is ErrInvalid. If
// [Decode] fails, its error is the outcome. An entry with an error only changes Index, except for a cut that violates the conservation
// laws.
//
// If an entry is applied again, at the same index or at a later one, while its effect still exists, it has the same error and changes
// nothing; Outcome.Value is then the current version. If its effect no longer exists:
//
//   - Register gives a new lease if the one that it gave has ended;
//   - ExpSet and ExpAmend with Version 0, ExpPhase, CutAttach, NodePut, TokenPut and QuotaPut replace what others have set since; NodePut,
//     TokenPut and TokenCreate bring back what was deleted;
//   - TokenUse is ErrConflict after another use, ErrNotFound without the token;
//   - GenerationOpen, and CutCommit of a cut that is no longer kept, are ErrStale or ErrConflict;
//   - ExpRespec is ErrConflict after a later cut; so is CutReplace, unless its Version is 0 and the experiment is paused again;
//   - CutDelete with Version 0 deletes what a later change has kept of that step;
//   - ExpCreate of an experiment that ExpRespec or ExpAmend has changed since is ErrExists;
//   - ExpCreate and ExpDelete of a deleted experiment are recognised for the last 1024 of those.
//
// An entry that gave an error may succeed when it is applied again later.
func (s *State) Apply(index uint64, data []byte) Outcome {
	if index == 0 {
		return Outcome{Err: fmt.Errorf("%w: entry at index 0, want 1 or more", ErrInvalid)}
	}
	if index < s.index {
		return Outcome{Err: fmt.Errorf("%w: entry at index %d, want one from %d on", ErrStale, index, s.index)}
	}
	s.index = index
	e, err := decode(data)
	if err != nil {
		return Outcome{Err: err}
	}
	if need := e.readableFrom(); need > s.feature { // the same outcome as on nodes with that level
		return Outcome{Err: fmt.Errorf("%w: %T at feature level %d, want %d", ErrUnsupported, e.Command, s.feature, need)}
	}
	value, err := s.apply(e)
	if err != nil {
		value = 0
	}
	return Outcome{Value: value, Err: err}
}

func (s *State) apply(entry Entry) (uint64, error) {
	switch c := entry.Command.(type) {
	case Noop:
		return 0, nil
	case ClusterInit:
		return 0, s.clusterInit(c)
	case NodePut:
		return 0, s.nodePut(c)
	case NodeDelete:
		delete(s.nodes, c.Name)
		return 0, nil
	case FeatureLevel:
		return 0, s.featureLevel(c)
	case TokenPut:
		return 0, s.tokenPut(c)
	case TokenRevoke:
		delete(s.tokens, c.Name)
		return 0, nil
	case QuotaPut:
		return 0, s.quotaPut(c)
	case TokenCreate:
		return 0, s.tokenCreate(c)
	case TokenUse:
		return 0, s.tokenUse(c)
	case FilePut:
		return 0, s.filePut(entry.At, c)
	case FileDelete:
		return 0, s.fileDelete(c)
	case Notify:
		return 0, s.notify(c)
	case NoticeDelete:
		return 0, s.noticeDelete(c)
	case SignOut:
		s.signOut(c)
		return 0, nil
	case ExpCreate:
		return s.create(entry, c)
	case ExpDelete:
		return 0, s.delete(entry, c)
	}
	e := s.byID[entry.Exp]
	if e == nil {
		return 0, fmt.Errorf("%w: experiment %s", ErrNotFound, entry.Exp)
	}
	ch := change{e, s, entry.At, entry.By}
	var err error
	switch c := entry.Command.(type) {
	case ExpSet:
		err = ch.set(c)
	case ExpPhase:
		err = ch.phase(c)
	case Register:
		return ch.register(c)
	case LeaseEnd:
		err = ch.leaseEnd(c)
	case GenerationOpen:
		err = ch.generationOpen(c)
	case CutCommit:
		err = ch.cutCommit(c)
	case ExpRespec:
		err = ch.respec(c)
	case ExpAmend:
		err = ch.amend(c)
	case CutReplace:
		err = ch.cutReplace(c)
	case CutAttach:
		err = ch.cutAttach(c)
	case CutDelete:
		err = ch.cutDelete(c)
	case ExpNote:
		ch.note(c)
	case HistoryPut:
		err = ch.historyPut(c)
	default:
		err = fmt.Errorf("%w: command %T", ErrUnsupported, c)
	}
	return e.Version, err
}

// change is an entry that is being applied to an experiment.
type change struct {
	*experiment
	state *State
	at    time.Time
	by    string
}
