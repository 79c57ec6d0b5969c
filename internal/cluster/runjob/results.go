package runjob

import (
	"bytes"
	"fmt"
	"html"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// reportFile is the one result that names its folder, in commands for the reader.
const reportFile = "report.html"

// Results are the files that a job has made. Clusters store them in CBOR, so a field must keep its name.
type Results struct {
	Conclusion samplejob.Conclusion
	Samples    int               // number of samples of a sampling
	Notes      []string          // about the data
	Folder     string            // in which the files were made
	Files      map[string][]byte // by name
}

// pack adds the files of a folder, and encodes the results.
func (r Results) pack(dir string) ([]byte, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	r.Folder, r.Files = dir, map[string][]byte{}
	for _, entry := range entries {
		if name := entry.Name(); !entry.IsDir() && name != runlog.RunInfoFile && name != runlog.MetricsFile { // the coordinators have these
			if r.Files[name], err = files.ReadWhole(filepath.Join(dir, name), files.AnySize); err != nil {
				return nil, err
			}
		}
	}
	return cbor.Marshal(r)
}

// DecodeResults reads the result of a job, see [samplejob.Contents].
func DecodeResults(result []byte) (*Results, error) {
	r := &Results{}
	if err := cbor.Unmarshal(result, r); err != nil {
		return nil, fmt.Errorf("stored results: %w", err)
	}
	return r, nil
}

func conclude(result []byte) (samplejob.Conclusion, error) {
	r, err := DecodeResults(result)
	if err != nil {
		return samplejob.Conclusion{}, err
	}
	return r.Conclusion, nil
}

// Write puts the files into an existing folder. The evaluation comes last, as at the end of a training.
func (r *Results) Write(dir string) error {
	names := slices.Sorted(maps.Keys(r.Files))
	if at := slices.Index(names, runs.EvaluationFile); at >= 0 {
		names = append(slices.Delete(names, at, at+1), runs.EvaluationFile)
	}
	for _, name := range names {
		content := r.Files[name]
		if name == reportFile {
			content = bytes.ReplaceAll(content, inReport(r.Folder), inReport(dir))
		}
		if err := files.WriteAtomic(filepath.Join(dir, filepath.Base(name)), content, 0o666); err != nil {
			return err
		}
	}
	return nil
}

// inReport returns a folder as a command in the report has it.
func inReport(dir string) []byte { return []byte(html.EscapeString(runlog.CommandLine(dir))) }
