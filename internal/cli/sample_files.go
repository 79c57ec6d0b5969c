package cli

import (
	"bytes"
	"encoding/csv"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// checkSampleFiles checks the names of the files that sample writes. ofRun says that a trained model is sampled.
func checkSampleFiles(out, diagnostics, temperingOut string, ofRun, trajectory bool) error {
	formats := []string{"npz", "csv"}
	if ofRun {
		formats = append(formats, "parquet", "fasta")
	}
	if err := console.CheckOutput("--out", out, formats...); err != nil {
		return err
	}
	if trajectory && slices.Contains(formats[1:], console.FormatOf(out)) {
		return console.FlagErrorf("--out", "%s, want a name that ends in .npz with --trajectory", out)
	}
	if err := console.CheckOutput("--diagnostics", diagnostics, "npz"); err != nil {
		return err
	}
	return console.CheckFolderName("--tempering-out", temperingOut)
}

// checkSamplesOf returns a usage error if the samples of a run cannot have the format that out says.
func checkSamplesOf(run *runs.Run, out string) error {
	if console.FormatOf(out) == "fasta" && run.Parts.Data.Letters == "" {
		return console.FlagErrorf("--out", "%s, but the data of the run are no aligned sequences: want a name that ends in .npz or .csv", out)
	}
	return nil
}

// writeEnergySamples writes samples of dim coordinates as npz, or as a table with their names or x1, x2, … as columns if the name ends in .csv.
func writeEnergySamples(path string, s *sampling.EnergySamples, dim int) error {
	if console.FormatOf(path) != "csv" {
		return runs.WriteArrays(path, s.Arrays(dim))
	}
	var text bytes.Buffer
	table, record := csv.NewWriter(&text), make([]string, dim)
	for j := range record {
		record[j] = "x" + strconv.Itoa(j+1)
	}
	copy(record, s.Names)
	bits := 32
	if s.X64 != nil {
		bits = 64
	}
	_ = table.Write(usertext.EscapeFormulas(record)) // cannot fail: it writes to memory
	for row := range slices.Chunk(sampling.Values(s), dim) {
		for j, v := range row {
			record[j] = strconv.FormatFloat(v, 'g', -1, bits)
		}
		_ = table.Write(record)
	}
	table.Flush()
	return runs.WriteFile(path, text.Bytes())
}
