package taskpool

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/transport"
)

// experiment is the number in all messages. A pool has a server of its own.
const experiment = 1

// The operations of a COMMAND, in Header.Shard. Header.Scan is the offset of a part, and in a reply Header.Theta is the size of the answer.
const (
	opPing  = iota
	opPart  // of a task
	opRun   // its last part; the reply has the first of the answer
	opFetch // another part of the answer
)

const (
	pingEvery   = time.Second // while a replica works, which may take any time
	pingTimeout = 30 * time.Second
)

func subjectOf(id int) string {
	name, _ := transport.ParseToken(strconv.Itoa(id)) // digits are valid
	return transport.SubjectsOf(experiment).Control(name)
}

// partAt returns as much of data from an offset on as a message carries.
func partAt(data []byte, offset int) []byte {
	return data[offset:min(len(data), offset+transport.MaxPayload)]
}

// call sends a task to a replica and returns the answer. It fails as soon as the replica answers no ping.
func call(ctx context.Context, conn *transport.Conn, id int, task []byte) ([]byte, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	request := func(ctx context.Context, op uint32, offset int, payload []byte) (transport.Message, error) {
		header := transport.Header{Type: transport.TypeCommand, Shard: op, Scan: uint64(offset)}
		return conn.Request(ctx, subjectOf(id), transport.Message{Header: header, Payload: payload})
	}
	pings := time.AfterFunc(pingEvery, func() {
		for ctx.Err() == nil {
			limited, done := context.WithTimeout(ctx, pingTimeout)
			if _, err := request(limited, opPing, 0, nil); err != nil {
				cancel(err)
			}
			done()
			select {
			case <-ctx.Done():
			case <-time.After(pingEvery):
			}
		}
	})
	defer pings.Stop()

	offset := 0
	for ; len(task)-offset > transport.MaxPayload; offset += transport.MaxPayload {
		if _, err := request(ctx, opPart, offset, partAt(task, offset)); err != nil {
			return nil, cmp.Or(context.Cause(ctx), err)
		}
	}
	var answer []byte
	reply, err := request(ctx, opRun, offset, task[offset:])
	for err == nil {
		answer = append(answer, reply.Payload...)
		if uint64(len(answer)) >= reply.Theta {
			return answer, nil
		}
		reply, err = request(ctx, opFetch, len(answer), nil)
	}
	return nil, cmp.Or(context.Cause(ctx), err)
}

// Serve answers tasks as the replica with a number, one at a time, until ctx ends or the leader is gone. Of dial it takes the address and
// the credentials.
func Serve(ctx context.Context, dial transport.Options, id int, work Worker) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	dial.Name, dial.Experiment = strconv.Itoa(id), experiment
	dial.Notify = func(e transport.Event) {
		if e.Kind == transport.Disconnected || e.Kind == transport.Lost {
			cancel()
		}
	}
	conn, err := transport.Dial(ctx, dial)
	if err != nil {
		return err
	}
	defer conn.Close()
	if _, err := conn.Serve(subjectOf(id), transport.ServeOptions{Handler: (&server{work: work}).handle}); err != nil {
		return err
	}
	hello := transport.Message{Header: transport.Header{Type: transport.TypeCommand, Peer: uint32(id)}}
	if _, err := conn.Request(ctx, transport.SubjectsOf(experiment).Registrations(), hello); err != nil && ctx.Err() == nil {
		return err
	}
	<-ctx.Done()
	return nil
}

// server is a replica's side of [call].
type server struct {
	work Worker

	mu           sync.Mutex
	task, answer []byte
}

func (s *server) handle(ctx context.Context, m transport.Message) (reply transport.Message, err error) {
	reply = m.Reply(transport.TypeCommand, nil)
	if m.Shard == opPing {
		return reply, nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case m.Shard == opFetch && m.Scan < uint64(len(s.answer)):
		reply.Payload = partAt(s.answer, int(m.Scan))
	case m.Shard == opPart && m.Scan <= uint64(len(s.task)):
		s.task = append(s.task[:m.Scan], m.Payload...)
	case m.Shard == opRun && m.Scan <= uint64(len(s.task)):
		s.answer, err = s.work(ctx, append(s.task[:m.Scan], m.Payload...))
		s.task = nil
		reply.Payload = partAt(s.answer, 0)
	default:
		err = fmt.Errorf("%w: operation %d at offset %d", transport.ErrMalformed, m.Shard, m.Scan)
	}
	reply.Theta = uint64(len(s.answer))
	return reply, err
}
