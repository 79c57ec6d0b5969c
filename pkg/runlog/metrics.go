package runlog

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"

	"github.com/parquet-go/jsonlite"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// Line returns the record as a line of the metrics file, without the newline. The record must be valid for Write.
func (r Record) Line() []byte {
	line := appendLine(nil, r)
	return line[:len(line)-1]
}

// appendLine appends a checked record as one line of JSON. Equal records give equal bytes.
func appendLine(b []byte, r Record) []byte {
	b = append(b, `{"step":`...)
	b = strconv.AppendInt(b, int64(r.Step), 10)
	b = append(b, `,"seconds":`...)
	b = strconv.AppendFloat(b, r.Seconds, 'f', 3, 64)
	for _, v := range r.Values {
		b = append(b, `,"`...)
		b = append(b, v.Key...)
		b = append(b, `":`...)
		if v.List == nil {
			b = appendNumber(b, v.Number)
			continue
		}
		b = append(b, '[')
		for i, x := range v.List {
			if i > 0 {
				b = append(b, ',')
			}
			b = appendNumber(b, x)
		}
		b = append(b, ']')
	}
	return append(b, '}', '\n')
}

// appendNumber writes the shortest decimal that is read back as x. Counts have no exponent, other numbers are as with %g.
func appendNumber(b []byte, x float64) []byte {
	if x == float64(int64(x)) && x > -1e15 && x < 1e15 {
		return strconv.AppendInt(b, int64(x), 10)
	}
	return strconv.AppendFloat(b, x, 'g', -1, 64)
}

// ParseRecord reads a record in the form of metrics files and coordinators: an object of numbers and lists of numbers.
func ParseRecord(line []byte) (Record, error) {
	r, err := parseLine(line)
	if err != nil {
		return r, fmt.Errorf("runlog: a record: %w", err)
	}
	return r, nil
}

// parseLine reads one line, without its newline, back into a record with its values in the order of the file. Package jsonlite reads numbers
// and lists in a quarter of the time that package json takes, but it overlooks some faults of the syntax.
func parseLine(line []byte) (r Record, err error) {
	if !json.Valid(line) {
		return r, lineError(line)
	}
	in := jsonlite.Iterate(string(line))
	if in.Next(); in.Kind() != jsonlite.Object {
		return r, fmt.Errorf("%s, want an object", line)
	}
	hasStep := false
	for key := range in.Object {
		raw, err := in.Value()
		if err != nil {
			return r, err
		}
		v := Value{Key: key}
		switch {
		case key == "step":
			r.Step, err = strconv.Atoi(raw.JSON())
			hasStep = true
		case key == "seconds":
			r.Seconds, err = number(raw)
		case raw.Kind() == jsonlite.Array:
			v.List = make([]float64, 0, raw.Len())
			for each := range raw.Array {
				x, wrong := number(each)
				v.List, err = append(v.List, x), errors.Join(err, wrong)
			}
		default:
			v.Number, err = number(raw)
		}
		if err != nil {
			return r, fmt.Errorf("%s: %s, want a number or a list of numbers", key, raw.JSON())
		}
		if key != "step" && key != "seconds" {
			r.Values = append(r.Values, v)
		}
	}
	if !hasStep {
		return r, errors.New("no step")
	}
	return r, nil
}

func number(v *jsonlite.Value) (float64, error) {
	if v.Kind() != jsonlite.Number {
		return 0, errors.New("not a number")
	}
	return strconv.ParseFloat(v.JSON(), 64)
}

// lineError explains what is wrong with a line that is not one JSON value.
func lineError(line []byte) error {
	dec := json.NewDecoder(bytes.NewReader(line))
	var first json.RawMessage
	switch err := dec.Decode(&first); err {
	case nil:
		return errors.New("more than one object")
	case io.EOF, io.ErrUnexpectedEOF:
		return errors.New("the line ends too early")
	default:
		return err
	}
}

// scan reads the lines of a metrics file. If the last line has no newline or is not a record, a crash has cut it off: scan returns its
// length as torn. Any other line that is not a record is an error.
func scan(r io.Reader, path string, each func(rec Record, bytes int)) (torn int, err error) {
	in := bufio.NewReaderSize(r, 1<<16)
	var bad error
	badBytes := 0
	for number := 1; ; number++ {
		line, err := files.ReadLine(in)
		if err == io.EOF {
			return badBytes + len(line), nil
		}
		if err != nil {
			return 0, fmt.Errorf("%s: line %d: %w", path, number, err)
		}
		if bad != nil { // the bad line was not the last one
			return 0, bad
		}
		rec, err := parseLine(line[:len(line)-1])
		if err != nil {
			bad, badBytes = fmt.Errorf("%s: line %d: %w", path, number, err), len(line)
			continue
		}
		each(rec, len(line))
	}
}

// repair removes incomplete records and those after a step, and leaves the file position at the new end. The next record must come
// after lastStep.
func repair(f *os.File, path string, step int) (size int64, lastStep int, rec Recovered, err error) {
	lastStep = step - 1
	previous := -1
	var order error
	rec.TornBytes, err = scan(f, path, func(r Record, bytes int) {
		if r.Step <= previous && order == nil {
			order = fmt.Errorf("%s: step %d after step %d, want increasing steps", path, r.Step, previous)
		}
		previous = r.Step
		if r.Step > step {
			rec.Dropped++
			return
		}
		size += int64(bytes)
		lastStep = max(lastStep, r.Step)
	})
	if err = errors.Join(err, order); err != nil {
		return 0, 0, rec, err
	}
	if rec != (Recovered{}) {
		if err := errors.Join(f.Truncate(size), f.Sync()); err != nil {
			return 0, 0, rec, err
		}
	}
	_, err = f.Seek(size, io.SeekStart)
	return size, lastStep, rec, err
}

// ReadMetrics reads the metrics of a run, which may still be running: an incomplete last line is ignored.
func ReadMetrics(dir string) ([]Record, error) {
	path := filepath.Join(dir, MetricsFile)
	f, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("runlog: %w", err)
	}
	defer f.Close()
	var records []Record
	if _, err := scan(f, path, func(r Record, _ int) { records = append(records, r) }); err != nil {
		return nil, fmt.Errorf("runlog: %w", err)
	}
	return records, nil
}

// Series collects the numbers under a key with their steps, and skips records without the key.
func Series(records []Record, key string) (steps, numbers []float64) {
	for _, r := range records {
		if x, ok := r.Number(key); ok {
			steps = append(steps, float64(r.Step))
			numbers = append(numbers, x)
		}
	}
	return steps, numbers
}

// ListSeries collects the lists under a key, one series for each index in the list: numbers[i] at steps[i]. If some records have shorter
// lists, the last series are shorter.
func ListSeries(records []Record, key string) (steps, numbers [][]float64) {
	for _, r := range records {
		list, _ := r.List(key)
		for i, x := range list {
			if i == len(numbers) {
				steps, numbers = append(steps, nil), append(numbers, nil)
			}
			steps[i] = append(steps[i], float64(r.Step))
			numbers[i] = append(numbers[i], x)
		}
	}
	return steps, numbers
}
