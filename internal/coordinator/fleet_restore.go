package coordinator

import (
	"fmt"
	"io"
	"maps"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// keptCut is a durable cut.
type keptCut struct {
	checkpoint.Index
	whole *checkpoint.Cut // nil if it is not in memory
	files fileReader      // reads it then
}

// past returns the last state in the store, and its cut if that is not read into memory.
func (f *Fleet) past() (Past, *keptCut, error) {
	if f.files == nil {
		past, err := f.store.Past()
		return past, nil, err
	}
	past, index, err := f.files.pastFiles()
	if index == nil {
		return past, nil, err
	}
	return past, &keptCut{Index: *index, files: f.files}, err
}

// Restore implements [engine.Learner].
func (f *Fleet) Restore(cut *checkpoint.Cut) error {
	local, err := cutfiles.Of(*cut)
	if err != nil {
		return fmt.Errorf("coordinator: restore: %w", err)
	}
	kept := &keptCut{Index: local.Index, whole: cut}
	if s, spools := f.store.(*spool); spools {
		if err := s.write(local.Source()); err != nil {
			return err
		}
		kept = &keptCut{Index: local.Index, files: s}
	}
	return f.continueFrom(kept)
}

// continueFrom opens a generation from a cut.
func (f *Fleet) continueFrom(kept *keptCut) error {
	facts, err := f.load(kept, func(tensor string) bool { return tensor == cuts.RowsTensor }, cuts.FactsFile)
	if err != nil {
		return err
	}
	if n := cuts.NumGroups(facts); n != f.cfg.Layout.Groups {
		return fmt.Errorf("coordinator: restore the cut of step %d: it is of %d groups, the experiment has %d", kept.Step, n, f.cfg.Layout.Groups)
	}
	if rows := cuts.Rows(facts); rows != "" {
		f.members.require(rows)
	}
	f.last, f.taken, f.marks, f.given, f.begun, f.fault = kept, nil, nil, kept.Step, true, nil
	return f.mended(f.open())
}

// load returns a cut with at least the given files of each group, or with all if none is given. keep is that of
// [checkpoint.Index.Load].
func (f *Fleet) load(kept *keptCut, keep func(tensor string) bool, files ...string) (*checkpoint.Cut, error) {
	if kept.whole != nil {
		return kept.whole, nil
	}
	index := kept.Index
	if len(files) > 0 {
		index = cuts.Only(index, files...)
	}
	return index.Load(kept.files.readFile, f.members.parallel(), keep)
}

// lastFiles makes the files of the last cut ready to be sent, until done is called.
func (f *Fleet) lastFiles() (contents map[checkpoint.File]io.ReaderAt, done func(), err error) {
	if f.last.whole == nil {
		return f.last.files.openFiles(f.last.Index)
	}
	local, err := cutfiles.Indexed(*f.last.whole, f.last.Index)
	return local.Contents, func() {}, err
}

// restore sets the averaging and all replicas to the last cut. The replicas pull the files that they need.
func (f *Fleet) restore() error {
	contents, done, err := f.lastFiles()
	if err != nil {
		return err
	}
	defer done()
	var published cutfiles.Local // of the state of the averaging, groups need only the parameters
	if replica.Rounds(f.cfg.Averaging) {
		if err := f.restoreOuter(); err != nil {
			return err
		}
		theta := f.outer.Theta()
		published, err = cutfiles.Of(checkpoint.Cut{Files: map[string][]checkpoint.Tensor{cuts.OuterFile: {{Name: "theta", Shape: []int{len(theta)}, Data: theta}}}})
		if err != nil {
			return err
		}
		maps.Copy(contents, published.Contents)
	}
	if f.job != nil {
		var sent func()
		if published, sent, err = f.job.inputFiles(); err != nil {
			return err
		}
		defer sent()
		maps.Copy(contents, published.Contents)
	}
	defer f.members.release()
	for group := range f.cfg.Layout.Groups {
		index, err := cuts.GroupIndex(f.last.Index, group)
		if err != nil {
			return err
		}
		maps.Copy(index.Files, published.Files)
		local := func() (cutfiles.Local, error) { return cutfiles.Local{Index: index, Contents: contents}, nil }
		if err := cutfiles.Offer(f.members.giveSource, replica.BulkKey(f.generation, f.seq+1, group), len(index.Files), local); err != nil {
			return err
		}
	}
	f.at = f.last.Step
	groups, err := f.all(replica.Command{Op: replica.Restore, Bulk: true, Files: true})
	f.note(groups)
	return err
}

func (f *Fleet) restoreOuter() error {
	cut, err := f.load(f.last, nil, cuts.OuterFile)
	if err != nil {
		return err
	}
	s, err := cuts.OuterState(cut)
	if err != nil {
		return err
	}
	if f.outer == nil || f.owned.Count > 0 {
		if f.outer, err = averaging.NewOuter(f.cfg.Averaging, s.Theta); err != nil {
			return err
		}
		f.owned.Slices = collective.Slices{}
	}
	return f.outer.Restore(s)
}
