package datasets

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
)

// Aligned sequences are read from FASTA, Stockholm (used by Pfam, Rfam and HMMER), Clustal, PHYLIP and plain lines. Each reader returns
// names and rows of letters; readAligned then interprets the letters in the same way for all formats.

// alignedFormat is a file format for aligned sequences.
type alignedFormat struct {
	name string
	// begins reports whether a text is in this format. It gets the first lines without remarks; the last line may be incomplete.
	begins func(lines []string) bool
	// read adds the lines that it leaves out as comments to a count.
	read func(r io.Reader, comments *int) (names, sequences []string, err error)
}

func alignedFormats() []alignedFormat {
	return []alignedFormat{
		{"FASTA", func(lines []string) bool { return strings.HasPrefix(lines[0], ">") }, fastaRecords},
		{"Stockholm", func(lines []string) bool { return strings.HasPrefix(lines[0], "# STOCKHOLM") }, stockholmRecords},
		{"Clustal", func(lines []string) bool { return isClustal(lines[0]) }, clustalRecords},
		{"PHYLIP", isPHYLIP, phylipRecords},
		{"lines", isPlainAlignment, plainRecords},
	}
}

func isClustal(line string) bool {
	line = strings.Join(strings.Fields(line), " ") // text copied from a page has no-break spaces
	return strings.HasPrefix(line, "CLUSTAL ") || strings.HasPrefix(line, "CLUSTALW ") || strings.HasPrefix(line, "MUSCLE (") || strings.HasPrefix(line, "PROBCONS version") ||
		strings.HasPrefix(line, "T-COFFEE") || strings.HasPrefix(line, "MSAPROBS version")
}

// isPHYLIP reports whether a text starts with two numbers, followed by a name with letters: a table would continue with numbers.
func isPHYLIP(lines []string) bool {
	if _, _, ok := phylipHead(lines[0]); !ok || len(lines) < 2 {
		return false
	}
	fields := strings.Fields(lines[1])
	if len(fields) < 2 { // a name alone, or without a space between
		return len(fields) == 1 && isSequence(fields[0])
	}
	return !slices.ContainsFunc(fields[1:], func(s string) bool { return !isSequence(s) })
}

// isSequence reports whether a word can be part of an aligned sequence.
func isSequence(word string) bool {
	return hasLower(word) || hasUpper(word) || strings.Trim(word, "-.?*~") == ""
}

// isRemark reports whether a line above an alignment is not part of it: a comment, or a program's note such as #A3M# or the lengths that
// ColabFold writes.
func isRemark(line string) bool {
	return line == "" || line[0] == ';' || line[0] == '!' || line[0] == '%' || strings.HasPrefix(line, "//") || line[0] == '#' && !strings.HasPrefix(line, "# STOCKHOLM")
}

// maxRemarks limits the text before an alignment, in bytes.
const maxRemarks = 1 << 20

// aligned detects the format of aligned sequences; ok is false if the text has none of these formats.
func aligned(r io.Reader, open textOpener) (format alignedFormat, ok bool) {
	text, err := open(r)
	if err != nil {
		return format, false
	}
	var begin []string
	lines := newLines(io.LimitReader(text, maxRemarks))
	lines.Buffer(nil, 1<<16)
	for len(begin) < 2 && lines.Scan() {
		if line := strings.TrimSpace(lines.Text()); !isRemark(line) {
			begin = append(begin, line)
		}
		if len(begin) == 1 && strings.HasPrefix(begin[0], ">") {
			break // the sequence may be longer than the text read here
		}
	}
	if len(begin) == 0 {
		return format, false
	}
	for _, f := range alignedFormats() {
		if f.begins(begin) {
			return f, true
		}
	}
	return format, false
}

func (f File) isAligned() bool {
	if f.file == nil {
		_, ok := aligned(bytes.NewReader(f.Head), openASCII)
		return ok
	}
	_, ok := aligned(io.NewSectionReader(f.file, 0, f.size), openASCII)
	return ok
}

// alignedRecords reads the names and the sequences of a file in any of these formats.
func alignedRecords(f io.ReadSeeker, open textOpener) (*records, error) {
	format, ok := aligned(f, open)
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	text, err := open(f)
	if err != nil {
		return nil, err
	}
	if !ok {
		format = alignedFormats()[0] // its error says what is expected
	}
	out, comments := &records{}, 0
	if out.names, out.sequences, err = format.read(text, &comments); err != nil {
		if _, unread := io.Copy(io.Discard, text); unread != nil { // The last line may have been cut off by bytes that are no text.
			return nil, withRemedy(unread)
		}
		return nil, err
	}
	out.notes = commentsNote(comments)
	return out, nil
}

// blocks joins sequences that a file splits over several blocks.
type blocks struct {
	names []string
	parts []*strings.Builder
	of    map[string]int // name → index of its latest sequence
	at    int            // index of the next sequence within the block
	later bool           // whether the first block is complete
}

// end completes a block.
func (b *blocks) end() {
	b.later, b.at = b.later || len(b.names) > 0, 0
}

// add takes the next line of a block. Later blocks repeat the names, or list the sequences in the order of the first block.
func (b *blocks) add(name, part string) error {
	i := len(b.names)
	if b.later {
		if b.at < len(b.names) && b.names[b.at] == name {
			i = b.at
		} else if known, ok := b.of[name]; ok {
			i = known
		}
	}
	if b.at = i + 1; i == len(b.names) {
		if b.of == nil {
			b.of = map[string]int{}
		}
		b.of[name] = i
		b.names, b.parts = append(b.names, name), append(b.parts, &strings.Builder{})
	}
	if b.parts[i].Len()+len(part) > maxSequence {
		return fmt.Errorf("sequence %d (%.40s) is longer than %d letters", i+1, name, maxSequence)
	}
	b.parts[i].WriteString(part)
	return nil
}

func (b *blocks) sequences() []string {
	out := make([]string, len(b.parts))
	for i, part := range b.parts {
		out[i] = part.String()
	}
	return out
}

// eachLine calls take with every line of an alignment and its number, until take returns io.EOF.
func eachLine(r io.Reader, take func(number int, line string) error) error {
	lines := newLines(r)
	lines.Buffer(nil, 1<<24)
	number := 1
	for ; lines.Scan(); number++ {
		if err := take(number, strings.TrimRight(lines.Text(), " \t\x00")); err == io.EOF {
			return nil
		} else if err != nil {
			return fmt.Errorf("line %d: %w", number, err)
		}
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return fmt.Errorf("line %d is longer than %d letters: want aligned sequences", number, maxSequence)
	} else if err != nil {
		return err
	}
	return nil
}

// stockholmRecords reads the format of Pfam and Rfam: lines with a name and letters, annotations that begin with #, and // at the end.
func stockholmRecords(r io.Reader, comments *int) (names, sequences []string, err error) {
	var b blocks
	var consensus strings.Builder
	ended := false
	err = eachLine(r, func(_ int, line string) error {
		switch fields := strings.Fields(line); {
		case len(fields) == 0:
			if !ended {
				b.end()
			}
			return nil
		case ended:
			return errors.New("another alignment follows the first: put each into its own file")
		case line == "//":
			ended = true
			return nil
		case len(fields) == 3 && fields[0]+" "+fields[1] == consensusRecord:
			consensus.WriteString(fields[2])
			return nil
		case line[0] == '#':
			if !strings.HasPrefix(line, "#=G") && !strings.HasPrefix(line, "# STOCKHOLM") { // no part of the format
				*comments++
			}
			return nil
		case len(fields) != 2:
			return fmt.Errorf("%.40q, want a name and aligned letters", line)
		default:
			return b.add(fields[0], fields[1])
		}
	})
	if err == nil && len(b.names) == 0 {
		err = errors.New("an alignment in Stockholm format without sequences")
	}
	if consensus.Len() > 0 {
		return append(b.names, consensusRecord), append(b.sequences(), consensus.String()), err
	}
	return b.names, b.sequences(), err
}

// clustalRecords reads the format of Clustal, which MUSCLE, T-Coffee and others write too. A block has lines with a name, letters and
// sometimes the number of letters so far, then a line that marks equal columns.
func clustalRecords(r io.Reader, comments *int) (names, sequences []string, err error) {
	var b blocks
	begun := false
	err = eachLine(r, func(_ int, line string) error {
		fields := strings.Fields(line)
		switch {
		case len(fields) == 0:
			b.end()
			return nil
		case !begun:
			if begun = isClustal(strings.TrimSpace(line)); !begun {
				*comments++
			}
			return nil
		case strings.Trim(line, "*:. \t") == "":
			return nil // the line that marks equal columns
		case line[0] == ' ' || line[0] == '\t':
			*comments++
			return nil
		}
		if _, err := strconv.Atoi(fields[len(fields)-1]); err == nil && len(fields) > 2 {
			fields = fields[:len(fields)-1]
		}
		if len(fields) != 2 {
			return fmt.Errorf("%.40q, want a name and aligned letters", line)
		}
		return b.add(fields[0], fields[1])
	})
	if err == nil && len(b.names) == 0 {
		err = errors.New("an alignment in Clustal's format without sequences")
	}
	return b.names, b.sequences(), err
}

// phylipHead reads the first line of a PHYLIP file: how many sequences there are, and how many columns.
func phylipHead(line string) (sequences, columns int, ok bool) {
	fields := strings.Fields(line)
	if len(fields) != 2 {
		return 0, 0, false
	}
	sequences, err := strconv.Atoi(fields[0])
	columns, err2 := strconv.Atoi(fields[1])
	return sequences, columns, err == nil && err2 == nil && sequences > 0 && columns > 0 && columns <= maxSequence
}

// phylipRecords reads PHYLIP's format. It has variants: names end at a space or take ten characters, and sequences follow each other or
// come in blocks. The right variant is the one that gives as many sequences and columns as the first line says.
func phylipRecords(r io.Reader, comments *int) (names, sequences []string, err error) {
	var lines []string
	n, columns := 0, 0
	err = eachLine(r, func(number int, line string) error {
		switch line = strings.TrimRight(line, " \t"); {
		case strings.TrimSpace(line) == "":
		case n == 0 && isRemark(strings.TrimSpace(line)):
			*comments++
		case n == 0:
			var ok bool
			if n, columns, ok = phylipHead(line); !ok {
				return fmt.Errorf("%.40q, want the numbers of sequences and columns", line)
			}
		default:
			lines = append(lines, line)
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	if n == 0 {
		return nil, nil, errors.New("no sequences, want an alignment in PHYLIP format")
	}
	relaxed := func(line string) (name, letters string) {
		line = strings.TrimSpace(line)
		if at := strings.IndexAny(line, " \t"); at > 0 {
			return line[:at], line[at:]
		}
		return line, ""
	}
	strict := func(line string) (name, letters string) {
		at := min(10, len(line))
		return strings.TrimSpace(line[:at]), line[at:]
	}
	for _, cut := range []func(string) (string, string){relaxed, strict} {
		for _, layout := range []func([]string, int, int, func(string) (string, string)) ([]string, []string, bool){phylipBlocks, phylipInTurn} {
			if names, sequences, ok := layout(lines, n, columns, cut); ok {
				return names, sequences, nil
			}
		}
	}
	return nil, nil, fmt.Errorf("the first line says %d sequences of %d columns, and the lines below do not have these: want an alignment in PHYLIP format, or in FASTA", n, columns)
}

// phylipBlocks reads sequences that are split over blocks. Each block has a part of every sequence; the names are in the first block or in all.
func phylipBlocks(lines []string, n, columns int, cut func(string) (string, string)) (names, sequences []string, ok bool) {
	if len(lines) == 0 || len(lines)%n != 0 {
		return nil, nil, false
	}
	parts := make([]strings.Builder, n)
	for i, line := range lines {
		letters := line
		if i < n {
			var name string
			name, letters = cut(line)
			names = append(names, name)
		} else if name, rest := cut(line); name == names[i%n] && rest != "" {
			letters = rest
		}
		parts[i%n].WriteString(strings.Join(strings.Fields(letters), ""))
	}
	for i := range parts {
		if parts[i].Len() != columns {
			return nil, nil, false
		}
		sequences = append(sequences, parts[i].String())
	}
	return names, sequences, true
}

// phylipInTurn reads whole sequences that follow each other, each on any number of lines.
func phylipInTurn(lines []string, n, columns int, cut func(string) (string, string)) (names, sequences []string, ok bool) {
	for len(lines) > 0 && len(names) < n {
		name, letters := cut(lines[0])
		var sequence strings.Builder
		sequence.WriteString(strings.Join(strings.Fields(letters), ""))
		for lines = lines[1:]; sequence.Len() < columns && len(lines) > 0; lines = lines[1:] {
			sequence.WriteString(strings.Join(strings.Fields(lines[0]), ""))
		}
		if sequence.Len() != columns {
			return nil, nil, false
		}
		names, sequences = append(names, name), append(sequences, sequence.String())
	}
	return names, sequences, len(names) == n && len(lines) == 0
}

// isPlainAlignment reports whether a text begins with two lines of capitals and gaps of one length, too long for a table of words.
func isPlainAlignment(lines []string) bool {
	const minColumns = 10
	return len(lines) == 2 && len(lines[0]) >= minColumns && len(lines[0]) == len(lines[1]) && hasUpper(lines[0]) &&
		!strings.ContainsFunc(lines[0]+lines[1], func(c rune) bool { return (c < 'A' || c > 'Z') && c != '-' && c != '.' })
}

// plainRecords reads the format of PSICOV and CCMpred, a sequence on each line. Their names are their numbers.
func plainRecords(r io.Reader, comments *int) (names, sequences []string, err error) {
	err = eachLine(r, func(_ int, line string) error {
		if line = strings.TrimSpace(line); !isRemark(line) {
			names, sequences = append(names, strconv.Itoa(len(names)+1)), append(sequences, line)
		} else if line != "" {
			*comments++
		}
		return nil
	})
	if err == nil && len(names) == 0 {
		err = errors.New("no sequences, want one on each line")
	}
	return names, sequences, err
}
