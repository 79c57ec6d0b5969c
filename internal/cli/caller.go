package cli

import (
	"cmp"
	"io"
	"os"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// commandTasks has the task of each command, or call of a session, that takes remedies: without a run, and with one.
var commandTasks = map[string][2]advice.Task{
	"train": {advice.Train}, "resume": {advice.Train}, "run": {advice.Train}, "sweep": {advice.Train}, "submit": {advice.Train}, "export": {advice.Train, advice.Ask},
	"sample": {advice.SampleEnergy, advice.SampleRun}, "diagnose": {advice.DiagnoseEnergy, advice.DiagnoseRun}, "tune": {advice.DiagnoseEnergy, advice.DiagnoseRun},
	"evaluate": {advice.Evaluate}, chainsName: {advice.OwnLoop},
}

// callerOf returns who gets the advice of a command. The Python package sets KELVIN_CALLER to python, or to python:TASK for a method that
// borrows the command of another.
func callerOf(cmd call) advice.Caller {
	if cmd.Flags() == nil { // It only passes on the notes of a command's replicas.
		return advice.CallerOf(cmd.Context())
	}
	tasks := commandTasks[cmd.Flags().Name()]
	c := advice.Caller{Language: advice.Command, Task: cmp.Or(tasks[0], advice.Ask), LimitsScans: cmd.Flags().Name() == "sample" && changed(cmd, "scans")}
	if dir := flagValue(cmd, "run"); dir != "" {
		c.Task = cmp.Or(tasks[1], c.Task)
		c.Run = runlog.CommandLine(dir)
	}
	if language, task, _ := strings.Cut(os.Getenv("KELVIN_CALLER"), ":"); language == "python" {
		c.Language = advice.Python
		c.Task = cmp.Or(advice.Task(task), c.Task)
	}
	return c
}

// tellNote sends a note to a program that follows the events.
func tellNote(cmd call, n runlog.Note) { progress.TellNote(listenerOf(cmd).feed, callerOf(cmd), n) }

// printNotes also shows notes to the user.
func printNotes(cmd call, notes []runlog.Note) error {
	for _, note := range notes {
		tellNote(cmd, note)
		prefix := "note"
		if note.Warning {
			prefix = "warning"
		}
		if err := printf(cmd.ErrOrStderr(), "%s: %s\n", prefix, note.Text); err != nil {
			return err
		}
	}
	return nil
}

// printFileNotes prints what a reader has noted about a file, each note after its path.
func printFileNotes(w io.Writer, path string, notes []string) error {
	for _, note := range notes {
		if err := printf(w, "%s: %s\n", path, note); err != nil {
			return err
		}
	}
	return nil
}

// spellTemplate returns a message for Python, and for other programs its template.
func spellTemplate(c advice.Caller, m query.Message) string {
	if c.Language == advice.Python {
		return m.Spell(c.Name)
	}
	return m.Template()
}
