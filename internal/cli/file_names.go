package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"
)

// A file has the format that its name says. Commands check the names of their output with these functions, before any work.

// formatOf returns the ending of a name in lower case and without the dot; "" if the name says no format, as samples and beta-0.5.
func formatOf(path string) string {
	name := strings.TrimLeft(filepath.Base(path), ".") // a hidden file
	ending := strings.ToLower(strings.TrimPrefix(filepath.Ext(name), "."))
	if !strings.ContainsFunc(ending, unicode.IsLetter) {
		return ""
	}
	return ending
}

// checkOutput returns a usage error unless a result can be written to path, in one of the formats. A name without an ending gets the
// command's default format. what is the flag in messages; an empty path is not checked.
func checkOutput(what, path string, formats ...string) error {
	if path == "" {
		return nil
	}
	if format := formatOf(path); format != "" && !slices.Contains(formats, format) {
		return wrongEnding(what, path, formats)
	}
	return checkPlace(what, path)
}

func wrongEnding(what, path string, formats []string) error {
	endings := make([]string, len(formats))
	for i, format := range formats {
		endings[i] = "." + format
	}
	return flagErrorf(what, "%s, want a name that ends in %s", path, oneOf(endings))
}

// checkPlace returns a usage error if path is a folder, or is in none.
func checkPlace(what, path string) error {
	if isFolder(path) {
		return flagErrorf(what, "%s is a folder, want a file", path)
	}
	if dir := filepath.Dir(path); !isFolder(dir) {
		return flagErrorf(what, "%s: there is no folder %s, create it first", path, dir)
	}
	return nil
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// knownFormats are endings from which people and programs expect a certain format.
var knownFormats = strings.Fields(`7z bz2 gz rar tar tgz xz zip zst
	arrow csv fasta feather h5 hdf5 json jsonl mat ndjson npy npz onnx parquet pickle pkl pt pth safetensors toml tsv xls xlsx xml yaml yml
	bmp eps gif html jpeg jpg pdf png svg tif tiff webp`)

// checkFreeName is the check for files that scripts name in their own ways, such as monday.bak or ci.token. It only refuses the ending of
// another known format.
func checkFreeName(what, path string, formats ...string) error {
	if format := formatOf(path); slices.Contains(knownFormats, format) && !slices.Contains(formats, format) {
		return wrongEnding(what, path, formats)
	}
	return nil
}

// checkFolderName returns a usage error for a new folder with the name of a file, such as figures.pdf.
func checkFolderName(what, path string) error {
	if slices.Contains(knownFormats, formatOf(path)) && !os.IsPathSeparator(path[len(path)-1]) && !isFolder(path) {
		return flagErrorf(what, "%s is the name of a file, but a folder is written: leave out %s", path, filepath.Ext(path))
	}
	return nil
}
