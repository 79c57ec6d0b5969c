package console

import (
	"cmp"
	"io"
	"os"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// commandTasks has the task of each command, or call of a session, that takes remedies: without a run, and with one.
var commandTasks = map[string][2]advice.Task{
	"train": {advice.Train}, "resume": {advice.Train}, "run": {advice.Train}, "sweep": {advice.Train}, "submit": {advice.Train}, "export": {advice.Train, advice.Ask},
	"sample": {advice.SampleEnergy, advice.SampleRun}, "diagnose": {advice.DiagnoseEnergy, advice.DiagnoseRun}, "tune": {advice.DiagnoseEnergy, advice.DiagnoseRun},
	"evaluate": {advice.Evaluate}, "chains": {advice.OwnLoop},
}

// CallerOf returns who gets the advice of a command. The Python package sets KELVIN_CALLER to python, or to python:TASK for a method that
// borrows the command of another.
func CallerOf(cmd Call) advice.Caller {
	if cmd.Flags() == nil { // It only passes on the notes of a command's replicas.
		return advice.CallerOf(cmd.Context())
	}
	tasks := commandTasks[cmd.Flags().Name()]
	c := advice.Caller{Language: advice.Command, Task: cmp.Or(tasks[0], advice.Ask), LimitsScans: cmd.Flags().Name() == "sample" && Changed(cmd, "scans")}
	if dir := FlagValue(cmd, "run"); dir != "" {
		c.Task = cmp.Or(tasks[1], c.Task)
		c.Run = runlog.CommandLine(dir)
	}
	if language, task, _ := strings.Cut(os.Getenv("KELVIN_CALLER"), ":"); language == "python" {
		c.Language = advice.Python
		c.Task = cmp.Or(advice.Task(task), c.Task)
	}
	return c
}

// TellNote sends a note to a program that follows the events.
func TellNote(cmd Call, n runlog.Note) { progress.TellNote(ListenerOf(cmd).Feed, CallerOf(cmd), n) }

// PrintNotes also shows notes to the user.
func PrintNotes(cmd Call, notes []runlog.Note) error {
	for _, note := range notes {
		TellNote(cmd, note)
		prefix := "note"
		if note.Warning {
			prefix = "warning"
		}
		if err := Printf(cmd.ErrOrStderr(), "%s: %s\n", prefix, note.Text); err != nil {
			return err
		}
	}
	return nil
}

// PrintFileNotes prints what a reader has noted about a file, each note after its path.
func PrintFileNotes(w io.Writer, path string, notes []string) error {
	for _, note := range notes {
		if err := Printf(w, "%s: %s\n", path, note); err != nil {
			return err
		}
	}
	return nil
}
