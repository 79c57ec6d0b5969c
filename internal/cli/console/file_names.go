package console

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"
)

// A file has the format that its name says. Commands check the names of their output with these functions, before any work.

// FormatOf returns the ending of a name in lower case and without the dot; "" if the name says no format, as samples and beta-0.5.
func FormatOf(path string) string {
	name := strings.TrimLeft(filepath.Base(path), ".") // a hidden file
	ending := strings.ToLower(strings.TrimPrefix(filepath.Ext(name), "."))
	if !strings.ContainsFunc(ending, unicode.IsLetter) {
		return ""
	}
	return ending
}

// CheckOutput returns a usage error unless a result can be written to path, in one of the formats. A name without an ending gets the
// command's default format. what is the flag in messages; an empty path is not checked.
func CheckOutput(what, path string, formats ...string) error {
	if path == "" {
		return nil
	}
	if format := FormatOf(path); format != "" && !slices.Contains(formats, format) {
		return RefuseEnding(what, path, formats)
	}
	return checkPlace(what, path)
}

// RefuseEnding returns the usage error for a path that has none of the formats.
func RefuseEnding(what, path string, formats []string) error {
	endings := make([]string, len(formats))
	for i, format := range formats {
		endings[i] = "." + format
	}
	return FlagErrorf(what, "%s, want a name that ends in %s", path, OneOf(endings))
}

// checkPlace returns a usage error if path is a folder, or is in none.
func checkPlace(what, path string) error {
	if IsFolder(path) {
		return FlagErrorf(what, "%s is a folder, want a file", path)
	}
	if dir := filepath.Dir(path); !IsFolder(dir) {
		return FlagErrorf(what, "%s: there is no folder %s, create it first", path, dir)
	}
	return nil
}

// IsFolder reports whether a path is a folder that exists.
func IsFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// knownFormats are endings from which people and programs expect a certain format.
var knownFormats = strings.Fields(`7z bz2 gz rar tar tgz xz zip zst
	arrow csv fasta feather h5 hdf5 json jsonl mat ndjson npy npz onnx parquet pickle pkl pt pth safetensors toml tsv xls xlsx xml yaml yml
	bmp eps gif html jpeg jpg pdf png svg tif tiff webp`)

// CheckFreeName is the check for files that scripts name in their own ways, such as monday.bak or ci.token. It only refuses the ending of
// another known format.
func CheckFreeName(what, path string, formats ...string) error {
	if format := FormatOf(path); slices.Contains(knownFormats, format) && !slices.Contains(formats, format) {
		return RefuseEnding(what, path, formats)
	}
	return nil
}

// CheckFolderName returns a usage error for a new folder with the name of a file, such as figures.pdf.
func CheckFolderName(what, path string) error {
	if slices.Contains(knownFormats, FormatOf(path)) && !os.IsPathSeparator(path[len(path)-1]) && !IsFolder(path) {
		return FlagErrorf(what, "%s is the name of a file, but a folder is written: leave out %s", path, filepath.Ext(path))
	}
	return nil
}
