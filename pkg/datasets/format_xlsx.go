package datasets

import (
	"archive/zip"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// An Excel workbook (.xlsx, ECMA-376) is a zip archive of XML files: the list of sheets, the words that cells share, the styles, and the
// cells of each sheet. Only the style distinguishes a date from a number. Values are read with all stored digits, not as a style displays
// them.

// Limits of workbooks. Excel's own are 1,048,576 rows of 16,384 cells.
const (
	maxSheetRows    = 1 << 20
	maxSheetColumns = 1 << 14
	maxSheetGaps    = 1 << 25 // limit of empty cells between others, which the file leaves out
	maxStrayGaps    = 1 << 22 // limit of all empty cells, if fewer than one cell in a hundred has a value
	maxSheetBytes   = 4 << 30 // limit of a sheet, decompressed
	maxWordBytes    = 1 << 30 // limit of the shared words and of each other part, decompressed
)

// usualWorkbook is the name that Excel gives to the main part. Relationships may name another.
const usualWorkbook = "xl/workbook.xml"

// isWorkbook reports whether the file is an Excel workbook.
func (f File) isWorkbook() bool {
	names := f.archive()
	if slices.Contains(names, usualWorkbook) {
		return true
	}
	if !slices.Contains(names, "_rels/.rels") {
		return false
	}
	w, err := openParts(f.file, f.size)
	return err == nil && w.readSheets() == nil
}

// readWorkbook reads the table on a sheet of a workbook.
func readWorkbook(cfg Config, path string, view View) (*table, error) {
	f, size, err := openFile("xlsx", path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	w, err := openWorkbook(f, size)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	name, note, err := w.choose(cfg.Sheet)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	t, err := decodeCells(cfg, path, view, func() (tables.Cells, error) {
		rows, err := w.open(name)
		if err != nil {
			return tables.Cells{}, fmt.Errorf("%s: %w", path, err)
		}
		return tables.Cells{
			Next: rows.next, Numbers: func() []bool { return rows.numbers },
			Place: func(row, column int) string { return name + "!" + columnName(column) + strconv.Itoa(row) },
		}, nil
	})
	if err == nil && note != "" {
		t.notes = append([]string{note}, t.notes...)
	}
	return t, err
}

// workbook has the parts of a file that all sheets share.
type workbook struct {
	files  map[string]*zip.File // by partName
	main   string               // the part with the list of sheets
	links  []relationship       // of that part
	sheets []sheetAbout
	words  []string // shared words, which cells refer to by their index
	dates  []bool   // for each style, whether it shows a date or a time
	since  time.Time
}

type sheetAbout struct {
	name, file string
	hidden     bool
}

// excelEpoch is day 0. The first 59 days are one day later, because Excel counts a 29 February 1900.
var excelEpoch = time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)

func openWorkbook(r io.ReaderAt, size int64) (*workbook, error) {
	w, err := openParts(r, size)
	if err != nil {
		return nil, err
	}
	for _, read := range []func() error{w.readSheets, w.readWords, w.readStyles} {
		if err := read(); err != nil {
			return nil, err
		}
	}
	return w, nil
}

// openParts lists the parts of a file, and finds the main one.
func openParts(r io.ReaderAt, size int64) (*workbook, error) {
	z, err := zip.NewReader(r, size)
	if err != nil {
		return nil, fmt.Errorf("not an Excel workbook, or a truncated one: %w", err)
	}
	w := &workbook{files: map[string]*zip.File{}, since: excelEpoch}
	for _, e := range z.File {
		w.files[partName(e.Name)] = e
	}
	links, err := w.relationships("")
	if err != nil {
		return nil, err
	}
	w.main = target(links, "officeDocument", usualWorkbook)
	w.links, err = w.relationships(w.main)
	return w, err
}

// partName returns the form in which names of parts are compared: they are URIs, and their case does not matter.
func partName(name string) string {
	if plain, err := url.PathUnescape(name); err == nil {
		name = plain
	}
	return strings.ToLower(strings.TrimPrefix(strings.ReplaceAll(name, `\`, "/"), "/"))
}

// relationship is a link from one part to another (ECMA-376 part 2).
type relationship struct {
	ID     string `xml:"Id,attr"`
	Target string `xml:"Target,attr"`
	Type   string `xml:"Type,attr"`
}

// relationships returns the links of a part, or of the whole file for "". Their targets start at the root of the file.
func (w *workbook) relationships(part string) ([]relationship, error) {
	var all struct {
		Links []relationship `xml:"Relationship"`
	}
	folder, name := path.Split(part)
	err := w.walk(folder+"_rels/"+name+".rels", &all)
	for i, l := range all.Links {
		if !path.IsAbs(l.Target) {
			all.Links[i].Target = path.Join(folder, l.Target)
		}
	}
	return all.Links, err
}

// target returns the part to which the link of a type leads; usual if there is no such link.
func target(links []relationship, kind, usual string) string {
	for _, l := range links {
		if strings.HasSuffix(l.Type, "/"+kind) {
			return l.Target
		}
	}
	return usual
}

// part opens a part of the file; nil if there is none.
func (w *workbook) part(name string, maxBytes uint64) (io.Reader, error) {
	e := w.files[partName(name)]
	if e == nil {
		return nil, nil
	}
	if e.UncompressedSize64 > maxBytes {
		return nil, fmt.Errorf("%s: %d bytes unpacked, want at most %d", name, e.UncompressedSize64, maxBytes)
	}
	r, err := e.Open()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return io.LimitReader(r, int64(maxBytes)), nil // the part may be longer than the archive says; it need not be closed
}

// walk decodes a part into a value.
func (w *workbook) walk(name string, into any) error {
	r, err := w.part(name, maxWordBytes)
	if r == nil || err != nil {
		return err
	}
	if err := xml.NewDecoder(r).Decode(into); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

// readSheets reads the names of the sheets and where their cells are.
func (w *workbook) readSheets() error {
	var book struct {
		About struct {
			From1904 string `xml:"date1904,attr"`
		} `xml:"workbookPr"`
		Sheets []struct {
			Name  string     `xml:"name,attr"`
			State string     `xml:"state,attr"`
			Attrs []xml.Attr `xml:",any,attr"`
		} `xml:"sheets>sheet"`
	}
	if err := w.walk(w.main, &book); err != nil {
		return err
	}
	if book.About.From1904 == "1" || book.About.From1904 == "true" {
		w.since = time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC)
	}
	for _, s := range book.Sheets {
		id := ""
		for _, a := range s.Attrs {
			if a.Name.Local == "id" {
				id = a.Value
			}
		}
		for _, l := range w.links {
			if l.ID == id && strings.HasSuffix(l.Type, "/worksheet") && w.files[partName(l.Target)] != nil {
				w.sheets = append(w.sheets, sheetAbout{s.Name, l.Target, s.State == "hidden" || s.State == "veryHidden"})
			}
		}
	}
	if len(w.sheets) == 0 {
		return errors.New("a workbook without sheets of cells")
	}
	return nil
}

// readWords reads the words that cells share. A word with mixed formatting is split into pieces.
func (w *workbook) readWords() error {
	name := target(w.links, "sharedStrings", "xl/sharedStrings.xml")
	r, err := w.part(name, maxWordBytes)
	if r == nil || err != nil {
		return err
	}
	dec := xml.NewDecoder(r)
	for {
		token, err := dec.RawToken()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if e, ok := token.(xml.StartElement); ok && e.Name.Local == "si" {
			word, err := textWithin(dec, "si")
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			w.words = append(w.words, word)
		}
	}
}

// textWithin returns the text of all elements t up to the closing tag end. It leaves out phonetic guides (rPh).
func textWithin(dec *xml.Decoder, end string) (string, error) {
	var text strings.Builder
	in, spoken := false, false
	for {
		token, err := dec.RawToken()
		if err == io.EOF {
			err = io.ErrUnexpectedEOF
		}
		if err != nil {
			return "", err
		}
		switch e := token.(type) {
		case xml.StartElement:
			in, spoken = e.Name.Local == "t", spoken || e.Name.Local == "rPh"
		case xml.EndElement:
			switch e.Name.Local {
			case end:
				return text.String(), nil
			case "rPh":
				spoken = false
			}
			in = false
		case xml.CharData:
			if in && !spoken {
				text.Write(e)
			}
		}
	}
}

// readStyles finds the styles that show dates.
func (w *workbook) readStyles() error {
	var styles struct {
		Formats []struct {
			ID   int    `xml:"numFmtId,attr"`
			Code string `xml:"formatCode,attr"`
		} `xml:"numFmts>numFmt"`
		Cells []struct {
			Format int `xml:"numFmtId,attr"`
		} `xml:"cellXfs>xf"`
	}
	if err := w.walk(target(w.links, "styles", "xl/styles.xml"), &styles); err != nil {
		return err
	}
	own := map[int]bool{}
	for _, f := range styles.Formats {
		own[f.ID] = showsDate(f.Code)
	}
	for _, c := range styles.Cells {
		date, known := own[c.Format]
		if !known { // built-in formats have only a number
			date = c.Format >= 14 && c.Format <= 22 || c.Format >= 27 && c.Format <= 36 || c.Format >= 45 && c.Format <= 47 || c.Format >= 50 && c.Format <= 58
		}
		w.dates = append(w.dates, date)
	}
	return nil
}

// showsDate reports whether a format code has parts of a date or a time: letters outside of quotes and brackets (which name colours and
// countries) and not after a backslash.
func showsDate(code string) bool {
	code, _, _ = strings.Cut(code, ";") // the other sections are for negative numbers, 0 and text
	for i := 0; i < len(code); i++ {
		switch c := code[i]; c {
		case '\\', '_', '*':
			i++
		case '"':
			end := strings.IndexByte(code[i+1:], '"')
			if end < 0 {
				return false
			}
			i += end + 1
		case '[':
			end := strings.IndexByte(code[i:], ']')
			if end < 0 {
				return false
			}
			if within := strings.ToLower(code[i+1 : i+end]); strings.Trim(within, "hms") == "" { // elapsed time, such as [h]
				return true
			}
			i += end
		case 'd', 'D', 'm', 'M', 'y', 'Y', 'h', 'H', 's', 'S':
			return true
		case 'G', 'g': // General
			if len(code)-i >= 7 && strings.EqualFold(code[i:i+7], "general") {
				i += 6
			}
		}
	}
	return false
}

// choose picks the sheet with the given name, or the first that has numbers. note lists others with numbers.
func (w *workbook) choose(name string) (sheet, note string, err error) {
	var names, filled []string
	for _, s := range w.sheets {
		names = append(names, s.name)
		if s.name == name {
			return name, "", nil
		}
		if name != "" || s.hidden {
			continue
		}
		rows, err := w.open(s.name)
		if err != nil {
			return "", "", err
		}
		for err == nil {
			var cells []string
			if cells, err = rows.next(); slices.ContainsFunc(cells, isNumber) {
				filled = append(filled, s.name)
				break
			}
		}
		if err != nil && err != io.EOF {
			return "", "", err
		}
	}
	switch {
	case name != "":
		return "", "", advice.Keyf("data.sheet", "%q: not in the workbook, which has %s", name, listed(names))
	case len(filled) == 0:
		return "", "", fmt.Errorf("no sheet has numbers, of those that are not hidden: data.sheet names one of %s", listed(names))
	case len(filled) > 1:
		note = fmt.Sprintf("sheet %s was read; data.sheet chooses another: %s", filled[0], listed(filled[1:]))
	}
	return filled[0], note, nil
}

func isNumber(cell string) bool {
	_, err := strconv.ParseFloat(cell, 64)
	return err == nil
}
