package runs

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs/inputs"
	"github.com/kelvin-ebm/kelvin/internal/runs/unused"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// facts returns what the run's cuts say about its data, from the newest readable cut; nil for runs of earlier versions and without a cut.
func (f folder) facts() (*model.Facts, error) {
	store := f.cuts()
	steps, err := store.Steps()
	if err != nil {
		return nil, err
	}
	for _, step := range slices.Backward(steps) {
		tensors, err := cuts.LoadFacts(store, step)
		if err == nil {
			return model.DecodeFacts(tensors)
		}
	}
	return nil, nil // callers that need a cut report the error
}

// parts builds the run's model with what its cuts say about the data. notes are for the user.
func (f folder) parts(cfg *experiment.Config, own model.Own, facts *model.Facts, rows bool) (p *model.Model, notes []string, err error) {
	if facts != nil {
		if p, err = model.BuildFrom(cfg, own, facts, rows); err != nil {
			return nil, nil, err
		}
		if note := p.RowsNote(); note != "" {
			notes = append(notes, note)
		}
		return p, notes, nil
	}
	return f.buildWithoutFacts(cfg, own)
}

// sameRows returns an error unless the rows are those that the run has been trained on.
func (r *run) sameRows() error {
	p := r.parts
	switch {
	case p.Missing != nil:
		return fmt.Errorf("resume: %w; a run can only continue with its own rows: put them back there, or use --set data.path=… if they are elsewhere now", p.Missing)
	case p.Changed != "":
		return fmt.Errorf("resume: the data are not those of the run: %s has %s now, and the run was trained on %s; restore the file, or use another --out for a new run (--keep-data lets a run keep its rows)",
			p.Config.DataPath(), p.Changed, p.TrainedOn())
	}
	return nil
}

// writeExperiment writes the run's experiment, and copies its data if the run keeps them.
func (r *run) writeExperiment() error {
	cfg := r.parts.Config
	if r.opts.KeepData && !r.folder.keepsData(cfg) {
		cfg = cfg.Clone()
		if err := r.keepUsedData(cfg); err != nil {
			return fmt.Errorf("keep data: %w", err)
		}
	}
	return r.folder.writeExperiment(cfg)
}

// keepUsedData copies the data of the run without the values of unused columns. A table that cannot be copied so is kept whole if its user
// has asked for the copy, and else not at all: Python asks for it by default.
func (r *run) keepUsedData(cfg *experiment.Config) error {
	copies, err := unused.Withhold(cfg)
	if err != nil {
		why := fmt.Sprintf("the values of unused columns cannot be left out of a copy (%v)", err)
		if r.caller.Language == advice.Python {
			r.note(runlog.Note{Code: "data", Text: "data: the run needs its files where they are, since " + why})
			return nil
		}
		r.note(runlog.Note{Code: "data", Text: "data: the run keeps whole files, since " + why + ": save the table as CSV, or do not pass the run on", Warning: true})
	}
	if err := r.folder.keepData(cfg, func(string) bool { return true }, copies.Files); err != nil || copies.Files == nil {
		return err
	}
	return inputs.RecordOriginals(r.folder.dir, slices.Sorted(maps.Keys(copies.Files)))
}

// dataFolder of a run has the rows that it keeps.
const dataFolder = "data"

// keepsData reports whether the run's folder has copies of its data files.
func (f folder) keepsData(cfg *experiment.Config) bool {
	files := cfg.DataFiles()
	return len(files) > 0 && !slices.ContainsFunc(files, func(file experiment.DataFile) bool { return !within(f.path(dataFolder), file.At) })
}

// within reports whether a path lies in a folder.
func within(dir, path string) bool {
	if paths := rowset.Listed(path); paths != nil {
		return !slices.ContainsFunc(paths, func(path string) bool { return !within(dir, path) })
	}
	dir, err := filepath.Abs(dir)
	if err == nil {
		path, err = filepath.Abs(path)
	}
	if err != nil {
		return false
	}
	rel, err := filepath.Rel(dir, path)
	return err == nil && rel != ".." && !strings.HasPrefix(rel, ".."+string(filepath.Separator))
}

// readKept makes an experiment read the copies in the run's folder, unless a flag names other files.
func (f folder) readKept(cfg, began *experiment.Config) {
	if !f.keepsData(began) || cfg.Flagged("data.path") || cfg.Data.Dataset != began.Data.Dataset {
		return
	}
	files, kept := cfg.Data.Files(), began.DataFiles()
	if len(files) != len(kept) {
		return
	}
	if rowset.Listed(kept[0].At) != nil { // copies are never a list
		return
	}
	from, err := filepath.Abs(cfg.Dir)
	to, also := filepath.Abs(kept[0].At)
	if err != nil || also != nil {
		return
	}
	path, err := filepath.Rel(from, to)
	if err != nil { // on another drive of Windows
		path = to
	}
	for i, file := range began.Data.Files() { // the others are relative to the folder of the first
		*files[i].Value = *file.Value
	}
	*files[0].Value = filepath.ToSlash(path)
}

// keepData copies the data files that wanted accepts into the run's folder, and makes the experiment read the copies. contents
// has other bytes for some files, by their paths.
func (f folder) keepData(cfg *experiment.Config, wanted func(path string) bool, contents map[string][]byte) error {
	taken, home := map[string]bool{}, cfg.Dir
	values := cfg.Data.Files()
	for i, file := range cfg.DataFiles() { // copy all files or none
		if !wanted(file.At) {
			continue
		}
		name := filepath.Base(file.At)
		if rowset.Scattered(file.At) {
			name = rowset.Name(file.At)
		}
		if taken[name] {
			name = fmt.Sprintf("%d-%s", i, name)
		}
		taken[name] = true
		if err := copyData(file.At, f.path(dataFolder, name), contents); err != nil {
			return fmt.Errorf("%s: %w", file.Key, err)
		}
		if *values[i].Value = name; i == 0 { // the others are relative to its folder
			*values[i].Value, home = dataFolder+"/"+name, f.dir
		}
	}
	cfg.Dir = home
	return nil
}

// copyData copies a file or a whole folder, and follows links. The files of a pattern or a list become a folder. A copy is no more
// open to others than its original.
func copyData(from, to string, contents map[string][]byte) (err error) {
	if rowset.Scattered(from) {
		files, err := rowset.FindFiles(from, datasets.IsJunk)
		for i := 0; err == nil && i < len(files); i++ {
			err = copyData(files[i], filepath.Join(to, rowset.Numbered(i, files[i])), contents)
		}
		return err
	}
	info, err := os.Stat(from)
	if err != nil {
		return err
	}
	if info.IsDir() {
		entries, err := os.ReadDir(from)
		if err != nil {
			return err
		}
		if err := errors.Join(os.MkdirAll(filepath.Dir(to), 0o777), os.MkdirAll(to, info.Mode().Perm()|0o700)); err != nil {
			return err
		}
		for _, e := range entries {
			if err := copyData(filepath.Join(from, e.Name()), filepath.Join(to, e.Name()), contents); err != nil {
				return err
			}
		}
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(to), 0o777); err != nil {
		return err
	}
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	if err := os.Remove(to); err != nil && !errors.Is(err, fs.ErrNotExist) { // it would keep its mode
		return err
	}
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, info.Mode().Perm()&0o666)
	if err != nil {
		return err
	}
	var source io.Reader = in
	if content, isOther := contents[from]; isOther {
		source = bytes.NewReader(content)
	}
	if err = files.KeepGroup(out, info); err == nil {
		_, err = io.Copy(out, source)
	}
	return errors.Join(err, out.Close())
}
