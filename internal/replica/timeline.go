package replica

import (
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"sync"
	"time"
)

// This file records what replicas compute, send and wait for, in the JSON array form of Chrome's Trace Event Format, which
// https://ui.perfetto.dev opens. A replica is a process of the trace, and a group is a thread.
//
//	finish, err := replica.CreateTimeline("trace.json")
//	t, err := replica.openTimeline("trace.json", "gpu0") // in each replica of this machine
//	end := t.Begin(0, replica.spanCompute, "gradient")
//	end()
//	err = errors.Join(t.Close(), finish())
//
// The format allows a file without its closing bracket, so the trace of a killed process opens too.

// The categories of spans.
const (
	spanCommand = "command" // of the coordinator, or a step of it
	spanCompute = "compute"
	spanSend    = "send"
	spanWait    = "wait"
)

// maxTimelineBytes is what one replica writes at most, which is enough for about 15,000 steps. Later events are dropped.
const maxTimelineBytes = 32 << 20

// flushAt is the number of buffered bytes from which they are written.
const flushAt = 256 << 10

// CreateTimeline starts an empty trace, and returns the function that ends its JSON after the last [Timeline.Close].
func CreateTimeline(path string) (finish func() error, err error) {
	if err := os.WriteFile(path, []byte("[\n"), 0o666); err != nil {
		return nil, fmt.Errorf("trace: %w", err)
	}
	return func() error {
		file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
		if err != nil {
			return fmt.Errorf("trace: %w", err)
		}
		_, err = file.WriteString(`{"name":"trace_end","ph":"M","pid":0,"tid":0,"args":{}}` + "\n]\n")
		return errors.Join(err, file.Close())
	}, nil
}

// timeline appends the events of one replica to a trace. It is safe for concurrent use. A nil Timeline records nothing.
type timeline struct {
	process uint32

	mu      sync.Mutex
	file    *os.File
	buffer  []byte // whole lines, so that several processes can append to one file
	written int
	err     error // the first one; a trace does not end a training
}

// openTimeline returns the timeline of a replica in a trace that [CreateTimeline] has started; nil if path is "".
func openTimeline(path, replica string) (*timeline, error) {
	if path == "" {
		return nil, nil
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return nil, fmt.Errorf("trace: %w", err)
	}
	t := &timeline{process: crc32.ChecksumIEEE([]byte(replica))>>2 + 1, file: file}
	t.add(event{Name: "process_name", Phase: "M", Args: map[string]any{"name": "replica " + replica}})
	return t, nil
}

// event has the fields of the format; times are in microseconds.
type event struct {
	Name     string         `json:"name"`
	Category string         `json:"cat,omitempty"`
	Phase    string         `json:"ph"`
	Time     int64          `json:"ts"`
	Duration int64          `json:"dur"`
	Process  uint32         `json:"pid"`
	Thread   int            `json:"tid"`
	Args     map[string]any `json:"args,omitempty"`
}

// Begin starts a span on a track, and returns the function that ends it. The spans of a track must be nested.
func (t *timeline) Begin(track int, category, name string) (end func()) {
	if t == nil {
		return func() {}
	}
	start := time.Now()
	return func() { t.Add(track, category, name, start, nil) }
}

// Add records a span from start until now, with details that may be nil. Times are those of the machine's clock.
func (t *timeline) Add(track int, category, name string, start time.Time, details map[string]any) {
	if t == nil {
		return
	}
	from := start.UnixMicro()
	t.add(event{Name: name, Category: category, Phase: "X", Time: from, Duration: time.Now().UnixMicro() - from, Thread: track, Args: details})
}

func (t *timeline) add(e event) {
	e.Process = t.process
	line, err := json.Marshal(e)
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.err == nil {
		t.err = err
	}
	if t.err != nil || t.written+len(t.buffer)+len(line) > maxTimelineBytes {
		return
	}
	t.buffer = append(append(t.buffer, line...), ",\n"...)
	if len(t.buffer) >= flushAt {
		t.flush()
	}
}

// Flush writes the buffered events.
func (t *timeline) Flush() {
	if t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.flush()
	}
}

// flush is Flush while mu is held.
func (t *timeline) flush() {
	if t.err == nil && len(t.buffer) > 0 {
		_, t.err = t.file.Write(t.buffer)
	}
	t.written += len(t.buffer)
	t.buffer = t.buffer[:0]
}

// Close writes the remaining events, and returns the first error of writing.
func (t *timeline) Close() error {
	if t == nil {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.flush()
	if err := errors.Join(t.err, t.file.Close()); err != nil {
		return fmt.Errorf("trace: %w", err)
	}
	return nil
}
