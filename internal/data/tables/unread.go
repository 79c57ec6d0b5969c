package tables

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// This file keeps the columns that are no data but may name the subjects of the rows: identifiers, text, and those that a key leaves out.

// unreadColumn is such a column while it is read.
type unreadColumn struct {
	dependence.Candidate
	field int
}

// IsIdentifier reports whether the name of a column is typical of identifiers.
func IsIdentifier(column string) bool { return identifiers.MatchString(column) }

// WordValue returns the number that stands for a word in [dependence.Candidate.Values]; NaN for the empty one.
func WordValue(word string) float64 {
	const droppedBits = 11 // A float64 has the others.
	if word == "" {
		return math.NaN()
	}
	return float64(dependence.Word(usertext.UnescapeFormula(word)) >> droppedBits)
}

// planUnread chooses the columns for [Options.Subject]. isRead marks the fields that are data.
func (b *rows) planUnread(sample []record, isRead map[int]bool) error {
	const maxColumns = 16
	add := func(field int) {
		name := b.head.names[field]
		b.unread = append(b.unread, &unreadColumn{dependence.Candidate{Name: name, IsIdentifier: IsIdentifier(name)}, field})
	}
	if b.Subject != dependence.SubjectAuto {
		if field := indexOf(b.head.names, b.Subject); field >= 0 {
			add(field)
		} else if b.Subject != "" && !b.Other {
			return refuse(b.head.at, Keys{}, "data.subject: no column %q, the file has %s", b.Subject, listed(b.head.names))
		}
		return nil
	}
	isFraction := func(cell string) bool { return !allDigits(cell) && kindOf(cell) == number }
	for field := range b.head.names {
		isLabel := b.label != nil && !b.label.chosen && b.label.field == field
		if !isRead[field] && !isLabel && !slices.ContainsFunc(b.present(sample[:min(len(sample), minJudged)], field), isFraction) {
			add(field)
		}
	}
	order := func(c *unreadColumn) int {
		if c.IsIdentifier || dependence.NamesSubjects(c.Name) {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(b.unread, func(a, c *unreadColumn) int { return cmp.Compare(order(a), order(c)) })
	b.unread = b.unread[:min(len(b.unread), maxColumns)]
	return nil
}

// add appends the cell of a row.
func (c *unreadColumn) add(fields []string) {
	v := math.NaN()
	if c.field < len(fields) && !isMissing(tidy(fields[c.field])) {
		cell := tidy(fields[c.field])
		var err error
		if v, err = strconv.ParseFloat(cell, 64); err != nil || !(math.Abs(v) < 1<<53) {
			v, c.IsWord = WordValue(cell), true
		}
	}
	c.Values = append(c.Values, v)
}

// finishUnread returns [Table.Unread].
func (b *rows) finishUnread() (out []dependence.Candidate) {
	for _, c := range b.unread {
		c.Values = c.Values[:b.n]
		out = append(out, c.Candidate)
	}
	return out
}
