package console

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// OutputFlag is -o of the commands that read from coordinators and from cuts. JSON, YAML and paths show the same object,
// which is stable; tables are for people.
type OutputFlag struct {
	Format string
	path   jsonPath
	hasCSV bool
}

// Add adds the flag, which is checked before the command runs.
func (o *OutputFlag) Add(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&o.Format, "output", "o", "table", "table, wide, json, yaml or jsonpath=`PATH`, such as jsonpath={.items[*].name}")
	cmd.PreRunE = func(*cobra.Command, []string) error { return o.check() }
}

// AddWithCSV is [OutputFlag.Add] for a command that also calls [OutputFlag.PrintWithCSV].
func (o *OutputFlag) AddWithCSV(cmd *cobra.Command) {
	o.Add(cmd)
	o.hasCSV = true
	flag := cmd.Flags().Lookup("output")
	flag.Usage = strings.Replace(flag.Usage, "wide, ", "wide, csv, ", 1)
}

// PrintWithCSV is [OutputFlag.Print], except that -o csv writes the table numbers.
func (o *OutputFlag) PrintWithCSV(w io.Writer, object any, show, numbers func() *Sheet) error {
	if o.Format != "csv" {
		return o.Print(w, object, show)
	}
	s := numbers()
	records := [][]string{s.Header}
	for _, row := range s.Rows {
		record := make([]string, len(row))
		for i, cell := range row {
			record[i] = fmt.Sprint(cell)
		}
		records = append(records, record)
	}
	return csv.NewWriter(w).WriteAll(records)
}

func (o *OutputFlag) check() (err error) {
	formats := "table, wide"
	if o.hasCSV {
		formats += ", csv"
	}
	if o.hasCSV && o.Format == "csv" {
		return nil
	}
	switch o.Format {
	case "table", "wide", "json", "yaml":
		return nil
	}
	path, ok := strings.CutPrefix(o.Format, "jsonpath=")
	if !ok {
		return FlagErrorf("-o", "%q, want %s, json, yaml or jsonpath=PATH", o.Format, formats)
	}
	o.path, err = parseJSONPath(path)
	return err
}

// Sheet is a table for display.
type Sheet struct {
	Title  string
	Notes  []string // lines below
	Header []string
	Wide   int // number of last columns that only -o wide shows
	Rows   [][]any
}

// Row adds a row, with a cell for each column of the header.
func (s *Sheet) Row(cells ...any) { s.Rows = append(s.Rows, cells) }

// Print writes an object in the requested form; tables are only made if they are shown.
func (o *OutputFlag) Print(w io.Writer, object any, show ...func() *Sheet) error {
	if o.Format == "table" || o.Format == "wide" {
		for _, each := range show {
			if err := each().Render(w, o.Format == "wide"); err != nil {
				return err
			}
		}
		return nil
	}
	raw, err := json.MarshalIndent(object, "", "  ")
	if err != nil {
		return err
	}
	text := string(raw)
	switch o.Format {
	case "yaml":
		if raw, err = yaml.JSONToYAML(raw); err != nil {
			return err
		}
		text = strings.TrimSuffix(string(raw), "\n")
	case "json":
	default:
		if text, err = o.path.render(raw); err != nil {
			return err
		}
	}
	return Printf(w, "%s\n", text)
}

// Render prints the table and its notes, and with wide also the last columns.
func (s *Sheet) Render(w io.Writer, wide bool) error {
	columns := len(s.Header)
	if !wide {
		columns -= s.Wide
	}
	t := NewTable(w, s.Header[:columns]...)
	if s.Title != "" {
		t.SetTitle("%s", s.Title)
	}
	for _, cells := range s.Rows {
		row := table.Row{}
		for _, cell := range cells[:columns] {
			if text, is := cell.(string); is {
				cell = OneLine(text)
			}
			row = append(row, cell)
		}
		t.AppendRow(row)
	}
	t.Render()
	for _, note := range s.Notes {
		if err := Printf(w, "%s\n", note); err != nil {
			return err
		}
	}
	return nil
}

// FormatSince returns the same as FormatAge, for use in a sentence.
func FormatSince(t time.Time) string {
	switch text := FormatAge(t); {
	case text == "now":
		return "just now"
	case strings.HasSuffix(text, ahead):
		return text
	default:
		return text + " ago"
	}
}

// ahead follows the age of an event whose time is in the future, because the clocks of the machines differ.
const ahead = " ahead"

// FormatAge formats the time that has passed since t.
func FormatAge(t time.Time) string {
	if t.IsZero() {
		return "–"
	}
	d := time.Since(t)
	switch {
	case d < -10*time.Second: // "now" would hide that the clocks differ
		return FormatAge(time.Now().Add(d)) + ahead
	case d < time.Second:
		return "now"
	case d < 2*time.Minute:
		return fmt.Sprintf("%d s", int(d.Seconds()))
	case d < 2*time.Hour:
		return fmt.Sprintf("%d min", int(d.Minutes()))
	case d < 48*time.Hour:
		return fmt.Sprintf("%d h", int(d.Hours()))
	}
	return fmt.Sprintf("%d d", int(d.Hours()/24))
}

// OneLine removes line ends and control characters from a text, since it may come from anyone.
func OneLine(text string) string { return usertext.OneLine(text) }

// OrDash returns a text, or a dash if it is empty.
func OrDash(text string) string {
	if text == "" {
		return "–"
	}
	return text
}

// WriteJSON writes a value as indented JSON.
func WriteJSON(w io.Writer, v any) error {
	enc := json.NewEncoder(w)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}
