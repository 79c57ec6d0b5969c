package runlog

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// RunInfoFile is the name of the file in a run's folder that describes the run and how it ended.
const RunInfoFile = "run.json"

// The files of weights in a run's folder.
const (
	ParamsFile = "params.safetensors" // the parameters as tensors, and the constants in the metadata
	ModelFile  = "model.safetensors"  // the parameters and the constants, all as tensors
)

// RunInfo is the content of run.json.
type RunInfo struct {
	Name    string   `json:"name"`
	Version string   `json:"version"`           // version of the program
	Command []string `json:"command,omitempty"` // command line that started the run
	Digest  string   `json:"digest"`            // SHA-256 of the last cut's content; empty before the first cut
	Seed    uint64   `json:"seed"`
	// Backend is the backend in use, such as "xla:cpu". Fingerprint has everything else that the results depend on bit by bit: plugin,
	// instruction set, number of threads or GPU model.
	Backend     string    `json:"backend"`
	ChainsOn    string    `json:"chains_on,omitempty"` // the backend of the Markov chains, if there are any: for example "go" with Backend "xla:cpu"
	Fingerprint string    `json:"fingerprint"`
	Replicas    int       `json:"replicas"`
	Steps       int       `json:"steps"`        // steps made so far
	StepsWanted int       `json:"steps_wanted"` // steps that the experiment asks for
	StepsRedone int       `json:"steps_redone"` // steps repeated after resumes and failures
	Generations int       `json:"generations"`
	Seconds     float64   `json:"seconds"` // wall time, over all starts
	Started     time.Time `json:"started,omitzero"`
	Finished    time.Time `json:"finished,omitzero"` // zero while it runs, and if it was interrupted

	// Ended says how the run ended: Finished, Stopped, Interrupted or Failed; "" while it runs, and if it was killed. Why is the reason as
	// shown in the terminal. Reached is the number of steps at that time, including those after the last cut; 0 if the run is finished.
	Ended   string `json:"ended,omitempty"`
	Why     string `json:"why,omitempty"`
	Reached int    `json:"reached,omitempty"`

	// Chosen says which settings trials chose before the first step, in a sentence; "" for none.
	Chosen string `json:"chosen,omitempty"`

	// DefaultTrajectoryBytes is the default of train.trajectory_bytes with which the run began; 0 if it began without a limit.
	DefaultTrajectoryBytes int `json:"default_trajectory_bytes,omitempty"`

	// Stated has the keys of the experiment whose values were the user's when the run began; nil if that is not known.
	Stated []string `json:"stated,omitempty"`

	// Changes lists the settings that were changed when the run was resumed, in order.
	Changes []Change `json:"changes,omitempty"`

	// Extra has fields that this version does not know, by key, so that they are kept when the file is written again.
	Extra map[string]json.RawMessage `json:"-"`
}

// The values of RunInfo.Ended.
const (
	Finished    = "finished"
	Stopped     = "stopped" // ended early by train.patience or by a sweep; Why has the reason
	Interrupted = "interrupted"
	Failed      = "failed"
)

// Change is a setting that was changed when a run was resumed.
type Change struct {
	Step int    `json:"step"` // step of the cut from which it continued
	Key  string `json:"key"`  // such as optimizer.lr
	Was  string `json:"was"`  // old value as YAML; "" if the key was not there
	Is   string `json:"is"`
}

func (c Change) String() string {
	if c.Was == "" {
		return c.Key + ": " + c.Is
	}
	return fmt.Sprintf("%s: %s, was %s", c.Key, c.Is, c.Was)
}

// ownKeys are the JSON keys of RunInfo itself.
func (r RunInfo) ownKeys() (map[string]json.RawMessage, error) {
	type plain RunInfo // without the methods
	data, err := encode(plain(r))
	if err != nil {
		return nil, err
	}
	var fields map[string]json.RawMessage
	return fields, json.Unmarshal(data, &fields)
}

// encode is json.Marshal without escaping <, > and &, so that command lines stay readable.
func encode(v any) ([]byte, error) {
	var out bytes.Buffer
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	err := enc.Encode(v)
	return bytes.TrimSuffix(out.Bytes(), []byte("\n")), err
}

// MarshalJSON writes the fields in their order, then Extra sorted by key.
func (r RunInfo) MarshalJSON() ([]byte, error) {
	type plain RunInfo
	data, err := encode(plain(r))
	if err != nil || len(r.Extra) == 0 {
		return data, err
	}
	fields, err := r.ownKeys()
	if err != nil {
		return nil, err
	}
	for key := range r.Extra {
		if _, taken := fields[key]; taken {
			return nil, fmt.Errorf("extra field %q is one of the fields of a run", key)
		}
	}
	extra, err := encode(r.Extra)
	if err != nil {
		return nil, err
	}
	data = append(data[:len(data)-1], ',')
	return append(data, extra[1:]...), nil
}

// UnmarshalJSON reads the fields and keeps unknown ones in Extra.
func (r *RunInfo) UnmarshalJSON(data []byte) error {
	type plain RunInfo
	var p plain
	if err := json.Unmarshal(data, &p); err != nil {
		return err
	}
	all := map[string]json.RawMessage{}
	if err := json.Unmarshal(data, &all); err != nil {
		return err
	}
	// Set the fields with omitzero and omitempty, so that their keys are in the result.
	sample := RunInfo{DefaultTrajectoryBytes: 1, Chosen: "-", ChainsOn: "-", Command: []string{""}, Stated: []string{""}, Changes: []Change{{}}, Ended: Failed, Why: "-", Reached: 1, Started: time.Unix(0, 0).UTC(), Finished: time.Unix(0, 0).UTC()}
	fields, err := sample.ownKeys()
	if err != nil {
		return err
	}
	for key := range fields {
		delete(all, key)
	}
	*r = RunInfo(p)
	if len(all) > 0 {
		r.Extra = all
	}
	return nil
}

// WriteRunInfo writes run.json into a run's folder atomically: readers see the old file or the new one.
func WriteRunInfo(dir string, r RunInfo) error {
	data, err := encode(r)
	if err != nil {
		return fmt.Errorf("runlog: %s: %w", RunInfoFile, err)
	}
	var out bytes.Buffer
	if err := json.Indent(&out, data, "", "  "); err != nil {
		return fmt.Errorf("runlog: %s: %w", RunInfoFile, err)
	}
	out.WriteByte('\n')
	if err := files.WriteAtomic(filepath.Join(dir, RunInfoFile), out.Bytes(), 0o666); err != nil {
		return fmt.Errorf("runlog: %w", err)
	}
	return nil
}

// ReadRunInfo reads run.json from a run's folder. A missing file is an error that wraps fs.ErrNotExist.
func ReadRunInfo(dir string) (RunInfo, error) {
	path := filepath.Join(dir, RunInfoFile)
	data, err := files.ReadText(path)
	if err != nil {
		return RunInfo{}, fmt.Errorf("runlog: %w", err)
	}
	var r RunInfo
	if err := json.Unmarshal(data, &r); err != nil {
		return RunInfo{}, fmt.Errorf("runlog: %s: %w", path, err)
	}
	return r, nil
}

// CommandLine formats a command so that it can be pasted into a shell. Words that the shell would split or interpret are in single quotes.
func CommandLine(words ...string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+=.,:/@%"
	out := make([]string, len(words))
	for i, word := range words {
		out[i] = word
		if word == "" || strings.Trim(word, plain) != "" {
			out[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(out, " ")
}
