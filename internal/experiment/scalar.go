package experiment

import (
	"errors"
	"fmt"
	"math"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

var (
	integerForm = lazyregexp.New(`^[+-]?(0|[1-9][0-9_]*|0x[0-9a-fA-F]+|0o[0-7]+|0b[01]+)$`)
	decimalForm = lazyregexp.New(`^[+-]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][+-]?[0-9]+)?$`)
)

var (
	errNotFinite = errors.New("want a finite number")
	errRange     = errors.New("want a number between -1.8e308 and 1.8e308")
	errNoNumber  = errors.New("want a number")
	errNotWhole  = errors.New("want a whole number")
)

// parseNumber reads an unquoted number.
func parseNumber(text string) (float64, error) {
	text = strings.Replace(text, "−", "-", 1) // the minus sign of typeset text
	switch strings.ToLower(strings.TrimLeft(text, "+-")) {
	case ".nan", "nan", ".inf", "inf", "infinity":
		return 0, errNotFinite
	}
	if i, ok := parseInteger(text); ok {
		f, _ := new(big.Float).SetInt(i).Float64()
		return f, nil
	}
	if !decimalForm.MatchString(text) {
		return 0, errNoNumber
	}
	f, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return 0, errRange
	}
	return f, nil
}

func parseInteger(text string) (*big.Int, bool) {
	if len(text) > 100 || !integerForm.MatchString(text) {
		return nil, false
	}
	return new(big.Int).SetString(text, 0)
}

// scalar reads an unquoted scalar as a bool or a float64. It returns nil for text, and an error for a number that cannot be used.
func scalar(text string) any {
	switch text {
	case "true", "True", "TRUE":
		return true
	case "false", "False", "FALSE":
		return false
	}
	f, err := parseNumber(text)
	switch err {
	case nil:
		return f
	case errNoNumber:
		return nil
	}
	return err
}

func (n *node) number() (float64, error) {
	if n.kind != plainNode {
		return 0, errNoNumber
	}
	return parseNumber(n.text)
}

// seconds reads a duration such as 1m30s, with or without quotes.
func (n *node) seconds() (float64, error) {
	if n.kind == plainNode || n.kind == quotedNode {
		if d, err := runclock.ParseDuration(n.text); err == nil {
			return d.Seconds(), nil
		}
	}
	return 0, errors.New("want " + runclock.WantDuration)
}

// integer reads a whole number, also one written as 1e4 or 128.0.
func (n *node) integer() (*big.Int, error) {
	if n.kind != plainNode {
		return nil, errNotWhole
	}
	if i, ok := parseInteger(n.text); ok {
		return i, nil
	}
	if groupsWithPoints.MatchString(n.text) { // 2.000 is two thousand in many countries
		return nil, fmt.Errorf("want %s or %s", n.text[:strings.IndexByte(n.text, '.')], strings.ReplaceAll(n.text, ".", ""))
	}
	f, err := parseNumber(n.text)
	if err != nil || f != math.Trunc(f) || math.Abs(f) > 1<<53 {
		return nil, errNotWhole
	}
	i, _ := big.NewFloat(f).Int(nil)
	return i, nil
}

var (
	groupsWithPoints = lazyregexp.New(`^[+-]?[1-9][0-9]{0,2}(\.000)+$`)
	groupsWithCommas = lazyregexp.New(`^[+-]?[1-9][0-9]{0,2}(,[0-9]{3})+$`)
	groupMarks       = strings.NewReplacer(" ", "", "\u00a0", "", "\u202f", "", "'", "", "’", "")
)

// advice says how to write a value that people read as a number but YAML does not; empty for other values.
func (n *node) advice() string {
	if n.kind != plainNode && n.kind != quotedNode {
		return ""
	}
	text := groupMarks.Replace(n.text)
	isNumber := func(text string) bool { _, err := parseNumber(text); return err == nil }
	point, joined := strings.Replace(text, ",", ".", 1), strings.ReplaceAll(text, ",", "")
	switch {
	case groupsWithCommas.MatchString(text) && strings.Count(text, ",") == 1:
		return ": " + point + " or " + joined
	case groupsWithCommas.MatchString(text):
		return ": " + joined
	case isNumber(point) && point != n.text:
		return ": " + point
	case isNumber(text) && n.kind == quotedNode:
		return ", without quotes"
	}
	return ""
}

// truth reads a boolean in any form that people use.
func truth(text string) (value, is bool) {
	switch strings.ToLower(text) {
	case "true", "yes", "on":
		return true, true
	case "false", "no", "off":
		return false, true
	}
	return false, false
}

// freeText has the keys whose value is any text that the user chose. All other keys take words in lower case.
var freeText = []string{"name", "network", "path", "test_path", "params", "metadata", "teacher", "file", "alphabet", "array", "sheet", "labels", "test_labels", "row_weights", "repeats", "separator", "decimal", "encoding"}

// word returns the word that a key was set to, in lower case: Adam is adam. Free text and the names in lists are not changed.
func word(path, text string) string {
	if strings.HasSuffix(path, "]") || slices.Contains(freeText, path[strings.LastIndexByte(path, '.')+1:]) {
		return text
	}
	return strings.ToLower(text)
}

// Duration is a flag for a duration in the usual forms: 90 (seconds), 1m30s, "10 min". value is its default.
func Duration(into *time.Duration, value time.Duration) *runclock.DurationFlag {
	return runclock.DurationVar(into, value)
}
