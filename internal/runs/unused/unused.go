// Package unused makes copies of an experiment's tables without the values of the columns that its model does not use: those that the user
// has left out, names, free text and identifiers.
//
//	copies, err := unused.Withhold(cfg)
//	for path, content := range copies.Files {
//		fmt.Println(path, "without", copies.Columns, "has", len(content), "bytes")
//	}
//
// The columns stay, with placeholders, so the experiment needs no other keys. The copies are read once more to prove that they give the same
// rows.
package unused

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Copies are tables with placeholders in their unused columns.
type Copies struct {
	Columns []string          // their names; nil if all are used
	Files   map[string][]byte // by the paths of the originals
}

// table is a file of data.path or data.test_path.
type table struct {
	path, key string
	sheet     *cells.Sheet
	unused    []int // indices of its columns
	subject   int   // the one among these that names the subjects; −1 for none
}

// Withhold returns the copies for an experiment. There are none for data that are no tables or cannot be read. After an error, as for a
// workbook, the result has only the names.
func Withhold(cfg *experiment.Config) (Copies, error) {
	if !slices.Contains([]string{"csv", "jsonl", "parquet", "xlsx"}, cfg.Data.Dataset) {
		return Copies{}, nil
	}
	data, test, err := model.ReadRows(cfg)
	if err != nil || !leavesOut(cfg.Data, data) {
		return Copies{}, nil
	}
	tables, err := readTables(cfg, data)
	var copies Copies
	for _, t := range tables {
		for _, j := range t.unused {
			if name := t.sheet.Names[j]; !slices.Contains(copies.Columns, name) {
				copies.Columns = append(copies.Columns, name)
			}
		}
	}
	if err != nil || copies.Columns == nil {
		return copies, err
	}
	pseudonyms := makePseudonyms(tables)
	// A column that was left out for its many values needs as many placeholders. Others would become categories or classes by them.
	for _, allDiffer := range []bool{false, true} {
		files, rows := map[string][]byte{}, 0
		for _, t := range tables {
			cells := t.makePlaceholders(rows, allDiffer)
			if t.subject >= 0 {
				cells[t.subject] = func(row int) string {
					cell := strings.TrimSpace(t.sheet.Row(row)[t.subject])
					return cmp.Or(pseudonyms[cell], cell)
				}
			}
			if files[t.path], err = t.rewrite(cfg.Data.Dataset, cells); err != nil {
				return copies, fmt.Errorf("%s: %w", t.path, err)
			}
			rows += len(t.sheet.Rows)
		}
		if err = checkSameRows(cfg, tables, files, data, test); err == nil {
			copies.Files = files
			break
		}
	}
	return copies, err
}

// leavesOut reports whether the reader may have left columns out. It spares other tables from being read as text.
func leavesOut(keys datasets.Config, data *datasets.Dataset) bool {
	return keys.LeaveOut != nil || keys.Columns != nil || slices.ContainsFunc(data.Notes, func(note string) bool { return strings.Contains(note, "left out") })
}

// readTables reads the cells of all files, and finds the columns that are no part of the training rows.
func readTables(cfg *experiment.Config, data *datasets.Dataset) (tables []table, err error) {
	of := cfg.Data
	used := append(datasets.FileColumns(data.Columns, data.Categories), of.Labels, of.TestLabels, of.RowWeights, of.Repeats)
	if x := data.Context; x != nil {
		used = slices.Concat(used, of.Context, datasets.FileColumns(x.Columns, x.Categories))
	}
	for _, file := range cfg.DataFiles() {
		if file.Key != "data.path" && file.Key != "data.test_path" {
			continue
		}
		paths, err := rowset.FindFiles(file.At, datasets.IsJunk)
		if err != nil {
			return tables, err
		}
		if paths == nil {
			paths = []string{file.At}
		}
		for _, path := range paths {
			keys := datasets.Config{Dataset: of.Dataset, Path: path, Sheet: of.Sheet, Separator: of.Separator, Decimal: of.Decimal, Encoding: of.Encoding,
				Comments: of.Comments, Multiline: of.Multiline, EarlierText: of.EarlierText, Skip: of.Skip, Header: of.Header, MissingValues: of.MissingValues, States: of.States}
			rows, err := datasets.AboutOf(data, nil).ToScore(keys, cfg.Seed, "", datasets.View{Flat: true, Gaps: "fill"})
			if err != nil {
				return tables, err
			}
			if rows.Sheet == nil {
				return tables, fmt.Errorf("%s: its cells cannot be read as text", path)
			}
			t := table{path: path, key: file.Key, sheet: rows.Sheet, subject: -1}
			for j, name := range t.sheet.Names {
				isNamed := slices.ContainsFunc(used, func(u string) bool {
					return u != "" && usertext.Fold(u) == usertext.Fold(name) || u == strconv.Itoa(j+1)
				})
				cells := t.listCells(j)
				isClass := of.Labels == "" && data.ClassNames != nil && !slices.ContainsFunc(cells, func(cell string) bool { return !slices.Contains(data.ClassNames, usertext.Compose(cell)) })
				if !isNamed && !isClass && !slices.Contains(t.sheet.Fields, j) && len(cells) > 0 {
					t.unused = append(t.unused, j)
					if data.Split != nil && name == data.Split.Subject {
						t.subject = j
					}
				}
			}
			tables = append(tables, t)
		}
	}
	return tables, nil
}

// listCells returns the cells of column j that are not empty.
func (t table) listCells(j int) (cells []string) {
	for _, row := range t.sheet.Rows {
		if j < len(row) && !isEmpty(row[j]) {
			cells = append(cells, strings.TrimSpace(row[j]))
		}
	}
	return cells
}

func isEmpty(cell string) bool { return strings.TrimSpace(cell) == "" }

// placeholders has a function for each unused column, by its index, that returns the cell of a row.
type placeholders map[int]func(row int) string

const withheld = "withheld"

// makePlaceholders numbers the rows, after so many earlier ones, in columns of numbers. Text becomes one word, or a word for each row if most
// cells differ.
func (t table) makePlaceholders(earlier int, allDiffer bool) placeholders {
	out := placeholders{}
	for _, j := range t.unused {
		cells := t.listCells(j)
		switch {
		case !slices.ContainsFunc(cells, isWord):
			out[j] = func(row int) string { return strconv.Itoa(earlier + row + 1) }
		case allDiffer || 2*len(slices.Compact(slices.Sorted(slices.Values(cells)))) > len(cells):
			out[j] = func(row int) string { return numberedWord(earlier + row) }
		default:
			out[j] = func(int) string { return withheld }
		}
	}
	return out
}

// numberedWord returns a placeholder without digits, which could be read as a number with a unit.
func numberedWord(n int) string {
	return withheld + "-" + strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, strconv.Itoa(n))
}

// makePseudonyms returns a placeholder for each subject, since the split needs to know which rows belong together. Numbers become their
// ranks, and words are numbered as they appear.
func makePseudonyms(tables []table) map[string]string {
	var names []string
	for _, t := range tables {
		if t.subject >= 0 {
			names = append(names, slices.DeleteFunc(t.listCells(t.subject), datasets.IsMissing)...)
		}
	}
	areWords := slices.ContainsFunc(names, isWord)
	if !areWords {
		value := func(name string) float64 {
			v, _ := strconv.ParseFloat(name, 64) // It is no word.
			return v
		}
		slices.SortFunc(names, func(a, b string) int { return cmp.Compare(value(a), value(b)) })
	}
	pseudonyms := map[string]string{}
	for _, name := range names {
		switch {
		case pseudonyms[name] != "":
		case areWords:
			pseudonyms[name] = numberedWord(len(pseudonyms))
		default:
			pseudonyms[name] = strconv.Itoa(len(pseudonyms) + 1)
		}
	}
	return pseudonyms
}

func isWord(cell string) bool {
	_, err := strconv.ParseFloat(cell, 64)
	return err != nil
}

// checkSameRows returns an error unless the experiment gets its training and test rows from the new contents of its tables too.
func checkSameRows(cfg *experiment.Config, tables []table, files map[string][]byte, data, test *datasets.Dataset) (err error) {
	scratch, err := os.MkdirTemp("", "kelvin-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	paths := map[string][]string{}
	for i, t := range tables {
		path := filepath.Join(scratch, rowset.Numbered(i, t.path))
		if err := os.WriteFile(path, files[t.path], 0o600); err != nil {
			return err
		}
		paths[t.key] = append(paths[t.key], path)
	}
	copied := cfg.Clone()
	keys := copied.Data.Files()
	for i, file := range cfg.DataFiles() {
		switch of := paths[file.Key]; len(of) {
		case 0:
			if *keys[i].Value, err = filepath.Abs(file.At); err != nil {
				return err
			}
		case 1:
			*keys[i].Value = of[0]
		default:
			*keys[i].Value = rowset.List(of)
		}
	}
	again, testAgain, err := model.ReadRows(copied)
	if err != nil || datasets.Checksum(again, again.Validation, testAgain) != datasets.Checksum(data, data.Validation, test) ||
		!slices.Equal(again.Columns, data.Columns) || !slices.Equal(again.ClassNames, data.ClassNames) {
		return errors.New("the table gives other rows without their values")
	}
	return nil
}
