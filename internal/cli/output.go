package cli

import (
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

// outputFlag is -o of the commands that read from coordinators and from cuts. JSON, YAML and paths show the same object,
// which is stable; tables are for people.
type outputFlag struct {
	format string
	path   jsonPath
}

func (o *outputFlag) add(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&o.format, "output", "o", "table", "table, wide, json, yaml or jsonpath=`PATH`, such as jsonpath={.items[*].name}")
	cmd.PreRunE = func(*cobra.Command, []string) error { return o.check() }
}

func (o *outputFlag) check() (err error) {
	switch o.format {
	case "table", "wide", "json", "yaml":
		return nil
	}
	path, ok := strings.CutPrefix(o.format, "jsonpath=")
	if !ok {
		return flagErrorf("-o", "%q, want table, wide, json, yaml or jsonpath=PATH", o.format)
	}
	o.path, err = parseJSONPath(path)
	return err
}

// sheet is a table for display.
type sheet struct {
	title  string
	notes  []string // lines below
	header []string
	wide   int // number of last columns that only -o wide shows
	rows   [][]any
}

func (s *sheet) row(cells ...any) { s.rows = append(s.rows, cells) }

// print writes an object in the requested form; tables are only made if they are shown.
func (o *outputFlag) print(w io.Writer, object any, show ...func() *sheet) error {
	if o.format == "table" || o.format == "wide" {
		for _, each := range show {
			if err := each().render(w, o.format == "wide"); err != nil {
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
	switch o.format {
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
	return printf(w, "%s\n", text)
}

func (s *sheet) render(w io.Writer, wide bool) error {
	columns := len(s.header)
	if !wide {
		columns -= s.wide
	}
	t := newTable(w, s.header[:columns]...)
	if s.title != "" {
		t.SetTitle("%s", s.title)
	}
	for _, cells := range s.rows {
		row := table.Row{}
		for _, cell := range cells[:columns] {
			if text, is := cell.(string); is {
				cell = oneLine(text)
			}
			row = append(row, cell)
		}
		t.AppendRow(row)
	}
	t.Render()
	for _, note := range s.notes {
		if err := printf(w, "%s\n", note); err != nil {
			return err
		}
	}
	return nil
}

// since returns the same as ago, for use in a sentence.
func since(t time.Time) string {
	switch text := ago(t); {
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

// ago formats the time that has passed since t.
func ago(t time.Time) string {
	if t.IsZero() {
		return "–"
	}
	d := time.Since(t)
	switch {
	case d < -10*time.Second: // "now" would hide that the clocks differ
		return ago(time.Now().Add(d)) + ahead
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

// oneLine removes line ends and control characters from a text, since it may come from anyone.
func oneLine(text string) string { return usertext.OneLine(text) }

// dash returns a text, or a dash if it is empty.
func dash(text string) string {
	if text == "" {
		return "–"
	}
	return text
}
