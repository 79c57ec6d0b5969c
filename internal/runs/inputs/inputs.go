// Package inputs knows the files on which a command or a run depends, and refuses to write over them.
//
//	var read inputs.Set
//	read.AddRun("runs/people")
//	read.AddData("gaps.csv")
//	err := read.CheckOutput("people.csv")
//
// Files are compared by [os.SameFile], so links and other spellings of a path count. An input that does not exist or cannot be opened is
// left to the code that needs it.
package inputs

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// ofRun has patterns for the entries of a run's folder that no command could make again. Samples, figures and reports are not among them.
var ofRun = []string{model.ExperimentFile, model.CutsFolder, runlog.RunInfoFile, runlog.MetricsFile, "evaluation.json", runlog.ModelFile, runlog.ParamsFile,
	experiment.SeenRowsFile, "network.json", "frame.json", "notes.json", "best", "trajectory", "frames", "results", keptData, "*-" + strings.Repeat("[0-9a-f]", 16) + ".*"}

// keptData is the folder of a run that has copies of its data.
const keptData = "data"

// Set has files and folders that are read. The zero value is empty.
type Set struct {
	inputs []input
	runs   []run
}

type run struct {
	dir string
	cfg *experiment.Config // nil if it cannot be read
}

type input struct {
	path string
	info fs.FileInfo
	of   string // who reads it, for messages
}

const ofCommand = "this command"

func (s *Set) add(path, of string) {
	paths := []string{path}
	if rowset.Scattered(path) {
		paths, _ = rowset.FindFiles(path, datasets.IsJunk)
	}
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil && (info.IsDir() || info.Mode().IsRegular()) {
			s.inputs = append(s.inputs, input{path, info, of})
		}
	}
}

// AddData adds a file, a folder with all that it has, or the files of a pattern or a list.
func (s *Set) AddData(path string) { s.add(path, ofCommand) }

// AddExperiment adds the files of an experiment's data, network and first weights.
func (s *Set) AddExperiment(cfg *experiment.Config) { s.addExperiment(cfg, "the experiment") }

func (s *Set) addExperiment(cfg *experiment.Config, of string) {
	for _, file := range cfg.DataFiles() {
		s.add(file.At, of)
	}
	names := []string{cfg.Train.Params, cfg.Train.Metadata, cfg.Buffer.File, cfg.Loss.Source}
	for _, name := range cfg.Model.Files() {
		names = append(names, *name)
	}
	for _, name := range names {
		if name != "" {
			s.add(datasets.Locate(name, cfg.Dir), of)
		}
	}
}

// AddRun adds the settings, weights, checkpoints, network and data of a run, and the files of which it keeps copies.
func (s *Set) AddRun(dir string) {
	of := "the run " + dir
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if slices.ContainsFunc(ofRun, func(pattern string) bool { is, _ := filepath.Match(pattern, e.Name()); return is }) {
			s.add(filepath.Join(dir, e.Name()), of)
		}
	}
	added := run{dir: dir}
	if cfg, err := recipes.Load(filepath.Join(dir, model.ExperimentFile), nil); err == nil {
		added.cfg = cfg
		s.addExperiment(cfg, of)
	}
	s.runs = append(s.runs, added)
}

// CheckOutput returns an error if path, a file or a folder to write to, is one of the set or lies in one of its folders.
func (s *Set) CheckOutput(path string) error {
	if info, err := os.Stat(path); err == nil {
		if in := s.find(info); in != nil {
			return fmt.Errorf("%s is an input of %s, and would be written over: want another name", path, in.of)
		}
		if err := s.checkOriginal(path, info); err != nil {
			return err
		}
	}
	for _, start := range []string{path, filepath.Dir(path)} { // a link may lead elsewhere
		if in := s.findAbove(start); in != nil {
			return fmt.Errorf("%s lies in %s, an input of %s: want a name outside of it", path, in.path, in.of)
		}
	}
	return nil
}

// checkOriginal returns an error if one of the runs keeps a copy of a file. It hashes the file at most once.
func (s *Set) checkOriginal(path string, info fs.FileInfo) error {
	if !info.Mode().IsRegular() {
		return nil
	}
	hash := sync.OnceValues(func() (string, error) { return hashFile(path) })
	for _, r := range s.runs {
		isKept, err := isKeptData(r.dir, path, info.Size(), hash)
		if err != nil {
			return fmt.Errorf("%s may be an input of the run %s, and would be written over (%w): want another name", path, r.dir, err)
		}
		if isKept || isKeptNetwork(r.cfg, path) {
			return fmt.Errorf("%s is an input of the run %s, and would be written over: want another name", path, r.dir)
		}
	}
	return nil
}

func (s *Set) find(info fs.FileInfo) *input {
	if at := slices.IndexFunc(s.inputs, func(in input) bool { return os.SameFile(in.info, info) }); at >= 0 {
		return &s.inputs[at]
	}
	return nil
}

// findAbove returns the input that a path lies in; nil for none. It looks no higher than the folder of a run, which may lie among its data.
func (s *Set) findAbove(path string) *input {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	for dir, err := filepath.Abs(path); err == nil && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		info, err := os.Stat(dir)
		if err != nil {
			continue
		}
		if in := s.find(info); in != nil {
			return in
		}
		if _, err := os.Stat(filepath.Join(dir, runlog.RunInfoFile)); err == nil {
			break
		}
	}
	return nil
}

// originalsFile, among the data of a run, has a line with the size and the SHA-256 of each file whose copy has other bytes.
const originalsFile = ".originals"

// RecordOriginals lets a run know files of which it keeps changed copies.
func RecordOriginals(dir string, paths []string) error {
	var lines []byte
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil {
			return err
		}
		hash, err := hashFile(path)
		if err != nil {
			return err
		}
		lines = fmt.Appendf(lines, "%d %s\n", info.Size(), hash)
	}
	return files.WriteAtomic(filepath.Join(dir, keptData, originalsFile), lines, 0o666)
}

// isKeptData reports whether a run has a copy of a file: one that it has recorded, or one with the same name and bytes. hash returns the
// file's [hashFile], and is only called if a size agrees. It is an error if a file that may be equal cannot be read.
func isKeptData(dir, path string, size int64, hash func() (string, error)) (found bool, err error) {
	if info, err := os.Stat(filepath.Join(dir, keptData)); err != nil || !info.IsDir() {
		return false, nil
	}
	originals, err := files.ReadText(filepath.Join(dir, keptData, originalsFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	for line := range strings.Lines(string(originals)) {
		if recorded, hasSize := strings.CutPrefix(line, fmt.Sprintf("%d ", size)); hasSize {
			if own, err := hash(); err != nil || recorded == own+"\n" {
				return err == nil, err
			}
		}
	}
	target, _ := filepath.EvalSymlinks(path)
	err = filepath.WalkDir(filepath.Join(dir, keptData), func(kept string, e fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(kept, filepath.Base(path)) && !strings.HasSuffix(kept, filepath.Base(target)) { // it may be numbered
			return nil
		}
		if copied, err := e.Info(); err != nil || !copied.Mode().IsRegular() || copied.Size() != size {
			return nil
		}
		own, err := hash()
		if err != nil {
			return err
		}
		ofCopy, err := hashFile(kept)
		if found = ofCopy == own; found {
			return filepath.SkipAll
		}
		return err
	})
	return found, err
}

// hashFile returns the SHA-256 of a file, in hexadecimal digits.
func hashFile(path string) (string, error) {
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return "", err
	}
	return fmt.Sprintf("%x", h.Sum(nil)), nil
}

// isKeptNetwork reports whether a run keeps the network of a file. It names its copy after the content.
func isKeptNetwork(cfg *experiment.Config, path string) bool {
	if cfg == nil || cfg.Model.Path == "" || !strings.EqualFold(filepath.Ext(path), filepath.Ext(cfg.Model.Path)) {
		return false
	}
	other := cfg.Clone()
	other.Model.Path, _ = filepath.Abs(path)
	return other.KeepModel() == nil && other.Model.Path == cfg.Model.Path
}

// CheckOutputOfRun is [Set.CheckOutput] for the set of one run.
func CheckOutputOfRun(dir, path string) error {
	var s Set
	s.AddRun(dir)
	return s.CheckOutput(path)
}
