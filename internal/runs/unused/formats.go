package unused

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// rewrite returns the file of a table, whose format is a value of data.dataset, with placeholders.
func (t table) rewrite(format string, with placeholders) ([]byte, error) {
	switch {
	case format == "csv" && t.sheet.Text != nil:
		return t.rewriteCSV(with)
	case format == "jsonl":
		return t.rewriteJSON(with)
	case format == "parquet":
		return t.rewriteParquet(with)
	}
	return nil, errors.New("its format cannot be written")
}

// replace puts the placeholders of a row into its cells. Empty ones stay empty.
func (p placeholders) replace(cells []string, row int) []string {
	for j, placeholder := range p {
		if j < len(cells) && !isEmpty(cells[j]) {
			cells[j] = placeholder(row)
		}
	}
	return cells
}

// rewriteCSV writes the rows again, and leaves all other lines as they are.
func (t table) rewriteCSV(with placeholders) ([]byte, error) {
	text, encode, err := t.sheet.Text()
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	r, w := csv.NewReader(bytes.NewReader(text)), csv.NewWriter(&out)
	r.Comma, r.LazyQuotes, r.FieldsPerRecord, w.Comma = t.sheet.Separator, true, -1, t.sheet.Separator
	isSame := func(a, b string) bool { return strings.Trim(a, "\" \t") == strings.Trim(b, "\" \t") }
	for row, want := range t.sheet.Rows {
		for {
			from := r.InputOffset()
			record, err := r.Read()
			if err == io.EOF {
				return nil, fmt.Errorf("row %d cannot be written again", row+1)
			} else if err != nil {
				return nil, err
			}
			if len(record) >= len(want) && slices.EqualFunc(record[:len(want)], want, isSame) {
				_ = w.Write(with.replace(record, row)) // cannot fail: it writes to memory
				w.Flush()
				break
			}
			out.Write(text[from:r.InputOffset()])
		}
	}
	out.Write(text[r.InputOffset():])
	return encode(out.Bytes())
}

// jsonToken matches a string, a mark, or a word such as a number. Unlike encoding/json it accepts NaN and Infinity, as the reader of tables does.
var jsonToken = lazyregexp.New(`"(?:[^"\\]|\\.)*"|[][{}:,]|[^][{}:,"\s]+`)

// rewriteJSON replaces the values in the objects of a file, whose columns are named by their paths, such as position.x or embedding.0.
func (t table) rewriteJSON(with placeholders) ([]byte, error) {
	text, err := files.ReadWhole(t.path, files.AnySize)
	if err != nil {
		return nil, err
	}
	columns, replaced := map[string]int{}, map[int]bool{}
	for j := range with {
		columns[t.sheet.Names[j]] = j
	}
	type level struct {
		key     string
		inList  bool
		element int
	}
	var levels []level // from the record on
	row, isKey := -1, false
	out := jsonToken.ReplaceAllStringFunc(string(text), func(token string) string {
		top := len(levels) - 1
		switch {
		case token == "{":
			if isKey = true; top < 0 {
				row++
			}
			levels = append(levels, level{})
		case top < 0:
		case token == "[":
			levels = append(levels, level{key: "0", inList: true})
		case token == "}" || token == "]":
			levels, isKey = levels[:top], false
		case token == ":":
			isKey = false
		case token == "," && levels[top].inList:
			levels[top].element++
			levels[top].key = strconv.Itoa(levels[top].element)
		case token == ",":
			isKey = true
		case isKey:
			_ = json.Unmarshal([]byte(token), &levels[top].key) // The reader has accepted it.
		case token != "null":
			path := make([]string, len(levels))
			for i, l := range levels {
				path[i] = l.key
			}
			if j, isUnused := columns[usertext.Compose(strings.TrimSpace(strings.Join(path, ".")))]; isUnused {
				if token, replaced[j] = with[j](row), true; isWord(token) {
					token = `"` + token + `"`
				}
			}
		}
		return token
	})
	if len(replaced) < len(with) {
		return nil, errors.New("its records cannot be written again")
	}
	return []byte(out), nil
}

// rewriteParquet writes all cells into a new file.
func (t table) rewriteParquet(with placeholders) ([]byte, error) {
	isText, records := make([]bool, len(t.sheet.Names)), make([][]string, len(t.sheet.Rows))
	for i := range records {
		records[i] = with.replace(t.sheet.Row(i), i)
		for j, cell := range records[i] {
			isText[j] = isText[j] || cell != "" && isWord(cell) || len(cell) > 1 && cell[0] == '0' && cell[1] != '.'
		}
	}
	var out bytes.Buffer
	err := datasets.WriteParquet(&out, t.sheet.Names, isText, slices.Values(records))
	return out.Bytes(), err
}
