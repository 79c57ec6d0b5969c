package advice

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// This file writes one setting in the syntax of a caller.

// isKey reports whether a name is a key of an experiment.
func isKey(name string) bool {
	section, key, _ := strings.Cut(name, ".")
	isFile := slices.Contains(strings.Fields("csv json jsonl mlir npy npz onnx parquet safetensors tsv txt yaml"), key)
	return name == AcceptKey || key != "" && !isFile && slices.Contains(strings.Fields(trainingSections), section)
}

// findName returns the caller's name for a key or an option; "" if its language lacks that option.
func (c Caller) findName(key string) string {
	if name := cmp.Or(tasks[c.Task].own[key].in(c.Language), options[key].in(c.Language)); name != "" {
		return name
	}
	for flag, short := range flagKeys {
		if short == key && c.Language == Command && c.samples() {
			return "--" + flag
		}
	}
	switch {
	case strings.Contains(key, "."):
		return key
	case c.Language <= Command:
		return "--" + key
	}
	return ""
}

func (c Caller) samples() bool {
	return !slices.Contains([]Task{Train, Resume, Evaluate, OwnLoop, Ask}, c.Task)
}

// Name returns the caller's name for the option of a flag, given without its dashes, or else the whole command that has it.
func (c Caller) Name(flag string) string {
	if c.Language <= Command {
		c.Task = Ask // It has no other names.
	}
	return cmp.Or(c.findName(flag), c.spellCall(Caller{Language: Command, Task: c.Task}, "--"+flag))
}

// Spell returns what the caller writes to give a key or an option a value. With nil, the value is left to the user.
func (c Caller) Spell(key string, value any) string {
	name := c.findName(key)
	if c.Language == Python {
		return c.spellKeyword(name, value)
	}
	text, isWord := value.(string)
	if !isWord {
		text = formatJSON(value)
	}
	join := func(name, between string) string {
		if value == nil || value == true && !isKey(key) {
			return name
		}
		return name + between + text
	}
	switch inner, isOfLadder := strings.CutPrefix(name, "tempering."); {
	case c.Language == Go && value == nil:
		return name
	case c.Language == Go && isKey(name) && c.samples():
		return fmt.Sprintf("kelvin.WithSet(%q)", join(name, "="))
	case c.Language == Go && isKey(name):
		return fmt.Sprintf("Set: []string{%q}", join(name, "="))
	case c.Language == Go && strings.HasPrefix(name, "With"):
		return "kelvin." + name + "(" + text + ")"
	case c.Language == Go:
		return join(name, " = ")
	case key == "scans" && c.LimitsScans:
		return join("--scans", " ") + " " + join(name, " ")
	case !isKey(name):
		return join(name, " ")
	case c.Task == Train || c.Task == OwnLoop || c.Task == "":
		return join(name, ": ")
	case isOfLadder && c.samples():
		return join("--tempering "+inner, "=")
	}
	return join("--set "+name, "=")
}

func formatJSON(value any) string {
	text, _ := json.Marshal(value) // Values come from JSON, or are stored as such.
	return string(text)
}

// spellKeyword returns an argument of Python.
func (c Caller) spellKeyword(name string, value any) string {
	text := formatJSON(value)
	text = cmp.Or(map[string]string{"null": "...", "true": "True", "false": "False"}[text], text)
	if strings.Contains(name, "=") {
		return name
	}
	if c.Task == Evaluate {
		name = strings.TrimPrefix(name, "evaluate.")
	}
	parts := strings.Split(name, ".")
	for _, inner := range slices.Backward(parts[1:]) {
		text = fmt.Sprintf("{%q: %s}", inner, text)
	}
	if parts[0] == "data" { // The argument data has the rows.
		return "read=" + text
	}
	return parts[0] + "=" + text
}

// spellCall returns another caller's whole call with a setting.
func (c Caller) spellCall(other Caller, setting string) string {
	call := tasks[other.Task].call.in(other.Language)
	if other.Language == Command {
		call = "`coordinator " + call + "`"
	}
	if strings.HasPrefix(setting, "--path") { // Only the run's own ladder is saved.
		call = strings.Replace(call, " --save", "", 1)
	}
	return strings.NewReplacer("DIR", cmp.Or(c.Run, "DIR"), "{}", setting).Replace(call)
}
