package clustercmd

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// patterned is part of the help of commands that take several experiments.
const patterned = "You can give several names, patterns such as 'ada-*', and labels; matching experiments for which this is not possible are left out."

// names returns an error unless there is at least one name or pattern, or labels.
func (s *selector) names(cmd *cobra.Command, args []string) error {
	if err := s.check(); err != nil {
		return err
	}
	if len(args) == 0 && !s.given() {
		return console.UsageErrorf("no name, want one or more, or -l: %s", cmd.UseLine())
	}
	for _, arg := range args {
		if _, err := matched(arg, nil); err != nil {
			return err
		}
	}
	return nil
}

func isPattern(name string) bool { return strings.ContainsAny(name, "*?[") }

// matched returns the experiments whose names match a pattern, or an error if the pattern is invalid.
func matched(pattern string, all []api.Experiment) ([]api.Experiment, error) {
	if _, err := path.Match(pattern, ""); err != nil {
		return nil, console.UsageErrorf("%q: not a pattern: a [ without its ]", pattern)
	}
	out := []api.Experiment{}
	for _, e := range all {
		if is, err := path.Match(pattern, e.Name); err == nil && is {
			out = append(out, e)
		}
	}
	return out, nil
}

// matching returns the experiments for names, patterns and labels without duplicates. For patterns and labels, it only includes those for
// which the command is possible.
func (s *selector) matching(ctx context.Context, c *api.Client, args []string, fit func(api.Experiment) bool) ([]string, error) {
	var names []string
	var all []api.Experiment
	if len(args) == 0 {
		args = []string{"*"}
	}
	for _, arg := range args {
		if !isPattern(arg) && !s.given() {
			names = append(names, arg)
			continue
		}
		if all == nil {
			list, err := c.Experiments(ctx)
			if err != nil {
				return nil, err
			}
			all = slices.DeleteFunc(list.Items, func(e api.Experiment) bool { return !s.picks(e) })
		}
		there, err := matched(arg, all)
		if err != nil {
			return nil, err
		}
		taken := 0
		for _, e := range there {
			if fit(e) {
				names, taken = append(names, e.Name), taken+1
			}
		}
		switch {
		case len(there) == 0:
			return nil, &api.Error{Code: api.NotFound, Message: "no experiment " + s.shown(arg), Next: "see `coordinator get experiments`"}
		case taken == 0:
			return nil, &api.Error{Code: api.Conflict, Message: fmt.Sprintf("none of the %d experiments %s is in a phase for it", len(there), s.shown(arg)), Next: "see `coordinator get experiments`"}
		}
	}
	var out []string
	for _, name := range names {
		if !slices.Contains(out, name) {
			out = append(out, name)
		}
	}
	return out, nil
}

// MatchNames returns a name as it is, and for a pattern the sorted names of the experiments that match it and fit.
func MatchNames(ctx context.Context, c *api.Client, pattern string, fits func(api.Experiment) bool) ([]string, error) {
	names, err := new(selector).matching(ctx, c, []string{pattern}, fits)
	slices.Sort(names)
	return names, err
}

// shown describes the selection in messages.
func (s *selector) shown(pattern string) string {
	switch labels := strings.Join(s.terms(), ","); {
	case labels == "":
		return strconv.Quote(pattern)
	case pattern == "*":
		return "with -l " + labels
	default:
		return fmt.Sprintf("%q with -l %s", pattern, labels)
	}
}

// together calls do for all experiments at the same time. The returned function waits for one of them and returns its result; call it for all.
func together(names []string, do func(name string) (api.Experiment, error)) func(name string) (api.Experiment, error) {
	type outcome struct {
		exp api.Experiment
		err error
	}
	all := map[string]chan outcome{}
	for _, name := range names {
		done := make(chan outcome, 1)
		all[name] = done
		go func() {
			exp, err := do(name)
			done <- outcome{exp, err}
		}()
	}
	return func(name string) (api.Experiment, error) {
		o := <-all[name]
		return o.exp, o.err
	}
}

// Each calls do for every experiment, even after errors, and returns all errors together.
func Each(names []string, do func(name string) error) error {
	var failed []error
	for _, name := range names {
		if err := do(name); err != nil {
			failed = append(failed, err)
		}
	}
	switch {
	case len(names) == 1 && len(failed) == 1:
		return failed[0]
	case len(failed) == 0:
		return nil
	}
	err := severalError{failed, len(names)}
	if len(failed) == len(names) {
		return err
	}
	return console.PartialError{Err: err}
}

// severalError has the errors of several experiments.
type severalError struct {
	failed []error
	of     int
}

func (e severalError) Error() string {
	var texts []string
	for _, err := range e.failed {
		texts = append(texts, err.Error())
	}
	return fmt.Sprintf("%d of %d experiments: %s", len(e.failed), e.of, strings.Join(texts, "; "))
}

// Unwrap returns an interrupt if there is one, else an error with the common exit code; nil if the exit codes differ.
func (e severalError) Unwrap() error {
	for _, err := range e.failed {
		if console.ExitCode(err) == console.ExitInterrupt {
			return err
		}
	}
	for _, err := range e.failed[1:] {
		if console.ExitCode(err) != console.ExitCode(e.failed[0]) {
			return nil
		}
	}
	return e.failed[0]
}

// selector selects experiments by their labels.
type selector struct{ texts []string }

func (s *selector) add(cmd *cobra.Command) {
	cmd.Flags().StringArrayVarP(&s.texts, "selector", "l", nil, "only experiments with these `labels`: kind=toy,thesis,stage!=draft; without a NAME all of these")
}

// check returns an error if the flag is invalid.
func (s *selector) check() error {
	for _, term := range s.terms() {
		key, value, _ := strings.Cut(strings.Replace(term, "!=", "=", 1), "=")
		if _, err := api.ParseLabels([]string{key + "=" + value}); err != nil {
			return console.FlagErrorf("--selector", "%q, want key=value, key!=value, or key alone for any value", term)
		}
	}
	return nil
}

func (s *selector) terms() (out []string) {
	for _, text := range s.texts {
		out = append(out, strings.Split(text, ",")...)
	}
	return out
}

// picks reports whether an experiment meets all conditions.
func (s *selector) picks(e api.Experiment) bool {
	labels := e.Labels.Map()
	for _, term := range s.terms() {
		if key, value, not := strings.Cut(term, "!="); not {
			if got, there := labels[key]; there && got == value {
				return false
			}
			continue
		}
		key, value, valued := strings.Cut(term, "=")
		if got, there := labels[key]; !there || valued && got != value {
			return false
		}
	}
	return true
}

// given reports whether the flag was used.
func (s *selector) given() bool { return len(s.texts) > 0 }
