package autoconfig

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// This file writes a choice as an experiment with comments.

// A key is a line of an experiment.
type key struct{ path, value string }

// keysOf returns the keys of a text that package experiment wrote, one on each line, in their order. It passes on the error of writing.
func keysOf(text []byte, err error) ([]key, error) {
	var keys []key
	section := ""
	for line := range strings.Lines(string(text)) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), ":")
		switch value = strings.TrimSpace(value); {
		case strings.HasPrefix(line, "#"):
		case strings.HasPrefix(line, " "):
			keys = append(keys, key{section + "." + name, value})
		case value == "":
			section = name
		default:
			keys = append(keys, key{name, value})
		}
	}
	return keys, err
}

// pinned has the defaults that are written as keys, so that the file shows its recipe and keeps it.
var pinned = map[recipe]setting{
	table: {key: "data.categories", why: whyCategories},
	potts: {key: "model.kind", why: "a Potts model; rbm and mlp take alignments too"},
	noise: {key: "tempering.path", why: "the rungs of the ladder are noise levels"},
}

var split = setting{"tempering.split", "", "shards of the chains; without it, --replicas chooses them"}

// suggested has the keys that people change first, which are written as comments with their defaults. The value is an example for a key
// without one.
var suggested = map[recipe][]setting{
	table: {
		{"data.leave_out", "[COLUMN]", "columns that the model must not see"},
		{"data.test_fraction", "", "share of the rows that are held out for the report"},
		{"model.hidden", "", "widths of the MLP's layers"},
		split,
		{"train.steps", "", "the training ends earlier if held-out rows no longer gain"},
	},
	potts: {
		{"data.reference", "NAME", "the sequence that numbers the residues"},
		{"data.test_fraction", "", "share of the sequences that are held out; 0 trains on all"},
		{"loss.l2", "", "penalty on the couplings"},
		split,
		{"train.steps", "", "optimizer steps"},
	},
	noise: {
		{"data.resize", "[16, 16]", "height and width; smaller images train faster"},
		{"data.random_flip", "horizontal", "augmentation, against overfitting"},
		{"tempering.sigma_min", "", "noise that the model keeps, as a share of the range of the pixels"},
		split,
		{"train.steps", "", "optimizer steps"},
	},
	discrete: {
		{"model.kind", "", "or pairwise for an Ising model, or rbm with hidden_units"},
		{"tempering.rungs", "", "more of them help chains that do not mix"},
		split,
		{"train.steps", "", "optimizer steps"},
	},
	plain: {
		{"tempering.rungs", "", "more of them help chains that do not mix"},
		split,
		{"train.steps", "", "optimizer steps"},
	},
	flow: {{"train.steps", "", "optimizer steps"}},
}

// File returns the experiment as a file in the folder dir, with comments: the summary, the notes about the data, the keys that were set
// or chosen, and some that are worth changing. Loading it gives the same experiment.
func (c *Choice) File(dir string) ([]byte, error) {
	cfg := c.Config.Clone()
	if err := cfg.Rebase(dir); err != nil {
		return nil, err
	}
	set, err := keysOf(experiment.MarshalSet(cfg))
	if err != nil {
		return nil, err
	}
	all, err := keysOf(experiment.Marshal(cfg))
	if err != nil {
		return nil, err
	}
	valueIn := func(keys []key, path string) string {
		if i := slices.IndexFunc(keys, func(k key) bool { return k.path == path }); i >= 0 {
			return keys[i].value
		}
		return ""
	}

	r := recipeOf(cfg)
	lines := map[string][]string{} // by section
	add := func(mark string, s setting) {
		section, name, nested := strings.Cut(s.key, ".")
		line := "  " + mark + name + ": " + s.value
		if !nested {
			section, line = "", s.key+": "+s.value
		}
		if s.why != "" {
			line = fmt.Sprintf("%-31s # %s", line, s.why)
		}
		lines[section] = append(lines[section], line)
	}
	explained := append(slices.Clone(c.settings), pinned[r])
	if path := pinned[r].key; !isSet(cfg, path) && valueIn(all, path) != "" {
		set = append(set, key{path, valueIn(all, path)})
	}
	for _, k := range set {
		line := setting{key: k.path, value: k.value}
		if i := slices.IndexFunc(explained, func(s setting) bool { return s.key == k.path }); i >= 0 && !slices.Contains(c.userKeys, k.path) {
			line.why = explained[i].why
		}
		add("", line)
	}
	for _, s := range suggested[r] {
		s.value = cmp.Or(valueIn(all, s.key), s.value)
		if !isSet(cfg, s.key) && s.value != "" && (s.key != "data.leave_out" || isTableFormat(cfg.Data)) {
			add("# ", s)
		}
	}

	var out bytes.Buffer
	for _, line := range c.Summary {
		fmt.Fprintf(&out, "# %s\n", line)
	}
	for _, note := range c.Notes {
		fmt.Fprintf(&out, "# note: %s\n", note)
	}
	out.WriteString("#\n# Remove the # before a key to change it. `coordinator config explain FILE` shows all keys.\n")
	for _, k := range append([]key{{}}, all...) { // the keys without a section, and then the sections in their order
		section, _, _ := strings.Cut(k.path, ".")
		if lines[section] == nil {
			continue
		}
		if section != "" {
			fmt.Fprintf(&out, "\n%s:\n", section)
		}
		fmt.Fprintln(&out, strings.Join(lines[section], "\n"))
		delete(lines, section)
	}
	return out.Bytes(), nil
}
