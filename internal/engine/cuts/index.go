package cuts

import (
	"maps"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// MergeIndexes is [Merge] for the indexes of the groups' cuts, without the state of the averaging.
func MergeIndexes(groups []checkpoint.Index) (checkpoint.Index, error) {
	var bare []*checkpoint.Cut
	files := map[string]checkpoint.File{}
	for g, x := range groups {
		bare = append(bare, &checkpoint.Cut{Step: x.Step, Meta: x.Meta})
		for name, file := range x.Files {
			files[fileOf(g, len(groups), name)] = file
		}
	}
	all, err := Merge(bare, nil)
	return checkpoint.Index{Step: all.Step, Meta: all.Meta, Files: files}, err
}

// GroupIndex is [GroupCut] for the index of a cut, without the state of the averaging.
func GroupIndex(x checkpoint.Index, group int) (checkpoint.Index, error) {
	all := &checkpoint.Cut{Step: x.Step, Meta: x.Meta}
	one, err := GroupCut(all, group)
	if err != nil {
		return checkpoint.Index{}, err
	}
	return checkpoint.Index{Step: x.Step, Meta: one.Meta, Files: filesOf(x.Files, group, NumGroups(all))}, nil
}

// Only returns an index with only some files of each group, such as [ChainsFile], so that the others need not be read.
func Only(x checkpoint.Index, files ...string) checkpoint.Index {
	x.Files = maps.Clone(x.Files)
	maps.DeleteFunc(x.Files, func(name string, _ checkpoint.File) bool {
		if strings.HasPrefix(name, groupPrefix) {
			_, name, _ = strings.Cut(name, "-")
		}
		return !slices.Contains(files, name)
	})
	return x
}

// filesOf returns the files of one group, under their names in its own cut.
func filesOf[F any](all map[string]F, group, groups int) map[string]F {
	out := map[string]F{}
	for name, file := range all {
		if own, ok := strings.CutPrefix(name, fileOf(group, groups, "")); ok && name != OuterFile {
			out[own] = file
		}
	}
	return out
}
