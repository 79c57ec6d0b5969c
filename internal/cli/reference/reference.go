// Package reference writes the pages of docs/reference from the tables of the code: one page for each family of components, with options,
// defaults, formulas, sources and examples that run.
//
// Only introductions and examples are written by hand, so that the pages agree with the code:
//
//	pages, err := reference.Pages()
//	if err != nil {
//		return err
//	}
//	for _, page := range pages {
//		fmt.Println(page.File, len(page.Text)) // losses.md …
//	}
//
// `coordinator config reference` writes them to a folder.
package reference

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Page is a Markdown file.
type Page struct {
	File string // its name
	Text string
}

// family is the content of a page: components of which an experiment selects one.
type family struct {
	file, title string
	intro       string
	entries     []entry
}

// entry is a component, or a section of an experiment.
type entry struct {
	name    string
	doc     string // one sentence or two
	formula string // empty where there is none
	source  string // empty where there is none
	facts   [][2]string
	options []option
	example string // an experiment's file
	command string // a command line that draws from it
}

// option is a key of a component.
type option struct{ key, doc, def string }

// Pages writes every page, the index first. The same tables give the same bytes.
func Pages() ([]Page, error) {
	all, err := families()
	if err != nil {
		return nil, fmt.Errorf("reference: %w", err)
	}
	pages := []Page{{"README.md", index(all)}}
	for _, f := range all {
		pages = append(pages, Page{f.file, f.page()})
	}
	pages = append(pages, Page{metricsFile, metricsPage()}, Page{findingsFile, findingsPage()}, Page{limitsFile, limitsPage()}, Page{environmentFile, environmentPage()})
	return pages, nil
}

// Write writes the pages to a folder, which it creates if necessary, and returns their number.
func Write(dir string) (int, error) {
	pages, err := Pages()
	if err != nil {
		return 0, err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return 0, fmt.Errorf("reference: %w", err)
	}
	for _, page := range pages {
		if err := files.WriteAtomic(filepath.Join(dir, page.File), []byte(page.Text), 0o666); err != nil {
			return 0, fmt.Errorf("reference: %w", err)
		}
	}
	return len(pages), nil
}

const generated = "<!-- Written by `coordinator config reference`; do not edit. -->\n\n"

func index(all []family) string {
	var b strings.Builder
	b.WriteString(generated + `# Reference

Every component by its name in an experiment's file, with its options, its formula, its source, and an example. TorchEBM means its version 0.8.9. An example that names no data is a whole experiment with ` +
		"`data: {dataset: two_moons}`. For an experiment of your own, `coordinator config explain FILE`" + ` describes the keys that it has.

| page | entries |
|---|---|
`)
	for _, f := range all {
		var links []string
		for _, e := range f.entries {
			links = append(links, fmt.Sprintf("[%s](%s#%s)", e.name, f.file, e.name))
		}
		fmt.Fprintf(&b, "| [%s](%s) | %s |\n", f.title, f.file, strings.Join(links, ", "))
	}
	fmt.Fprintf(&b, "| [Metrics](%s) | the keys of `%s` |\n", metricsFile, runlog.MetricsFile)
	fmt.Fprintf(&b, "| [Findings](%s) | the codes of verdicts, warnings and advice |\n", findingsFile)
	fmt.Fprintf(&b, "| [Limits](%s) | the largest values of keys and flags |\n", limitsFile)
	fmt.Fprintf(&b, "| [Environment](%s) | the variables that Kelvin reads and sets |\n", environmentFile)
	return b.String()
}

const metricsFile = "metrics.md"

// metricsPage lists what a training measures.
func metricsPage() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s# Metrics\n\nA record of `%s` has a `step`, the `seconds` since the training began, and those of the keys below that the experiment gives. ", generated, runlog.MetricsFile)
	b.WriteString("TensorBoard and the live page have the same keys. Where a list has a number for every rung, the hottest comes first.\n\n| key | what it is | unit | more |\n|---|---|---|---|\n")
	for _, c := range runlog.Columns() {
		unit := c.Unit
		if c.By != "" {
			unit = strings.TrimSpace(unit + " per " + c.By)
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n", c.Key, c.Title, unit, c.About)
	}
	b.WriteString("\n## Evaluation\n\n`evaluation.json` and `coordinator evaluate -o json` have these metrics of a trained model, null where there is none. `coordinator compare` and `sweep --by` know those of which one value is better. `validation` has `nll`, `mmd2` and `sliced_w2` of the validation rows, which rank runs, and `checksum` identifies the rows and their split. `mixture_nll` is the NLL of the mixture that `gain` refers to, `method` states the training in words, and `loss_sigma` is the σ that denoising has chosen. Distances are those of rows in the units of the data.\n\nEvery likelihood and every log Z is in the units of the data, so that `log_prob` is −energy − `log_z`. Subtract `log_z_offset` from either for the rows as `data.standardise` or `data.divide` have scaled them; it is left out if it is 0. `nll_data_units` equals `nll`.\n\n| key | what it is | better |\n|---|---|---|\n")
	for _, n := range (&evaluate.Evaluation{}).Numbers() {
		if n.Key != "" {
			fmt.Fprintf(&b, "| `%s` | %s | %s |\n", n.Key, n.Title, n.Better)
		}
	}
	return b.String()
}

const findingsFile = "findings.md"

// findingsPage lists the codes of verdicts, warnings and advice.
func findingsPage() string {
	var b strings.Builder
	b.WriteString(generated + "# Findings\n\nA finding is a problem or a note in [a verdict, a warning or advice](../scripting.md#verdicts). Its code never changes.\n")
	b.WriteString("\n| result | what a finding means for it |\n|---|---|\n")
	for _, result := range advice.Results {
		fmt.Fprintf(&b, "| %s | %s |\n", result, result.Describe())
	}
	for _, subject := range []string{advice.Training, advice.Rows, advice.Model, advice.Chains} {
		fmt.Fprintf(&b, "\n### About %s\n\n| code | what was found | result |\n|---|---|---|\n", subject)
		for _, code := range advice.ListCodes(subject) {
			kind := advice.Lookup(code)
			fmt.Fprintf(&b, "| `%s` | %s | %s |\n", code, kind.Meaning, kind.Result)
		}
	}
	return b.String()
}

func (f family) page() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s# %s\n\n%s\n", generated, f.title, f.intro)
	entries := slices.Clone(f.entries)
	if common := f.commonOptions(); len(common) > 0 {
		b.WriteString("\nEvery entry takes:\n")
		optionTable(&b, common)
		for i, e := range entries {
			entries[i].options = slices.DeleteFunc(slices.Clone(e.options), func(o option) bool { return slices.Contains(common, o) })
		}
	}
	for i, e := range entries {
		e.write(&b, entries[:i])
	}
	return b.String()
}

// commonOptions returns the options that all entries have in the same words.
func (f family) commonOptions() []option {
	return slices.DeleteFunc(slices.Clone(f.entries[0].options), func(o option) bool {
		return slices.ContainsFunc(f.entries, func(e entry) bool { return !slices.Contains(e.options, o) })
	})
}

func (e entry) link() string { return fmt.Sprintf("[%s](#%s)", e.name, e.name) }

func optionTable(b *strings.Builder, options []option) {
	b.WriteString("\n| key | meaning | default |\n|---|---|---|\n")
	for _, o := range options {
		fmt.Fprintf(b, "| `%s` | %s | %s |\n", o.key, cell(o.doc), value(o.def))
	}
}

// nearlyAs finds the earlier entry that shares the most options with e. If it is much shorter to name the keys of that entry which e lacks,
// it returns a sentence that does, and the options that the sentence leaves open. Otherwise it returns "" and all options.
func (e entry) nearlyAs(earlier []entry) (sentence string, rest []option) {
	var nearest entry
	rest = slices.Clone(e.options)
	for _, other := range earlier {
		if left := slices.DeleteFunc(slices.Clone(e.options), func(o option) bool { return slices.Contains(other.options, o) }); len(left) < len(rest) {
			nearest, rest = other, left
		}
	}
	var lacking []string
	for _, o := range nearest.options {
		if !slices.ContainsFunc(e.options, func(own option) bool { return own.key == o.key }) {
			lacking = append(lacking, "`"+o.key+"`")
		}
	}
	if shared := len(e.options) - len(rest); shared < 2*len(lacking)+6 {
		return "", slices.Clone(e.options)
	}
	sentence = "The other keys are those of " + nearest.link()
	if len(rest) == 0 {
		sentence = "The keys are those of " + nearest.link()
	}
	if len(lacking) > 0 {
		sentence += ", without " + strings.Join(lacking, ", ")
	}
	return sentence + ".", rest
}

// writeOptions explains the options of an entry that no earlier one has in the same words, and refers to those entries for the others.
func (e entry) writeOptions(b *strings.Builder, earlier []entry) {
	others, own := e.nearlyAs(earlier)
	var references []string
	for _, other := range earlier {
		var named []string
		own = slices.DeleteFunc(own, func(o option) bool {
			at := slices.IndexFunc(other.options, func(known option) bool { return known.key == o.key && known.doc == o.doc })
			if at < 0 {
				return false
			}
			name := "`" + o.key + "`"
			if o.def != other.options[at].def {
				name += " (here " + value(o.def) + ")"
			}
			named = append(named, name)
			return true
		})
		if len(named) > 0 {
			references = append(references, fmt.Sprintf("As for %s: %s.", other.link(), strings.Join(named, ", ")))
		}
	}
	if others != "" {
		references = append(references, others)
	}
	if len(own) > 0 {
		optionTable(b, own)
	}
	if len(references) > 0 {
		fmt.Fprintf(b, "\n%s\n", strings.Join(references, " "))
	}
}

// write writes an entry that follows others on its page.
func (e entry) write(b *strings.Builder, earlier []entry) {
	fmt.Fprintf(b, "\n## %s\n\n%s\n", e.name, e.doc)
	if e.formula != "" {
		block(b, "text", e.formula)
	}
	e.writeOptions(b, earlier)
	if len(e.facts) > 0 {
		b.WriteString("\n")
		for _, f := range e.facts {
			fmt.Fprintf(b, "- %s: %s\n", f[0], cell(f[1]))
		}
	}
	if e.source != "" {
		fmt.Fprintf(b, "\nSource: %s.\n", strings.NewReplacer("TorchEBM 0.8.9, ", "TorchEBM's ", "torchebm.core.base_scheduler.", "").Replace(e.source))
	}
	if e.example != "" {
		block(b, "yaml", e.example)
	}
	if e.command != "" {
		block(b, "sh", e.command)
	}
}

func block(b *strings.Builder, language, text string) {
	fmt.Fprintf(b, "\n```%s\n%s\n```\n", language, strings.TrimSpace(text))
}

// cell escapes a text for a table in Markdown.
func cell(text string) string {
	return strings.NewReplacer("|", `\|`, "*", `\*`, "_", `\_`, "\n", " ").Replace(text)
}

// value formats a default: as code if it is a word or a list, else as text.
func value(text string) string {
	switch {
	case text == "":
		return "–"
	case strings.HasPrefix(text, "[") && strings.HasSuffix(text, "]"):
		return "`" + strings.ReplaceAll(strings.ReplaceAll(text, " ", ""), ",", ", ") + "`"
	case text == "required" || strings.Contains(text, " "):
		return cell(text)
	}
	return "`" + text + "`"
}
