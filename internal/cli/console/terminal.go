package console

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
)

// This file fits text output to the width of the terminal. If the output is not a terminal, tables and lines are not broken.

// TerminalWidth returns the number of columns if w is a terminal; 0 if it is not, or if the width is not known.
func TerminalWidth(w io.Writer) int {
	f, ok := usertext.Unguard(w).(*os.File)
	if !ok {
		return 0
	}
	width, _, err := term.GetSize(int(f.Fd()))
	if err != nil {
		return 0
	}
	return width
}

// longestLine is the width for long sentences if the output is not a terminal.
const longestLine = 100

// Wrap breaks a long sentence after a prefix into lines that fit the terminal of standard output.
func Wrap(prefix, s string) string {
	width := longestLine
	if columns := TerminalWidth(os.Stdout); columns > 0 {
		width = max(min(columns-1-utf8.RuneCountInString(prefix), width), 20)
	}
	return display.Hanging(prefix, s, width)
}

// Sentence formats a long sentence after a prefix for a writer. It is only broken into lines on a terminal.
func Sentence(w io.Writer, prefix, s string) string {
	columns := TerminalWidth(w)
	if columns == 0 {
		return prefix + s
	}
	return display.Hanging(prefix, s, max(columns-1-utf8.RuneCountInString(prefix), 20))
}

// NewTable returns a table that is not wider than the terminal.
func NewTable(w io.Writer, header ...string) table.Writer {
	return newTableOf(w, TerminalWidth(w), header...)
}

func newTableOf(w io.Writer, columns int, header ...string) table.Writer {
	t := &fittedTable{w: w, columns: columns}
	for _, h := range header {
		t.header = append(t.header, h)
	}
	t.Writer = t.begin()
	if len(header) > 0 {
		t.Writer.AppendHeader(t.header)
	}
	return t
}

// fittedTable narrows columns with long texts until the table fits. If this is not enough, it prints several tables, each with the first column.
type fittedTable struct {
	table.Writer // the whole table
	w            io.Writer
	columns      int // width of the terminal; 0: no limit
	title        string
	header       table.Row
	rows         []table.Row
	configs      []table.ColumnConfig
}

func (t *fittedTable) begin() table.Writer {
	out := table.NewWriter()
	out.SetOutputMirror(t.w)
	out.SetStyle(table.StyleRounded)
	out.Style().Format.Header = text.FormatDefault
	return out
}

// AppendRow implements [table.Writer].
func (t *fittedTable) AppendRow(row table.Row, config ...table.RowConfig) {
	t.rows = append(t.rows, row)
	t.Writer.AppendRow(row, config...)
}

// SetTitle implements [table.Writer].
func (t *fittedTable) SetTitle(format string, a ...any) {
	t.title = fmt.Sprintf(format, a...)
	t.Writer.SetTitle(format, a...)
}

// SetColumnConfigs implements [table.Writer].
func (t *fittedTable) SetColumnConfigs(configs []table.ColumnConfig) {
	t.configs = configs
	t.Writer.SetColumnConfigs(configs)
}

// Render implements [table.Writer].
func (t *fittedTable) Render() string {
	natural, narrowest := t.widths()
	if t.columns == 0 || len(natural) == 0 || framed(natural) <= t.columns {
		return t.Writer.Render()
	}
	var out []string
	for _, part := range parts(narrowest, t.columns) {
		out = append(out, t.part(part, natural, narrowest).Render())
	}
	return strings.Join(out, "\n")
}

// framed returns the width of a table with columns of these widths, including blanks and lines.
func framed(widths []int) int {
	sum := 1
	for _, w := range widths {
		sum += w + 3
	}
	return sum
}

// narrowestText is the smallest width to which a column of text is narrowed.
const narrowestText = 16

// widths returns the natural widths of the columns, and the smallest ones at which only words longer than [narrowestText] are broken.
func (t *fittedTable) widths() (natural, narrowest []int) {
	for _, row := range append([]table.Row{t.header}, t.rows...) {
		for i, cell := range row {
			if i == len(natural) {
				natural, narrowest = append(natural, 0), append(narrowest, 0)
			}
			s := fmt.Sprint(cell)
			natural[i] = max(natural[i], text.LongestLineLen(s))
			for _, word := range strings.Fields(s) {
				narrowest[i] = max(narrowest[i], min(text.StringWidthWithoutEscSequences(word), narrowestText))
			}
		}
	}
	for _, c := range t.configs {
		if i := c.Number - 1; i < len(natural) && c.WidthMax > 0 {
			natural[i] = min(natural[i], c.WidthMax)
		}
	}
	return natural, narrowest
}

// parts splits the columns into groups that fit into the width, each with the first column.
func parts(narrowest []int, columns int) (out [][]int) {
	part := []int{0}
	for i := 1; i < len(narrowest); i++ {
		width := framed([]int{narrowest[i]})
		for _, j := range part {
			width += narrowest[j] + 3
		}
		if width > columns && len(part) > 1 {
			out, part = append(out, part), []int{0}
		}
		part = append(part, i)
	}
	return append(out, part)
}

// part returns a table with some of the columns. The widest are narrowed until it fits.
func (t *fittedTable) part(columns, natural, narrowest []int) table.Writer {
	widths := make([]int, len(columns))
	for i, c := range columns {
		widths[i] = natural[c]
	}
	for framed(widths) > t.columns {
		widest := -1
		for i, c := range columns {
			if widths[i] > narrowest[c] && (widest < 0 || widths[i] > widths[widest]) {
				widest = i
			}
		}
		if widest < 0 { // even two columns may be too wide for a very narrow terminal
			break
		}
		widths[widest]--
	}
	out := t.begin()
	if t.title != "" {
		out.SetTitle("%s", t.title)
	}
	pick := func(row table.Row) (some table.Row) {
		for _, c := range columns {
			if c < len(row) {
				some = append(some, row[c])
			}
		}
		return some
	}
	if len(t.header) > 0 {
		out.AppendHeader(pick(t.header))
	}
	for _, row := range t.rows {
		out.AppendRow(pick(row))
	}
	configs := make([]table.ColumnConfig, len(columns))
	for i, c := range columns {
		if at := slices.IndexFunc(t.configs, func(known table.ColumnConfig) bool { return known.Number == c+1 }); at >= 0 {
			configs[i] = t.configs[at]
		}
		configs[i].Number, configs[i].WidthMax, configs[i].WidthMaxEnforcer = i+1, widths[i], text.WrapSoft
	}
	out.SetColumnConfigs(configs)
	return out
}

// FitHelp breaks the lines of all help texts at the width of the terminal.
func FitHelp(root *cobra.Command) {
	width := TerminalWidth(os.Stdout)
	if width == 0 {
		return
	}
	cobra.AddTemplateFunc("fitted", func(name string, padding int, short string) string {
		prefix := fmt.Sprintf("  %-*s ", padding, name)
		return strings.TrimPrefix(display.Hanging(prefix, short, max(width-1-len(prefix), 20)), "  ") // the template has the indentation
	})
	root.SetUsageTemplate(strings.NewReplacer("FlagUsages ", fmt.Sprintf("FlagUsagesWrapped %d ", width),
		"rpad .Name .NamePadding }} {{.Short}}", "fitted .Name .NamePadding .Short}}").Replace(root.UsageTemplate()))
	help := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		cmd.Long = reflowed(cmd.Long, width)
		help(cmd, args)
	})
}

// reflowed breaks the paragraphs of a text into lines of at most width columns. Lines that begin with a blank, as in examples and tables,
// are not changed.
func reflowed(s string, width int) string {
	var out []string
	for paragraph := range strings.SplitSeq(s, "\n\n") {
		if !slices.ContainsFunc(strings.Split(paragraph, "\n"), func(line string) bool { return strings.HasPrefix(line, " ") }) {
			paragraph = display.Hanging("", paragraph, width-1)
		}
		out = append(out, paragraph)
	}
	return strings.Join(out, "\n\n")
}
