package cli

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file lets a question take its files from the pipe of a session, and give its arrays to it. Sent files go to the same readers as those
// on a disk, so that rows mean the same either way.

// pipeName, as the out of a request, asks for the arrays in the answer.
const pipeName = "-"

// piped is what passes the pipe besides the JSON of a request and of its answer.
type piped struct {
	files  map[string][]byte // by their names
	arrays []datasets.Array
}

// findSent returns the content of a file that came with a request; nil if the name is a path.
func findSent(cmd console.Call, name string) []byte {
	if call, is := cmd.(sessionCall); is && call.piped != nil {
		return call.piped.files[name]
	}
	return nil
}

// findPipe returns the pipe if the output with that name is to go there; else nil.
func findPipe(cmd console.Call, out string) *piped {
	if call, is := cmd.(sessionCall); is && out == pipeName {
		return call.piped
	}
	return nil
}

// writeArrays writes the result of a question to an npz file, or to the pipe.
func writeArrays(cmd console.Call, out string, arrays []datasets.Array) error {
	if to := findPipe(cmd, out); to != nil {
		to.arrays = arrays
		return nil
	}
	return runs.WriteArrays(out, arrays)
}

// writeTable writes records of equal length, the first of which has the names, to a CSV file, or to the pipe as the array table.
func writeTable(cmd console.Call, out string, records [][]string) error {
	if findPipe(cmd, out) == nil {
		return writeRecords(out, nil, records, ',')
	}
	return writeArrays(cmd, out, []datasets.Array{{Name: "table", Shape: []int{len(records), len(records[0])}, Data: slices.Concat(records...)}})
}

// locateRows returns the file of rows with a name, and how it is read by default or with the values of --read.
func locateRows(cmd console.Call, name string, readings []string) (query.RowsFile, error) {
	content := findSent(cmd, name)
	if content == nil {
		cfg, err := dataOf(cmd, name, readings)
		if err != nil {
			return query.RowsFile{}, err
		}
		return query.RowsFile{Data: cfg.Data, Dir: cfg.Dir}, nil
	}
	format, k := console.FormatOf(name), keptFor(cmd)
	if !slices.Contains([]string{"npy", "jsonl", "fasta"}, format) {
		return query.RowsFile{}, console.UsageErrorf("%s: rows in the pipe, want a name that ends in .npy, .jsonl or .fasta", name)
	}
	data, isKnown := k.sections[format]
	if !isKnown || len(readings) > 0 {
		cfg, err := parseDataSection(format, ".", name, console.InDataSection(readings))
		if err != nil {
			return query.RowsFile{}, err
		}
		if data = cfg.Data; len(readings) == 0 {
			k.sections[format] = data
		}
	}
	data.Path = name
	return query.RowsFile{Data: data, Content: content}, nil
}
