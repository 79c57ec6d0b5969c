package autoconfig

import (
	"bytes"
	"encoding/csv"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// This file chooses the keys for a data frame of Python. Unlike a file, a frame says which of its columns are text and which are categories.

// Frame has the facts about a data frame.
type Frame struct {
	Rows     int          `json:"rows"`
	Names    []string     `json:"names"`     // of all columns
	Texts    []TextColumn `json:"texts"`     // those that are modelled, unless data.categories has their names
	HasDates bool         `json:"has_dates"` // or durations, among those that are modelled
	Asked    []string     `json:"asked"`     // data.categories: names, and patterns with *
	// DefaultModel says that no kind of model or loss is given.
	DefaultModel bool `json:"default_model"`
}

// TextColumn is a column of text or of categories.
type TextColumn struct {
	Name       string   `json:"name"`
	IsCategory bool     `json:"is_category"` // by its dtype
	Words      []string `json:"words"`       // its distinct values
	Unique     int      `json:"unique"`      // the number of these that occur once
}

// FrameKeys has data.dataset, in which the frame is to be written, and data.categories.
type FrameKeys struct {
	Dataset    string   `json:"dataset"`
	Categories []string `json:"categories"`
}

var (
	numberForm   = lazyregexp.New(`^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?$`)
	timeForm     = lazyregexp.New(`^\d+([-/.]\d+[-/.]\d+|:\d\d)[-+:.\d TZ]*$`)
	amountForm   = lazyregexp.New(`^\D{0,5}\d[\d.,'\s\p{Z}]*(\D.{0,23})?$`) // perhaps a number with a unit or with separators
	codeForm     = lazyregexp.New(`^0\d+$`)                                 // digits that a number would lose
	longCodeForm = lazyregexp.New(`^\d{4,}$`)
	rankForm     = lazyregexp.New(`^\d+\+$`)
)

// ForFrame chooses the keys. Categories that look like numbers are always modelled as categories. Words are if Asked selects them; without
// it, the default model takes them only beside such codes, ranks or dates, see [frontEnd]. An error is that of writing into the folder scratch.
func ForFrame(f Frame, scratch string) (FrameKeys, error) {
	keys := FrameKeys{Dataset: "jsonl"}
	for _, name := range f.Asked {
		if !strings.Contains(name, "*") || slices.Contains(f.Names, name) {
			keys.Categories = append(keys.Categories, name)
		}
	}
	var unasked []string
	for _, c := range f.Texts {
		amounts, err := c.hasAmounts(scratch)
		asked := slices.ContainsFunc(f.Asked, func(pattern string) bool { return matches(pattern)(c.Name) })
		switch {
		case err != nil:
			return keys, err
		case amounts: // Only the reader of CSV converts them.
			keys.Dataset = "csv"
		case !c.repeats(f.Rows):
		case c.hasCodes(), c.hasRanks() && f.DefaultModel, asked && !c.staysQuantity():
			keys.Categories = append(keys.Categories, c.Name)
		case !c.isQuantity():
			unasked = append(unasked, c.Name)
		}
	}
	if (program.modelsWords || keys.Categories != nil || f.HasDates) && f.DefaultModel && len(f.Asked) == 0 {
		keys.Categories = append(keys.Categories, unasked...)
	}
	for _, pattern := range f.Asked { // The training reports one that matches nothing.
		if pattern != "*" && !slices.ContainsFunc(keys.Categories, matches(pattern)) {
			keys.Categories = append(keys.Categories, pattern)
		}
	}
	return keys, nil
}

// matches returns the test of a name for a pattern with *.
func matches(pattern string) func(name string) bool {
	return regexp.MustCompile(`(?is)^` + strings.ReplaceAll(regexp.QuoteMeta(pattern), `\*`, ".*") + `$`).MatchString
}

func every(words []string, is func(string) bool) bool {
	return !slices.ContainsFunc(words, func(word string) bool { return !is(word) })
}

// repeats reports whether the column has neither names nor free text. Programs rely on these limits, whatever those of files are.
func (c TextColumn) repeats(rows int) bool {
	const maxUnique, minJudged = 2.0 / 3, 20
	return float64(c.Unique) <= maxUnique*float64(rows) || len(c.Words) < rows && rows < minJudged
}

func (c TextColumn) isNumeric() bool { return every(c.Words, numberForm.MatchString) }

func (c TextColumn) hasCodes() bool {
	return c.isNumeric() && (c.IsCategory || slices.ContainsFunc(c.Words, codeForm.MatchString))
}

func (c TextColumn) hasRanks() bool {
	return slices.ContainsFunc(c.Words, rankForm.MatchString) && slices.ContainsFunc(c.Words, numberForm.MatchString)
}

// isQuantity reports whether the column has numbers or times as text.
func (c TextColumn) isQuantity() bool {
	return !c.IsCategory && (c.isNumeric() || every(c.Words, timeForm.MatchString))
}

// staysQuantity reports whether a pattern does not make categories of these. It does for few times, and for digits such as postcodes.
func (c TextColumn) staysQuantity() bool {
	likeCodes := every(c.Words, func(word string) bool { return longCodeForm.MatchString(word) && len(word) == len(c.Words[0]) })
	return c.isQuantity() && (len(c.Words) > states.MaxValues || c.isNumeric() && !likeCodes)
}

// hasAmounts reports whether the reader of CSV takes the words for numbers, although they are not plain ones or times.
func (c TextColumn) hasAmounts(scratch string) (bool, error) {
	// Words without a digit may mark missing values.
	cells := slices.DeleteFunc(slices.Clone(c.Words), func(word string) bool { return !strings.ContainsFunc(word, unicode.IsDigit) })
	isPlain := func(cell string) bool { return numberForm.MatchString(cell) || timeForm.MatchString(cell) }
	if 2*len(cells) <= len(c.Words) || !every(cells, amountForm.MatchString) || every(cells, isPlain) {
		return false, nil
	}
	var text bytes.Buffer
	if err := csv.NewWriter(&text).WriteAll(slices.Collect(slices.Chunk(append([]string{"column"}, cells...), 1))); err != nil {
		return false, err
	}
	data := datasets.Config{Dataset: "csv", Path: "column.csv", Separator: "comma", Missing: "keep"}
	if err := os.WriteFile(filepath.Join(scratch, data.Path), text.Bytes(), 0o600); err != nil {
		return false, err
	}
	_, refused := datasets.Whole(data, 0, scratch)
	return refused == nil, nil
}
