package cuts

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

const (
	// OuterFile is the file of a cut that holds the state of the averaging.
	OuterFile = "outer"
	// AveragingFile is the file of a group's cut for averaging. It has the parameters that were last published, "theta", and the part of
	// the group's changes that was not sent yet, "residual".
	AveragingFile = "averaging"
	// ChainsFile is the file of a group's cut with its states, walkers and ladder.
	ChainsFile = "chains"

	groupPrefix = "group" // of the files of a cut of several groups
)

// groupsMeta is the meta data of a cut of several groups.
type groupsMeta struct {
	Groups []json.RawMessage `json:"groups"`
}

// Merge combines the cuts of all groups and the state of the averaging, which is nil if there is none. The cut of a single group is not
// changed: it is the same as that of a training in one process.
func Merge(groups []*checkpoint.Cut, outer *averaging.State) (checkpoint.Cut, error) {
	out := checkpoint.Cut{Step: groups[0].Step, Meta: groups[0].Meta, Files: map[string][]checkpoint.Tensor{}}
	var meta groupsMeta
	for g, cut := range groups {
		if cut.Step != out.Step {
			return out, fmt.Errorf("cut: group %d is at step %d, group 0 at step %d", g, cut.Step, out.Step)
		}
		meta.Groups = append(meta.Groups, cut.Meta)
		for name, file := range cut.Files {
			out.Files[fileOf(g, len(groups), name)] = file
		}
	}
	if len(groups) > 1 {
		var err error
		if out.Meta, err = json.Marshal(meta); err != nil {
			return out, err
		}
	}
	if outer != nil {
		out.Files[OuterFile] = []checkpoint.Tensor{vector("round", []uint64{outer.Round})}
		for name, v := range map[string][]float32{"theta": outer.Theta, "momentum": outer.Momentum, "residual": outer.Residual} {
			if v != nil {
				out.Files[OuterFile] = append(out.Files[OuterFile], vector(name, v))
			}
		}
		out.Files[OuterFile] = append(out.Files[OuterFile], vector("norms", outer.Norms))
	}
	return out, nil
}

func fileOf(group, groups int, name string) string {
	if groups == 1 {
		return name
	}
	return fmt.Sprintf("%s%d-%s", groupPrefix, group, name)
}

// NumGroups is the number of groups in a cut.
func NumGroups(cut *checkpoint.Cut) int {
	var meta groupsMeta
	if err := json.Unmarshal(cut.Meta, &meta); err != nil || len(meta.Groups) == 0 {
		return 1
	}
	return len(meta.Groups)
}

// GroupCut returns the part of one group in a cut, from which a trainer of that group can continue.
func GroupCut(cut *checkpoint.Cut, group int) (*checkpoint.Cut, error) {
	groups := NumGroups(cut)
	if group < 0 || group >= groups {
		return nil, fmt.Errorf("cut of step %d: no group %d, want one below %d", cut.Step, group, groups)
	}
	out := &checkpoint.Cut{Step: cut.Step, Meta: cut.Meta, Files: filesOf(cut.Files, group, groups)}
	if groups > 1 {
		var meta groupsMeta
		if err := json.Unmarshal(cut.Meta, &meta); err != nil {
			return nil, err
		}
		out.Meta = meta.Groups[group]
	}
	// The parts of the averaging's state that the group needs.
	if theta, err := checkpoint.Values[float32](cut.Files[OuterFile], "theta", -1); err == nil {
		out.Files[AveragingFile] = append([]checkpoint.Tensor{vector("theta", theta)}, out.Files[AveragingFile]...)
	}
	return out, nil
}

// WithChains returns a copy of a cut with other chains and meta data. groups has a cut for each group, in the form of [GroupCut]. The copy
// shares everything else with the cut, which does not change.
func WithChains(cut *checkpoint.Cut, groups []*checkpoint.Cut) (*checkpoint.Cut, error) {
	if n := NumGroups(cut); len(groups) != n {
		return nil, fmt.Errorf("cut of step %d: chains of %d groups, want %d", cut.Step, len(groups), n)
	}
	out := &checkpoint.Cut{Step: cut.Step, Meta: groups[0].Meta, Files: maps.Clone(cut.Files)}
	var meta groupsMeta
	for g, group := range groups {
		meta.Groups = append(meta.Groups, group.Meta)
		out.Files[fileOf(g, len(groups), "chains")] = group.Files["chains"]
	}
	var err error
	if len(groups) > 1 {
		out.Meta, err = json.Marshal(meta)
	}
	return out, err
}

// OuterState returns the state of the averaging in a cut.
func OuterState(cut *checkpoint.Cut) (averaging.State, error) {
	var s averaging.State
	tensors := cut.Files[OuterFile]
	round, err := checkpoint.Values[uint64](tensors, "round", 1)
	if err != nil {
		return s, fmt.Errorf("cut of step %d: %w", cut.Step, err)
	}
	s.Round = round[0]
	for _, t := range tensors {
		switch v := t.Data.(type) {
		case []float32:
			switch t.Name {
			case "theta":
				s.Theta = v
			case "momentum":
				s.Momentum = v
			case "residual":
				s.Residual = v
			}
		case []float64:
			s.Norms = v
		}
	}
	if s.Theta == nil {
		return s, errors.New("cut: no parameters of the averaging in it")
	}
	return s, nil
}

// ReadGroups reads the chains of every group and checks the conservation laws. The error is [ErrNoChains] for a training that does not keep
// chains between steps.
func ReadGroups(cut *checkpoint.Cut) ([]*ChainRecord, error) {
	var out []*ChainRecord
	for g := range NumGroups(cut) {
		group, err := GroupCut(cut, g)
		if err != nil {
			return nil, err
		}
		books, err := ReadChains(group)
		if err != nil {
			return nil, err
		}
		out = append(out, books)
	}
	return out, nil
}

// SameTraining returns an error if the training of one cut cannot continue from the other. The seed, and the names, types and shapes of the
// arrays must be the same.
func SameTraining(cut, other *checkpoint.Cut) error {
	if a, b := NumGroups(cut), NumGroups(other); a != b {
		return fmt.Errorf("it has %d groups, want %d", a, b)
	}
	for g := range NumGroups(cut) {
		a, err := GroupCut(cut, g)
		if err != nil {
			return err
		}
		b, err := GroupCut(other, g)
		if err != nil {
			return err
		}
		if err := sameGroup(a, b); err != nil {
			return err
		}
	}
	return nil
}

func sameGroup(a, b *checkpoint.Cut) error {
	var seeds [2]struct{ Seed uint64 }
	for i, meta := range [][]byte{a.Meta, b.Meta} {
		if err := json.Unmarshal(meta, &seeds[i]); err != nil {
			return err
		}
	}
	if seeds[0] != seeds[1] {
		return fmt.Errorf("it is of seed %d, want %d", seeds[0].Seed, seeds[1].Seed)
	}
	for _, file := range []string{"params", "ema", "optimizer", "chains"} {
		shapes := func(cut *checkpoint.Cut) map[string]string {
			out := map[string]string{}
			for _, t := range cut.Files[file] {
				if t.Name != "energies" { // may be left out
					out[t.Name] = fmt.Sprint(t.DType(), t.Shape)
				}
			}
			return out
		}
		got, want := shapes(a), shapes(b)
		for _, name := range slices.Sorted(maps.Keys(want)) {
			if got[name] != want[name] {
				return fmt.Errorf("%s: %q is %s, want %s", file, name, cmp.Or(got[name], "missing"), want[name])
			}
			delete(got, name)
		}
		for name := range got {
			return fmt.Errorf("%s: %q: the training has none", file, name)
		}
	}
	return nil
}
