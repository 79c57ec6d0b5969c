package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs/inputs"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// This file refuses an output that is an input, for every command and every call of a session, before their work. Any other flag that names
// a file counts as an input, so only a new flag for an output needs an entry here.

// outputFlags name what a command writes.
var outputFlags = []string{"out", "file", "figure", "page", "png", "diagnostics", "probes", "checkpoint", "events", "trace", "audit-log", "ready-file"}

// wordFlags have words, which may also be the names of files.
var wordFlags = []string{"energy", "name", "title", "panel", "output", "backend"}

// startsRuns are the commands whose --out is the folder of runs. They have their own rules for it.
var startsRuns = []string{"train", "run", "sweep", "demo"}

// takesFiles matches the usage of a command whose argument is data or an experiment.
var takesFiles = lazyregexp.New(`^\S+ \[?(FILE|POINTS|CONTEXTS|TABLE|DATA|EXPERIMENT)\b`)

// checkCommandOutputs is [checkOutputs] for a command line.
func checkCommandOutputs(cmd *cobra.Command, args []string) error {
	args = slices.Clone(args)
	if !takesFiles.MatchString(cmd.Use) { // Others are names of experiments, or folders of results.
		args = slices.DeleteFunc(args, func(arg string) bool { return !isRunFolder(arg) })
	}
	if len(args) == 2 && isRunFolder(args[0]) { // the file comes first, as in a session
		slices.Reverse(args)
	}
	return checkOutputs(cmd.Name(), cmd.Flags(), args)
}

// checkOutputs returns a usage error if a command would write over one of its inputs, or over one of a run that it uses.
func checkOutputs(command string, flags *pflag.FlagSet, args []string) error {
	var outputs []*pflag.Flag
	var words []string
	flags.VisitAll(func(f *pflag.Flag) {
		switch list, isList := f.Value.(pflag.SliceValue); {
		case isList:
			words = append(words, list.GetSlice()...)
		case f.Value.Type() != "string", slices.Contains(wordFlags, f.Name):
		case !slices.Contains(outputFlags, f.Name), f.Shorthand == "f", f.Name == "out" && slices.Contains(startsRuns, command):
			if f.Changed {
				words = append(words, f.Value.String())
			}
		case resolveOutput(command, flags, f, args) != "":
			outputs = append(outputs, f)
		}
	})
	if len(outputs) == 0 {
		return nil
	}
	read := collectInputs(args, words)
	for _, f := range outputs {
		path := resolveOutput(command, flags, f, args)
		if command == "fill" && f.Name == "out" && fillsInPlace(flags, args[0], path) {
			continue
		}
		if err := read.CheckOutput(path); err != nil {
			return console.FlagErrorf("--"+f.Name, "%w", err)
		}
	}
	return nil
}

// resolveOutput returns the path that a flag makes a command write to, also by default; "" for none.
func resolveOutput(command string, flags *pflag.FlagSet, f *pflag.Flag, args []string) string {
	switch path := f.Value.String(); {
	case path == "-", f.Name == "checkpoint" && path == noCheckpoint:
		return ""
	case path != "" || f.Name != "out":
		return path
	case command == "fill" && console.FormatOf(args[0]) == "npz":
		return "filled.npz"
	case command == "fill":
		return "filled.csv"
	case command == "sample":
		dir := ""
		if runs := flags.Lookup("run"); runs != nil {
			dir = runs.Value.String()
		}
		return filepath.Join(dir, "samples.npz")
	}
	return ""
}

// collectInputs returns what the arguments of a command and the values of its flags name.
func collectInputs(args, words []string) *inputs.Set {
	read := &inputs.Set{}
	for _, arg := range args {
		if console.IsFolder(arg) && !isRunFolder(arg) { // that of a flag may be for outputs too, as --data-dir is
			read.AddData(arg)
		}
	}
	for _, word := range slices.Concat(args, words) {
		_, value, _ := strings.Cut(word, "=")
		factor, _, _ := strings.Cut(word, "^")   // PATH^WEIGHT
		sequence, _, _ := strings.Cut(word, ":") // FILE:NAME
		for _, path := range slices.Compact([]string{word, factor, sequence, value}) {
			switch {
			case path == "":
			case isRunFolder(path):
				read.AddRun(path)
			case !console.IsFolder(path):
				read.AddData(path)
				addExperiment(read, path)
			}
		}
	}
	return read
}

// addExperiment adds the inputs of the experiment in a file, if it is one.
func addExperiment(read *inputs.Set, path string) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || !console.IsExperiment(path) { // a pipe can be read only once
		return
	}
	if cfg, err := recipes.Load(path, nil); err == nil {
		read.AddExperiment(cfg)
	}
}

// fillsInPlace reports whether fill only completes the cells of its table of text, so that this loses nothing.
func fillsInPlace(flags *pflag.FlagSet, table, out string) bool {
	isPlain := !flags.Changed("draws") && !flags.Changed("interval") && !flags.Changed("mask")
	one, errOne := os.Stat(table)
	other, errOther := os.Stat(out)
	return isPlain && errOne == nil && errOther == nil && os.SameFile(one, other) && slices.Contains([]string{"csv", "tsv", "txt"}, console.FormatOf(out))
}
