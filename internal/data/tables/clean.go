package tables

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"strings"
	"unicode"
	"unicode/utf8"
)

// cleaner changes a text so that a CSV reader can handle its quotes: those in comments, which need not come in pairs, become apostrophes,
// and ="001", with which spreadsheets keep a number as text, becomes " 001". Every byte keeps its position.
type cleaner struct {
	text   *bufio.Reader
	keeps  func(line []byte) bool // reports whether a line that begins like a comment is left as it is
	rest   []byte                 // the part of a line that has not been read yet
	begun  bool                   // the next byte does not begin a line
	remark bool                   // the line is a comment
	quoted bool                   // the next byte is within quotes
}

func newCleaner(text io.Reader, keeps func(line []byte) bool) *cleaner {
	return &cleaner{text: bufio.NewReaderSize(text, 1<<16), keeps: keeps}
}

// keepsQuotes reports whether a line that begins like a comment may be a row, whose quotes must stay. That takes the layout to tell.
func (t *reader) keepsQuotes(line []byte) bool {
	if t.Comments == NoComments {
		return true
	}
	if t.layout.width == 0 || t.Comments == AllComments {
		return false
	}
	line = bytes.TrimSpace(line)
	if line[0] != ';' && !bytes.Contains(line, []byte(`"`)) {
		return true
	}
	fields, err := newRecords(bytes.NewReader(line), t.comma).Read()
	if isProse(string(line)) {
		return err == nil && t.layout.fits(fields, 1)
	}
	if err != nil { // its last cell may go on in the next line
		_, err = newRecords(strings.NewReader(string(line)+`"`), t.comma).Read()
	}
	return err == nil
}

func (c *cleaner) Read(p []byte) (int, error) {
	if len(c.rest) == 0 {
		line, err := c.text.ReadSlice('\n')
		if len(line) == 0 && !errors.Is(err, bufio.ErrBufferFull) {
			return 0, err
		}
		c.clean(line)
		c.rest = line // valid until the next line is read
	}
	n := copy(p, c.rest)
	c.rest = c.rest[n:]
	return n, nil
}

// clean changes a line, or part of a long line.
func (c *cleaner) clean(line []byte) {
	if !c.begun {
		c.remark = !c.quoted && beginsRemark(line) && !c.keeps(line)
	}
	c.begun = line[len(line)-1] != '\n'
	if c.remark {
		if at := bytes.IndexByte(line, ';'); at >= 0 && len(bytes.TrimSpace(line[:at])) == 0 {
			line[at] = '#' // which no table uses between cells
		}
		for i, b := range line {
			if b == '"' {
				line[i] = '\''
			}
		}
		return
	}
	for i := bytes.IndexByte(line, '"'); i >= 0 && i < len(line); i++ {
		if line[i] != '"' {
			continue
		}
		if !c.quoted && i > 0 && line[i-1] == '=' && (i == 1 || bytes.IndexByte([]byte(",;\t| "), line[i-2]) >= 0) {
			line[i-1], line[i] = '"', ' '
		}
		c.quoted = !c.quoted
	}
}

// beginsRemark reports whether a line is a comment. If semicolons separate the cells, a row may begin with one: it is a comment only if a
// space and words follow.
func beginsRemark(line []byte) bool {
	line = bytes.TrimSpace(line)
	if len(line) < 2 || line[0] != ';' {
		return len(line) > 1 && isComment(string(line[:min(len(line), 12)]))
	}
	next, _ := utf8.DecodeRune(bytes.TrimLeft(line, "; "))
	return line[1] == ' ' && unicode.IsLetter(next)
}

// needsCleaning reports whether a cleaner would change the text.
func needsCleaning(text []byte) bool {
	if bytes.Contains(text, []byte(`="`)) {
		return true
	}
	for line := range bytes.Lines(text) {
		if beginsRemark(line) {
			return true
		}
	}
	return false
}

// cleaned returns the text after a cleaner.
func cleaned(text []byte, keeps func(line []byte) bool) []byte {
	out := bytes.Clone(text)
	c := &cleaner{keeps: keeps}
	for line := range bytes.Lines(out) {
		c.clean(line)
	}
	return out
}
