package server

import (
	"encoding/hex"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// experiment converts an experiment for clients, without its YAML. Only the leader can add the numbers of the driver.
func (s *Server) experiment(e ledger.Experiment) api.Experiment {
	out := api.Experiment{
		Meta: api.Kind(api.KindExperiment), Name: e.Name, UID: e.ID.String(), Owner: e.Owner, Version: e.Version, Created: e.Created,
		Changed: e.Changed, Desired: e.Desired.String(), Phase: e.Phase.String(), Message: e.Message, Priority: e.Priority,
		Replicas: e.Want, MinReplicas: e.Min, LiveReplicas: uint32(len(e.Replicas)), Shards: e.Shards, Steps: e.Steps,
		Generation: e.Generation, CutEverySeconds: e.CutEvery.Seconds(), Cuts: uint32(len(e.Cuts)), Bytes: weigh(e), Dir: e.Dir,
	}
	out.Held = isHeld(&e)
	if e.Phase == ledger.Waiting {
		out.Message += preparing(e.Name, s.work.Pool())
	}
	out.Restarts = countRestarts(&e)
	out.Message = addRestarts(out.Message, &e)
	labels := map[string]string{}
	for _, l := range e.Labels {
		labels[l.Key] = l.Value
	}
	out.Labels = api.MakeLabels(labels)
	note := noteOf(e)
	out.Note, out.Tags = note.Text, api.MakeTags(note.Tags)
	if e.From != ledger.Start {
		from := uint64(e.From)
		out.From = &from
	}
	if n := len(e.Cuts); n > 0 {
		last := e.Cuts[n-1]
		out.LastCut = &api.CutMark{Step: last.Step, At: last.At}
		out.Step = last.Step
	}
	facts, isDriven := s.work.Facts(e.ID)
	if isDriven {
		out.Step, out.StepsRedone = max(out.Step, facts.Step), facts.Redone
		if n := len(facts.Losses); n > 0 {
			out.Loss = &facts.Losses[n-1]
		}
		if trend, known := facts.trend(); known {
			out.LossTrend = &trend
		}
		out.WorkedSeconds, out.Evaluation = facts.Worked.Seconds(), facts.Evaluation
	} else {
		facts = factsOf(e)
		out.StepsRedone, out.WorkedSeconds = facts.Redone, facts.Worked.Seconds()
		out.Evaluation = facts.Evaluation
	}
	if ev := out.Evaluation; ev != nil && ev.State == api.Running && e.Phase.Final() {
		out.Evaluation = &api.Evaluation{State: api.Failed, Error: "the experiment is " + e.Phase.String()}
	}
	out.Summary = summarise(out, e.Spec, facts)
	out.TimeLimitSeconds, out.KeepSeconds = e.Terms.Limit.Seconds(), e.Terms.Keep.Seconds()
	if at, expires := s.expiry(&e); expires {
		out.Expires = &at
	}
	return out
}

// preparing returns what replicas do before they can start with an experiment, for the end of its message.
func preparing(experiment string, pool []api.PoolReplica) (text string) {
	n := 0
	for _, r := range pool {
		if r.Experiment != experiment || r.Preparing == "" {
			continue
		}
		if n++; n <= maxCauses {
			text += fmt.Sprintf("; %s: %s", r.ID, r.Preparing)
		}
	}
	if n > maxCauses {
		text += fmt.Sprintf("; and %d more", n-maxCauses)
	}
	return text
}

// labelsOf converts the labels of an experiment, in order.
func labelsOf(labels api.Labels) ([]ledger.Label, error) {
	in := labels.Map()
	if len(in) > ledger.MaxLabels {
		return nil, api.Errorf(api.Invalid, "labels: %d, want at most %d", len(in), ledger.MaxLabels)
	}
	var out []ledger.Label
	for _, key := range slices.Sorted(maps.Keys(in)) {
		out = append(out, ledger.Label{Key: key, Value: in[key]})
	}
	return out, nil
}

// weigh returns the size of all blobs that the cuts of an experiment name, each counted once.
func weigh(e ledger.Experiment) (bytes uint64) {
	seen := map[ledger.Digest]bool{}
	all := slices.Clone(allCuts(e))
	for _, r := range e.Revisions {
		if cut := r.Kept(); cut != nil {
			all = append(all, *cut)
		}
	}
	for _, cut := range all {
		for _, p := range cut.Parts {
			if !seen[p.Digest] {
				bytes += p.Bytes
			}
			seen[p.Digest] = true
		}
	}
	return bytes
}

func allCuts(e ledger.Experiment) []ledger.Cut {
	if e.Refused != nil {
		return append(e.Cuts[:len(e.Cuts):len(e.Cuts)], *e.Refused)
	}
	return e.Cuts
}

func cutOf(c ledger.Cut) api.Cut {
	out := api.Cut{
		Meta: api.Kind("Cut"), Step: c.Step, Generation: c.Generation, Index: c.Index, At: c.At, Manifest: c.Manifest.String(),
		Parts: []api.Part{}, Conservation: api.Conservation(c.Conservation), Bytes: weigh(ledger.Experiment{Cuts: []ledger.Cut{c}}),
	}
	for _, p := range c.Parts {
		out.Parts = append(out.Parts, api.Part{Name: p.Name, Digest: p.Digest.String(), Bytes: p.Bytes})
	}
	return out
}

func partsOf(parts []api.Part) ([]ledger.Part, error) {
	out := make([]ledger.Part, len(parts))
	for i, p := range parts {
		digest, err := blobs.ParseDigest(p.Digest)
		if err != nil {
			return nil, api.Errorf(api.Invalid, "parts[%d].digest: %v", i, err)
		}
		out[i] = ledger.Part{Name: p.Name, Digest: digest, Bytes: p.Bytes}
	}
	return out, nil
}

func eventOf(experiment string, e ledger.Event) api.Event {
	return api.Event{Meta: api.Kind(api.KindEvent), Experiment: experiment, Index: e.Index, At: e.At, Reason: e.Kind, Text: e.Text}
}

func tokenOf(t ledger.Token) api.Token {
	out := api.Token{Meta: api.Kind("Token"), Name: t.Name, Scope: t.Scope.String(), Owner: t.Owner, Experiments: t.Experiments, Uses: t.Uses}
	if t.Uses == ledger.Spent {
		out.Uses, out.Spent = 0, true
	}
	if !t.Expires.IsZero() {
		out.Expires = &t.Expires
	}
	return out
}

// parse converts a word from a request to its value.
func parse[T interface {
	~uint8
	String() string
}](what, word string, values ...T) (T, error) {
	known := ""
	for _, v := range values {
		if v.String() == word {
			return v, nil
		}
		known += ", " + v.String()
	}
	return 0, api.Errorf(api.Invalid, "%s: %q, want one of %s", what, word, known[2:])
}

func parseID(text string) (id ledger.ID, err error) {
	data, err := hex.DecodeString(text)
	if err != nil || len(data) != len(id) || ledger.ID(data) == (ledger.ID{}) {
		return id, api.Errorf(api.Invalid, "uid: %q, want %d hex digits that are not all zero", text, 2*len(id))
	}
	return ledger.ID(data), nil
}

// seconds converts a number of seconds from a request to a duration in whole milliseconds.
func seconds(what string, s float64, maxDuration time.Duration) (time.Duration, error) {
	if !(s >= 0 && s <= maxDuration.Seconds()) {
		return 0, api.Errorf(api.Invalid, "%s: %g, want a number from 0 to %g", what, s, maxDuration.Seconds())
	}
	return time.Duration(math.Round(s*1000)) * time.Millisecond, nil
}

// named checks a name from a request, which becomes part of paths.
func named(what, name string) error {
	if !ledger.IsName(name) || name[0] == '.' {
		return api.Errorf(api.Invalid, "%s: %q, want letters, digits, dots, dashes and underscores, and no dot at the start", what, name)
	}
	return nil
}
