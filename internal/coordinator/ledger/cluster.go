package ledger

import (
	"fmt"
)

func (s *State) clusterInit(c ClusterInit) error {
	if (s.cluster != ClusterInit{}) && s.cluster != c {
		return fmt.Errorf("%w: the cluster is %s", ErrConflict, s.cluster.Cluster)
	}
	s.cluster = c
	return nil
}

// nodePut refuses a node that does not support the commands in use.
func (s *State) nodePut(c NodePut) error {
	if c.Feature < s.feature {
		return fmt.Errorf("%w: coordinator %s supports feature level %d, want at least %d", ErrUnsupported, c.Name, c.Feature, s.feature)
	}
	s.nodes[c.Name] = Node(c)
	return nil
}

func (s *State) featureLevel(c FeatureLevel) error {
	if c.Level <= s.feature {
		return nil
	}
	if len(s.nodes) == 0 {
		return fmt.Errorf("%w: feature level %d before any coordinator has said what it supports", ErrUnsupported, c.Level)
	}
	for _, n := range s.Nodes() {
		if n.Feature < c.Level {
			return fmt.Errorf("%w: feature level %d, coordinator %s supports %d", ErrUnsupported, c.Level, n.Name, n.Feature)
		}
	}
	s.feature = c.Level
	return nil
}

// filesLevel is the first feature level at which the text of an experiment may refer to blobs as files.
const filesLevel = 4

// dataLevel is the first feature level at which coordinators store data files and labels, and experiments wait if a quota is exceeded.
const dataLevel = 5

// termsLevel is the first feature level at which experiments have terms, owners have shares, and notices are collected.
const termsLevel = 6

// peopleLevel is the first feature level at which the sessions of people can be ended.
const peopleLevel = 7

// jobLevel is the first feature level at which a cut can get further parts, so that replicas evaluate a model after its training.
const jobLevel = 9

// retryLevel is the first feature level at which a failed experiment can be resumed.
const retryLevel = 10

// amendLevel is the first feature level at which the settings of an experiment can change.
const amendLevel = 11

// revisionLevel is the first feature level at which an experiment keeps its earlier settings and results, and a cancelled one can be resumed.
const revisionLevel = 12

// keepLevel is the first feature level at which a change keeps the last cut in every phase, and users can delete what changes have kept.
const keepLevel = 13

// Revises reports whether experiments keep their [Revision] list, and whether cancelled ones can be resumed.
func (s *State) Revises() bool { return s.feature >= revisionLevel }

// Retries reports whether ExpSet{Run} queues a failed experiment again.
func (s *State) Retries() bool { return s.feature >= retryLevel }

// Level returns the feature level that a command needs, 0 for those of the first version. A command may only be proposed when the cluster
// has reached its level: a coordinator that does not know the command would get a different state.
func Level(c Command) uint32 {
	if hasTerms(c) {
		return termsLevel
	}
	switch c := c.(type) {
	case ExpCreate:
		switch {
		case len(c.Labels) > 0 || len(dataFiles(c.Spec)) > 0:
			return dataLevel
		case len(Files(c.Spec)) > 0: // an older coordinator would delete these blobs
			return filesLevel
		}
	case ExpRespec, CutReplace, TokenCreate, TokenUse:
		return 1
	case ExpNote, HistoryPut:
		return historyLevel
	case FilePut, FileDelete:
		return dataLevel
	case Notify, NoticeDelete:
		return termsLevel
	case SignOut:
		return peopleLevel
	case CutAttach:
		return jobLevel
	case ExpAmend:
		return amendLevel
	case CutDelete:
		return keepLevel
	}
	return 0
}

// readableFrom returns the first feature level at which nodes can read the entry. The values for levels 1 and 2 must not change, since
// existing logs contain such entries.
func (e Entry) readableFrom() uint32 {
	if hasTerms(e.Command) {
		return termsLevel
	}
	switch c := e.Command.(type) {
	case SignOut:
		return peopleLevel
	case CutAttach:
		return jobLevel
	case ExpAmend:
		return amendLevel
	case CutDelete:
		return keepLevel
	case Notify, NoticeDelete:
		return termsLevel
	case FilePut, FileDelete:
		return dataLevel
	case ExpCreate:
		if len(c.Labels) > 0 {
			return dataLevel
		}
	case ExpNote, HistoryPut:
		return historyLevel
	}
	if e.By != "" {
		return historyLevel
	}
	return 0
}

// historyLevel is the first feature level at which an experiment has a history, lasting events, and the names of the tokens that requested
// them. Only the logs of tests use level 2; no cluster ever had it.
const historyLevel = 3

// Attributes reports whether entries may contain the name of the token that requested them.
func (s *State) Attributes() bool { return s.feature >= historyLevel }

// tokenPut refuses a secret that another token has, since it would be unclear which token a request uses.
func (s *State) tokenPut(c TokenPut) error {
	for _, t := range s.Tokens() {
		if t.Hash == c.Token.Hash && t.Name != c.Token.Name {
			return fmt.Errorf("%w: token %s has the same secret", ErrConflict, t.Name)
		}
	}
	s.tokens[c.Token.Name] = c.Token
	return nil
}

func (s *State) tokenCreate(c TokenCreate) error {
	if t, taken := s.tokens[c.Token.Name]; taken {
		if t.Hash != c.Token.Hash {
			return fmt.Errorf("%w: token %s", ErrExists, t.Name)
		}
		return nil
	}
	return s.tokenPut(TokenPut(c))
}

// tokenUse also succeeds if the token already has this number of uses left: then the entry is a repetition.
func (s *State) tokenUse(c TokenUse) error {
	t, there := s.tokens[c.Name]
	if !there || t.Hash != c.Hash {
		return fmt.Errorf("%w: token %s with that secret", ErrNotFound, c.Name)
	}
	left := c.Left
	if left == 0 {
		left = Spent
	}
	if t.Uses == left {
		return nil
	}
	if t.Uses != c.Left+1 {
		return fmt.Errorf("%w: token %s has other than %d uses", ErrConflict, c.Name, c.Left+1)
	}
	t.Uses = left
	s.tokens[c.Name] = t
	return nil
}
