package datasets

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
)

// JSON Lines have one record on each line: an object with a value for each column, or a list of values. A file with one list of such
// records is read too. Nested values become columns of their own, such as position.x and embedding.0.

const (
	maxJSONNesting = 32
	maxJSONCells   = 1 << 20 // limit of the values in a record
	maxJSONName    = 512     // limit of the bytes of a key whose value is a list or an object, since each value in it repeats them
	sampledRecords = 5000    // number of records whose keys become the columns, unless later records have others
)

// isJSON reports whether a text seems to begin with an object or a list.
func (f File) isJSON() bool {
	text, err := openASCII(bytes.NewReader(f.Head))
	if err != nil {
		return false
	}
	dec := json.NewDecoder(&plainJSON{text: bufio.NewReader(text)})
	tells := 4 // after four tokens it is JSON, even if an error follows; other texts begin similarly: NumPy prints [0.5 1.5], and settings begin with [name]
	for n := 0; ; n++ {
		token, err := dec.Token()
		if _, fault := errors.AsType[*json.SyntaxError](err); fault {
			return n >= tells
		}
		if _, opens := token.(json.Delim); n == 0 && !opens {
			return false
		}
		if n == 0 && token == json.Delim('{') {
			tells = 2
		}
		if err != nil { // the end of the known beginning
			return n > 1
		}
	}
}

// readJSONLines reads a table with one row for each record.
func readJSONLines(cfg Config, path string, view View) (*table, error) {
	f, _, err := view.openFile("jsonl", path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	for _, sample := range []int{sampledRecords, 0} { // 0 means all records
		records := &jsonRecords{text: cfg.textOpener(path)}
		if err := records.learn(f, sample); err != nil {
			return nil, fmt.Errorf("%s: %w", path, withRemedy(err))
		}
		if records.learnt == sample && records.isSparse() { // Only all records tell which keys are rare.
			continue
		}
		if err := records.dropRareKeys(cfg); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		if records.names != nil {
			cfg.Header = new(true)
		}
		t, err := decodeCells(cfg, path, view, func() (tables.Cells, error) {
			if err := records.open(f); err != nil {
				return tables.Cells{}, fmt.Errorf("%s: %w", path, err)
			}
			return records.table(), nil
		})
		if err == nil {
			t.notes = append(t.notes, commentsNote(records.plain.comments)...)
		}
		if !errors.Is(err, errNewKey) {
			return t, err
		}
	}
	return nil, fmt.Errorf("%s: changed while it was read", path)
}

// errNewKey is returned for a record with a key that is not among the columns.
var errNewKey = errors.New("a new key")

var errNoRecords = errors.New("no records")

// droppedKey is the index of a key that has no column.
const droppedKey = -1

// jsonRecords returns records as rows of cells.
type jsonRecords struct {
	names  []string       // of the columns; nil where records are lists
	at     map[string]int // index of each name, or droppedKey
	uses   map[string]int // number of the learnt records that have each name
	learnt int            // number of these records

	text    textOpener
	plain   *plainJSON
	dec     *json.Decoder
	listed  bool // the file is one list of records
	number  int  // number of the latest record, from 1
	nested  bool // some record had a list or an object as a value
	cells   []string
	numbers []bool // which cells of the latest record are numbers
}

// learn collects the keys of the first records, 0 for all.
func (j *jsonRecords) learn(f io.ReadSeeker, sample int) error {
	if err := j.open(f); err != nil {
		return err
	}
	objects := 0
	for sample == 0 || j.number < sample {
		r, err := j.record()
		if err == io.EOF {
			break
		}
		if err != nil {
			return err
		}
		if r.named {
			objects++
		}
		if objects > 0 && objects < j.number {
			return j.mixed()
		}
		j.learnt++
		for _, name := range r.names {
			j.uses[name]++
			if _, known := j.at[name]; !known {
				j.at[name] = len(j.names)
				j.names = append(j.names, name)
			}
		}
	}
	switch {
	case j.number == 0:
		return errNoRecords
	case objects > 0 && j.names == nil:
		return errors.New("no record has a value")
	case j.learnt == 1 && j.nested:
		return errors.New("a single record with lists or objects in it: want a record for each row, as DataFrame.to_json(path, orient=\"records\", lines=True) writes them")
	}
	return nil
}

// open starts reading at the first record.
func (j *jsonRecords) open(f io.ReadSeeker) error {
	one, err := j.isOneList(f)
	if err != nil {
		return err
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return err
	}
	text, err := j.text(f)
	if err != nil {
		return err
	}
	if j.at == nil {
		j.at, j.uses = map[string]int{}, map[string]int{}
	}
	j.plain = &plainJSON{text: bufio.NewReader(text)}
	j.dec, j.listed, j.number = json.NewDecoder(j.plain), one, 0
	j.dec.UseNumber()
	if one {
		_, err = j.dec.Token()
	}
	return err
}

// isOneList reports whether the text is a single list of records, not one list on each line. A single list of values is a record.
func (j *jsonRecords) isOneList(f io.ReadSeeker) (bool, error) {
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return false, err
	}
	text, err := j.text(f)
	if err != nil {
		return false, err
	}
	b := bufio.NewReader(text)
	depth, quoted, escaped := 0, false, false
	var begun, hasRecords, hasValues bool
	for {
		c, err := b.ReadByte()
		if err == io.EOF {
			return hasRecords || begun && !hasValues, nil
		}
		if err != nil {
			return false, err
		}
		switch {
		case escaped:
			escaped = false
		case quoted:
			quoted, escaped = c != '"', c == '\\'
		case c == ' ' || c == '\n' || c == '\r' || c == '\t':
		case depth == 0 && (begun || c != '['):
			return false, nil // another value follows, or there is no list
		case c == '"':
			quoted, hasValues = true, true
		case c == '[' || c == '{':
			depth, begun, hasRecords = depth+1, true, depth > 0
		case c == ']' || c == '}':
			depth--
		default:
			hasValues = true
		}
	}
}

// table returns the records from the current one on.
func (j *jsonRecords) table() tables.Cells {
	return tables.Cells{Next: j.next, Numbers: func() []bool { return j.numbers }, Place: j.place, Records: true, Names: j.names}
}

// next returns the cells of the next record.
func (j *jsonRecords) next() ([]string, error) {
	r, err := j.record()
	switch {
	case err != nil:
		return nil, withRemedy(err)
	case r.named != (j.names != nil):
		return nil, j.mixed()
	case !r.named:
		j.numbers = r.numbers
		return r.cells, nil
	}
	j.cells = slices.Grow(j.cells[:0], len(j.names))[:len(j.names)]
	j.numbers = slices.Grow(j.numbers[:0], len(j.names))[:len(j.names)]
	clear(j.cells)
	clear(j.numbers)
	for i, name := range r.names {
		at := i
		if i >= len(j.names) || j.names[i] != name {
			var known bool
			if at, known = j.at[name]; !known {
				return nil, errNewKey
			}
		}
		if at != droppedKey {
			j.cells[at], j.numbers[at] = r.cells[i], r.numbers[i]
		}
	}
	return j.cells, nil
}

func (j *jsonRecords) mixed() error {
	return fmt.Errorf("record %d: an object among lists, or a list among objects: want records of one kind", j.number)
}

func (j *jsonRecords) place(row, column int) string {
	if j.names == nil {
		return fmt.Sprintf("record %d, value %d", row, column)
	}
	return fmt.Sprintf("record %d, key %s", row, j.names[min(column, len(j.names))-1])
}

// record reads the next record.
func (j *jsonRecords) record() (*jsonRecord, error) {
	if j.listed && !j.dec.More() {
		if _, err := j.dec.Token(); err != nil && err != io.EOF {
			return nil, fmt.Errorf("after record %d: %w", j.number, err)
		}
		return nil, io.EOF
	}
	token, err := j.dec.Token()
	if err == io.EOF {
		return nil, err
	}
	j.number++
	fail := func(err error) (*jsonRecord, error) {
		if err == io.EOF {
			err = io.ErrUnexpectedEOF
		}
		return nil, fmt.Errorf("record %d: %w", j.number, err)
	}
	if err != nil {
		return fail(err)
	}
	if token != json.Delim('{') && token != json.Delim('[') {
		return fail(fmt.Errorf("%.40q, want an object or a list of values", fmt.Sprint(token)))
	}
	r := &jsonRecord{dec: j.dec, named: token == json.Delim('{')}
	if err := r.values("", token.(json.Delim), 1); err != nil {
		return fail(err)
	}
	j.nested = j.nested || r.nested
	return r, nil
}

// jsonRecord is a record that is being read.
type jsonRecord struct {
	dec     *json.Decoder
	named   bool // an object
	nested  bool
	names   []string // of the values; nil for a list
	cells   []string // the values as text
	numbers []bool   // which values are numbers
}

// values reads the values of an object or a list up to its end.
func (r *jsonRecord) values(name string, kind json.Delim, depth int) error {
	if depth > maxJSONNesting {
		return fmt.Errorf("more than %d lists or objects within one another", maxJSONNesting)
	}
	if len(name) > maxJSONName {
		return fmt.Errorf("a key of %d bytes with a list or an object, %.40q…: want at most %d", len(name), name, maxJSONName)
	}
	for i := 0; r.dec.More(); i++ {
		key := strconv.Itoa(i)
		if kind == '{' {
			token, err := r.dec.Token()
			if err != nil {
				return err
			}
			key, _ = token.(string)
		}
		if name != "" {
			key = name + "." + key
		}
		token, err := r.dec.Token()
		if err != nil {
			return err
		}
		if inner, ok := token.(json.Delim); ok {
			r.nested = true
			if err := r.values(key, inner, depth+1); err != nil {
				return err
			}
			continue
		}
		if len(r.cells) == maxJSONCells {
			return fmt.Errorf("more than %d values", maxJSONCells)
		}
		cell := ""
		switch v := token.(type) {
		case string:
			cell = v
		case json.Number:
			cell = v.String()
		case bool:
			cell = strconv.FormatBool(v)
		}
		_, number := token.(json.Number)
		r.cells, r.numbers = append(r.cells, cell), append(r.numbers, number)
		if r.named {
			r.names = append(r.names, key)
		}
	}
	_, err := r.dec.Token() // the closing bracket
	return err
}

// plainJSON turns the words NaN, Infinity and -Infinity, which Python writes and JSON does not have, into strings, and leaves out comments: what
// follows # or // up to the end of the line.
type plainJSON struct {
	text            *bufio.Reader
	quoted, escaped bool
	left            []byte // of a word
	comments        int    // so far
}

func (p *plainJSON) Read(out []byte) (int, error) {
	for n := range out {
		if len(p.left) > 0 {
			out[n], p.left = p.left[0], p.left[1:]
			continue
		}
		c, err := p.text.ReadByte()
		if err != nil {
			if n > 0 && err == io.EOF {
				err = nil
			}
			return n, err
		}
		switch {
		case p.escaped:
			p.escaped = false
		case p.quoted:
			p.quoted, p.escaped = c != '"', c == '\\'
		case c == '"':
			p.quoted = true
		case c == '#' || c == '/':
			p.comments++
			for err == nil && c != '\n' && c != '\r' {
				c, err = p.text.ReadByte()
			}
			if err == io.EOF {
				c = '\n'
			} else if err != nil {
				return n, err
			}
		case c == 'N' || c == 'I' || c == '-':
			for _, word := range []string{"NaN", "Infinity", "-Infinity"} {
				if rest, err := p.text.Peek(len(word) - 1); err == nil && c == word[0] && string(rest) == word[1:] {
					_, _ = p.text.Discard(len(rest))
					c, p.left = '"', []byte(word+`"`)
				}
			}
		}
		out[n] = c
	}
	return len(out), nil
}
