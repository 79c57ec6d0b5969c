package datasets

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
)

// readShards reads the files of a folder, a pattern or a list as one table. It returns nil without an error for any other path, and for
// formats whose folders mean something else.
func (k Kind) readShards(cfg Config, path string, view View) (*table, error) {
	if k.join == nil {
		if k.read != nil && rowset.Scattered(path) {
			return nil, fmt.Errorf("%s: several paths, but data.dataset: %s reads only one: join the files", path, k.Name)
		}
		return nil, nil
	}
	files, err := rowset.FindFiles(path, IsJunk)
	if errors.Is(err, rowset.ErrNoFiles) && !rowset.Scattered(path) {
		return nil, fmt.Errorf("%s: a folder, want a %s file, or a folder of such files", path, k.Name)
	}
	if files == nil {
		return nil, err
	}
	if view.Gaps == gapsToFill {
		return nil, fmt.Errorf("%s: %d files, want one, since it is written again: fill them one by one", path, len(files))
	}
	t, err := k.join(cfg, path, files, view)
	if err != nil {
		return nil, err
	}
	t.name = rowset.Name(path)
	if len(files) > 1 {
		t.notes = append([]string{fmt.Sprintf("%d files are one data set, from %s to %s", len(files), filepath.Base(files[0]), filepath.Base(files[len(files)-1]))}, t.notes...)
	}
	return t, nil
}

// firstShard returns the first file of a folder of shards, a pattern or a list; "" for any other path, such as a folder of images.
func firstShard(path string) (string, error) {
	files, err := rowset.FindFiles(path, IsJunk)
	if !rowset.Scattered(path) {
		folder := File{Path: path, Folder: true}
		isImage := func(file string) bool { return slices.Contains(imageEndings, strings.ToLower(filepath.Ext(file))) }
		if err != nil || files == nil || slices.ContainsFunc(files, isImage) || foreignFolder(path) != nil || folder.isIDXFolder() || folder.isCIFAR() {
			return "", nil
		}
	}
	if err != nil {
		return "", err
	}
	return files[0], nil
}

// joinArrays reads files with arrays of rows, which must agree in everything but the number of rows.
func joinArrays(cfg Config, _ string, files []string, view View) (*table, error) {
	kind, labelFiles := cfg.kind(), ""
	if kind.file("labels") {
		labelFiles, cfg.Labels = cfg.Labels, ""
	}
	for _, file := range files {
		if info, err := os.Stat(file); err == nil { // reading reports errors
			view.total += info.Size()
		}
	}
	var parts []*table
	loaded := int64(0)
	for _, file := range files {
		part, err := kind.read(cfg, file, view)
		if err == nil && parts != nil {
			err = part.agree(file, parts[0], files[0])
		}
		if err != nil {
			if other, unknown := KindOf(file); parts != nil && (unknown != nil || other != kind.Name) {
				err = fmt.Errorf("%w; a pattern such as *%s leaves out other files", err, filepath.Ext(files[0]))
			}
			return nil, inFile(file, err)
		}
		loaded += part.loaded()
		if err := fits(loaded); err != nil {
			return nil, fmt.Errorf("%s: together with the files before it, which cannot be mapped: %w", file, err)
		}
		parts = append(parts, part)
	}
	t := joined(parts)
	if labelFiles != "" {
		return t, t.readLabelFiles(labelFiles, view.folder, parts)
	}
	return t, nil
}

// agree returns an error unless the rows of a shard have the form of those in the first one.
func (t *table) agree(file string, first *table, firstFile string) error {
	rowOf := func(t *table) []int {
		if t.inFile != nil {
			return t.inFile[1:]
		}
		return t.shape[1:]
	}
	labelsOf := func(t *table) string {
		switch {
		case t.labelled == nil:
			return "no labels"
		case t.labelled.words:
			return "words as labels"
		}
		return "numbers as labels"
	}
	switch {
	case !slices.Equal(rowOf(t), rowOf(first)):
		return fmt.Errorf("%s: rows of shape %v, those of %s have %v: want one shape in all files", file, rowOf(t), firstFile, rowOf(first))
	case t.columns != nil && first.columns != nil && !slices.Equal(t.columns, first.columns):
		return fmt.Errorf("%s: columns %s, %s has %s: want the same in all files", file, listed(t.columns), firstFile, listed(first.columns))
	case t.dtype != first.dtype:
		return fmt.Errorf("%s: numbers of type %s, those of %s have %s: want one type in all files", file, t.dtype, firstFile, first.dtype)
	case t.source != first.source:
		return fmt.Errorf("%s: the data are %s, in %s they are %s: want one name in all files", file, t.source, firstFile, first.source)
	case labelsOf(t) != labelsOf(first):
		return fmt.Errorf("%s: %s, but %s has %s: want the same in all files", file, labelsOf(t), firstFile, labelsOf(first))
	}
	return nil
}

// joined returns a table with the rows of all parts, which agree. No number is copied.
func joined(parts []*table) *table {
	first := parts[0]
	t := &table{source: first.source, columns: first.columns, image: first.image, last: first.last, unsure: first.unsure}
	t.array = array{dtype: first.dtype, shape: slices.Clone(first.shape), inFile: first.inFile, size: first.size, decode: first.decode}
	t.shape[0] = 0
	var labelled []*labels
	for _, part := range parts {
		for row, why := range part.unfit {
			t.spoil(t.shape[0]+row, why)
		}
		t.shards, t.starts = append(t.shards, &part.array), append(t.starts, t.len())
		t.shape[0] += part.shape[0]
		t.weights, t.repeats = append(t.weights, part.weights...), append(t.repeats, part.repeats...)
		for _, note := range part.notes {
			if !slices.Contains(t.notes, note) && (part.labelled == nil || !slices.Contains(part.labelled.notes, note)) {
				t.notes = append(t.notes, note)
			}
		}
		if part.labelled != nil {
			labelled = append(labelled, part.labelled)
		}
	}
	if labelled != nil {
		t.label(joinLabels(labelled))
	}
	return t
}

// joinLabels numbers the labels of several files together: a file may lack some classes.
func joinLabels(parts []*labels) *labels {
	var words []string
	var numbers []float64
	for _, l := range parts {
		for _, label := range l.of {
			switch {
			case l.words:
				words = append(words, l.names[label])
			case l.names != nil:
				number, _ := strconv.ParseFloat(l.names[label], 64) // labelNumbers wrote it
				numbers = append(numbers, number)
			default:
				numbers = append(numbers, float64(label))
			}
		}
	}
	if words != nil {
		return labelWords(words)
	}
	return labelNumbers(numbers)
}

// readLabelFiles reads the labels of IDX shards: one file for all rows, or one for each shard. A relative name starts at folder.
func (t *table) readLabelFiles(name, folder string, parts []*table) error {
	path := Locate(name, folder)
	files, err := rowset.FindFiles(path, IsJunk)
	if err != nil {
		return fmt.Errorf("labels: %w", err)
	}
	if len(files) < 2 {
		files, parts = []string{cmp.Or(append(files, path)...)}, []*table{t}
	}
	if len(files) != len(parts) {
		return fmt.Errorf("labels: %s: %d files for %d files of rows, want as many, or one", path, len(files), len(parts))
	}
	all := make([]*labels, len(files))
	for i, file := range files {
		if all[i], err = readIDXLabels(file, parts[i].shape[0]); err != nil {
			return err
		}
	}
	t.label(joinLabels(all))
	return nil
}

// shardOf returns the array that has the number with the given index, and its index there.
func (a *array) shardOf(i int) (*array, int) {
	if a.shards == nil {
		return a, i
	}
	k, first := slices.BinarySearch(a.starts, i)
	if !first {
		k--
	}
	return a.shards[k], i - a.starts[k]
}

// eachShard divides the n numbers from an index on among the shards. visit gets a shard, the index in it, and the range within the n numbers.
func (a *array) eachShard(from, n int, visit func(shard *array, from, begin, end int)) {
	for done := 0; done < n; {
		shard, at := a.shardOf(from + done)
		end := min(n, done+shard.len()-at)
		visit(shard, at, done, end)
		done = end
	}
}
