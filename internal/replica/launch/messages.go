package launch

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"time"
)

// The reasons for which a launch ends early.
var (
	ErrMissing = errors.New("missing")                                 // tasks stay away, or the leader does
	ErrFailed  = errors.New("cannot work")                             // a task has said why
	ErrTaken   = errors.New("another launch")                          // it has the folder, and its variables are the same
	errSignal  = fmt.Errorf("asked to end: %w", context.Canceled)      // SIGINT or SIGTERM of another task
	ErrWarned  = fmt.Errorf("warned of the end: %w", context.Canceled) // the time limit is near: by the clock, or by SIGUSR1 or SIGUSR2
)

// hello is the first message of a task.
type hello struct {
	Token string `json:"token"`
	Rank  int    `json:"rank"`
	Host  string `json:"host"`
}

// report is what a task says at every beat, and when something happens.
type report struct {
	Ready  bool   `json:"ready,omitempty"`
	Doing  string `json:"doing,omitempty"`
	Failed string `json:"failed,omitempty"`
	Signal bool   `json:"signal,omitempty"`
	Warned bool   `json:"warned,omitempty"`
}

// Start tells the tasks where their work is.
type Start struct {
	Port    int    `json:"port"`    // of a server with the leader's certificate and token
	Backend string `json:"backend"` // the kind that the leader has opened
	// Replicas is the number of replicas that each task runs, one for each GPU of task 0; 0 means one.
	Replicas int `json:"replicas,omitempty"`
}

// order is a message of the leader.
type order struct {
	Start   *Start `json:"start,omitempty"`
	Local   int    `json:"local,omitempty"` // in the answer to a hello: see [Member.Local]
	End     bool   `json:"end,omitempty"`
	Refused string `json:"refused,omitempty"`
}

const (
	// beat is the time between two reports.
	beat = 500 * time.Millisecond
	// longestText limits a text in a report. With JSON's escapes it stays below the longest line of a bufio.Scanner.
	longestText = 4096
)

// line is a connection that carries one message in each line. One goroutine may send, and one receive.
type line struct {
	net.Conn
	in *bufio.Scanner
}

func newLine(conn net.Conn) *line { return &line{conn, bufio.NewScanner(conn)} }

func (l *line) send(message any) error { return json.NewEncoder(l).Encode(message) }

func (l *line) receive(message any) error {
	if l.in.Scan() {
		return json.Unmarshal(l.in.Bytes(), message)
	}
	if err := l.in.Err(); err != nil {
		return err
	}
	return io.EOF
}
