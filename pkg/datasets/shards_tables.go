package datasets

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// This file reads several files as one table. Their rows go through one reader, so that columns, words and classes are found from all of
// them, as if the files had been joined.

// shardPlaces converts places in the joined table to places in its files.
type shardPlaces struct {
	path  string // the name of the joined table
	files []string
	// For each file that has been begun: the number of its first row or line in the joined table, and how much higher that is than in the file.
	first, shift []int
}

func (s *shardPlaces) reset() { s.first, s.shift = nil, nil }

func (s *shardPlaces) begin(first, inFile int) {
	s.first, s.shift = append(s.first, first), append(s.shift, first-inFile)
}

// joinedPlace matches a place in a message. \x00 stands for the name of the joined table at its beginning.
var joinedPlace = regexp.MustCompile(`(\x00:|\x00: row |\x00: record |\bline )(\d+)`)

// rename puts the files and the places in them into a message. file is the one at its beginning; "" if there is none.
func (s *shardPlaces) rename(message string) (renamed, file string) {
	rest, placed := strings.CutPrefix(message, s.path)
	if placed {
		rest = "\x00" + rest
	}
	renamed = joinedPlace.ReplaceAllStringFunc(rest, func(place string) string {
		m := joinedPlace.FindStringSubmatch(place)
		n, _ := strconv.Atoi(m[2]) // digits
		i := sort.SearchInts(s.first, n+1) - 1
		switch {
		case i < 0:
			return place
		case m[1] == "line ":
			return fmt.Sprintf("line %d of %s", n-s.shift[i], filepath.Base(s.files[i]))
		}
		file = s.files[i]
		return fmt.Sprintf("%s%s%d", file, m[1][1:], n-s.shift[i])
	})
	return strings.Replace(renamed, "\x00", s.path, 1), file
}

// result renames the places in the notes of a table, or in its error.
func (s *shardPlaces) result(t *table, err error) (*table, error) {
	if own, is := errors.AsType[*FileError](err); is {
		return nil, own
	}
	if err != nil {
		text, file := s.rename(err.Error())
		if file == "" {
			return nil, errors.New(text)
		}
		return nil, inFile(file, errors.New(text))
	}
	for i, note := range t.notes {
		t.notes[i], _ = s.rename(note)
	}
	return t, nil
}

// textShard is an open table of text, in UTF-8 and with \n at the end of lines.
type textShard struct {
	*bufio.Reader
	file *os.File
}

func openTextShard(path, encoding string) (*textShard, error) {
	f, _, err := openFile("csv", path)
	if err != nil {
		return nil, inFile(path, err)
	}
	text, err := openText(f, encoding)
	if err != nil {
		f.Close()
		return nil, inFile(path, fmt.Errorf("%s: %w", path, err))
	}
	return &textShard{bufio.NewReader(text), f}, nil
}

// headOf finds the lines above the rows of one file.
func headOf(path, encoding string, o tables.Options) (tables.Head, error) {
	shard, err := openTextShard(path, encoding)
	if err != nil {
		return tables.Head{}, err
	}
	defer shard.file.Close()
	h, err := tables.ReadHead(shard, path, o)
	if at, ok := errors.AsType[*usertext.Error](err); ok {
		err = inFile(path, tables.RefuseText(path, at))
	}
	return h, err
}

// joinedText is the text of several tables, with only the first one's lines above the rows.
type joinedText struct {
	*shardPlaces
	options   tables.Options
	encodings map[string]string // by file
	head      tables.Head       // of the first file with rows

	shard   *textShard // nil between two files
	names   []string   // the first file's lines above the rows, without those of data.skip
	pending []byte
	lines   int   // complete ones so far
	open    bool  // the last line has no end yet
	fault   error // of the bytes of a file
}

// Read implements [io.Reader].
func (j *joinedText) Read(p []byte) (n int, err error) {
	for n == 0 && err == nil && len(p) > 0 {
		switch {
		case len(j.pending) > 0:
			n = copy(p, j.pending)
			j.pending = j.pending[n:]
		case j.shard != nil:
			if n, err = j.shard.Read(p); err == io.EOF {
				err = nil
				j.close()
			} else if err != nil {
				err = j.failed(err)
			}
		case j.open:
			j.pending = []byte("\n")
		case len(j.first) == len(j.files):
			err = io.EOF
		default:
			err = j.next()
		}
	}
	if n > 0 {
		j.lines, j.open = j.lines+bytes.Count(p[:n], []byte("\n")), p[n-1] != '\n'
	}
	return n, err
}

// failed returns an error of the current file, whose line is not one of the joined text.
func (j *joinedText) failed(err error) error {
	file := j.files[len(j.first)-1]
	if at, ok := errors.AsType[*usertext.Error](err); ok {
		j.fault = inFile(file, tables.RefuseText(file, at))
	}
	return inFile(file, errors.New(file+": "+err.Error()))
}

func (j *joinedText) close() {
	if j.shard != nil {
		j.shard.file.Close()
		j.shard = nil
	}
}

// next opens the next file, and reads and compares its lines above the rows.
func (j *joinedText) next() (err error) {
	first, file := len(j.first) == 0, j.files[len(j.first)]
	if j.shard, err = openTextShard(file, j.encodings[file]); err != nil {
		return err
	}
	if first {
		j.begin(1, 1)
	} else {
		j.begin(j.lines+1, j.head.Lines+1)
	}
	refuse := func(line int, format string, args ...any) error {
		return inFile(file, fmt.Errorf("%s:%d: %s", file, line, fmt.Sprintf(format, args...)))
	}
	for i := range j.head.Lines {
		line, err := j.shard.ReadString('\n')
		if err != nil && err != io.EOF {
			return j.failed(err)
		}
		line = strings.TrimSuffix(line, "\n")
		if first {
			j.pending = append(append(j.pending, line...), '\n')
		}
		switch at := i - j.options.Skip; {
		case at < 0:
		case first:
			j.names = append(j.names, line)
		case line != j.names[at]:
			return refuse(i+1, "%.60q, but %s has %.60q: want the same lines above the rows in all files; data.skip leaves out titles, and a pattern such as *%s other files",
				line, j.files[0], j.names[at], filepath.Ext(j.files[0]))
		}
	}
	if first || j.head.Named {
		return nil
	}
	// Without names, short lines would pass for rows that lack values.
	if h, err := headOf(file, j.encodings[file], j.options); err == nil && h.Columns != j.head.Columns {
		return refuse(j.head.Lines+1, "%d columns, %s has %d: want the same in all files", h.Columns, j.files[0], j.head.Columns)
	}
	return nil
}

// joinCSV reads tables of text that have the same lines above their rows.
func joinCSV(cfg Config, path string, files []string, view View) (*table, error) {
	size, encodings := int64(0), map[string]string{}
	var notes []string
	for _, file := range files {
		if err := mustBeText(file); err != nil {
			return nil, inFile(file, err)
		}
		if encodings[file] = cfg.encodingOf(file); encodings[file] != cfg.Encoding {
			notes = []string{earlierEncodingNote(encodings[file])}
		}
		if info, err := os.Stat(file); err == nil {
			size += info.Size()
		}
	}
	places := &shardPlaces{path: path, files: files}
	return places.result(tableOf(cfg, path, view, func(o tables.Options) (*tables.Table, error) {
		text := &joinedText{shardPlaces: places, options: o, encodings: encodings}
		defer text.close()
		var first error
		for _, file := range files { // some may have no rows
			var err error
			if text.head, err = headOf(file, encodings[file], o); err == nil && text.head.Rows {
				break
			} else if first == nil {
				first = err
			}
		}
		if !text.head.Rows && first != nil {
			return nil, first
		}
		places.reset()
		o.Encoding = "utf-8"
		t, err := tables.Read(text, path, size, o)
		if err != nil {
			return nil, cmp.Or(text.fault, err)
		}
		t.Notes = append(t.Notes, notes...)
		return t, nil
	}))
}

// joinedCells returns the records of several files as those of one. open returns the cells of a file, which are valid until its next call.
func (s *shardPlaces) joinedCells(open func(file string) (tables.Cells, error)) (tables.Cells, error) {
	s.reset()
	s.begin(1, 1)
	now, err := open(s.files[0])
	if err != nil {
		return now, inFile(s.files[0], err)
	}
	all, rows := now, 0
	all.Numbers = func() []bool { return now.Numbers() }
	advance := func(read func() error) error {
		for {
			err := read()
			switch file := s.files[len(s.first)-1]; {
			case err == nil:
				rows++
				return nil
			case err != io.EOF:
				return inFile(file, fmt.Errorf("%s: %w", file, err))
			case len(s.first) == len(s.files):
				return io.EOF
			}
			file := s.files[len(s.first)]
			s.begin(rows+1, 1)
			if now, err = open(file); err == nil && !slices.Equal(now.Names, all.Names) {
				err = fmt.Errorf("%s: columns %s, %s has %s: want the same in all files", file, listed(now.Names), s.files[0], listed(all.Names))
			}
			if err != nil {
				return inFile(file, err)
			}
		}
	}
	all.Next = func() (row []string, err error) {
		err = advance(func() (err error) { row, err = now.Next(); return err })
		return row, err
	}
	if all.NextValues != nil {
		all.Text = func(field int) string { return now.Text(field) }
		all.NextValues = func() (row []float64, err error) {
			err = advance(func() (err error) { row, err = now.NextValues(); return err })
			return row, err
		}
	}
	return all, nil
}

// joinParquet reads Parquet files with the same columns.
func joinParquet(cfg Config, path string, files []string, view View) (t *table, err error) {
	places := &shardPlaces{path: path, files: files}
	var shard *parquetFile
	var notes []string
	var numbers []bool // which columns of the first file have numbers
	defer func() {
		shard.close()
		if fault := recover(); fault != nil { // the library panics on some corrupt files
			t, err = nil, fmt.Errorf("%s: %w", files[max(1, len(places.first))-1], undecodable(fmt.Errorf("%v", fault)))
		}
	}()
	cfg.Header = new(true)
	t, err = places.result(decodeCells(cfg, path, view, func() (tables.Cells, error) {
		var names []string
		return places.joinedCells(func(file string) (cells tables.Cells, err error) {
			shard.close()
			if shard, err = openParquetFile(file); err != nil {
				return cells, err
			}
			if cells, err = shard.cells(); err != nil {
				return cells, err
			}
			if file == files[0] {
				notes, names, numbers = shard.schema.notes, cells.Names, cells.Numbers()
			}
			for i, number := range cells.Numbers() {
				if slices.Equal(cells.Names, names) && number != numbers[i] {
					return cells, fmt.Errorf("%s: column %s has numbers in only one of this file and %s: want one type in all files", file, names[i], files[0])
				}
			}
			return cells, nil
		})
	}))
	if err == nil {
		t.notes = append(notes, t.notes...)
	}
	return t, err
}

// joinJSONLines reads files of JSON records. As within one file, the columns are the keys that any record has.
func joinJSONLines(cfg Config, path string, files []string, view View) (*table, error) {
	places, records := &shardPlaces{path: path, files: files}, &jsonRecords{}
	openers := map[string]textOpener{}
	comments := 0
	var f *os.File
	defer func() { f.Close() }() // Close accepts nil
	use := func(file string, begin func(f io.ReadSeeker) error) (err error) {
		f.Close()
		if f, _, err = openFile("jsonl", file); err != nil {
			return err
		}
		records.text = openers[file]
		if err := begin(f); err != nil {
			return inFile(file, fmt.Errorf("%s: %w", file, withRemedy(err)))
		}
		return nil
	}
	for _, file := range files {
		openers[file] = cfg.textOpener(file)
		if err := use(file, func(f io.ReadSeeker) error { return records.learn(f, 0) }); err != nil && !errors.Is(err, errNoRecords) {
			return nil, err
		}
		comments += records.plain.comments
	}
	if err := records.dropRareKeys(cfg); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if records.names != nil {
		cfg.Header = new(true)
	}
	t, err := places.result(decodeCells(cfg, path, view, func() (tables.Cells, error) {
		return places.joinedCells(func(file string) (tables.Cells, error) { return records.table(), use(file, records.open) })
	}))
	if err == nil {
		t.notes = append(t.notes, commentsNote(comments)...)
	}
	return t, err
}
