package fitonce

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// This file lets replicas that all make the same fit share its independent parts, such as the candidates of a search. The first one that
// claims a part computes it, and the others get its result.

// A request about a part has an operation, the SHA-256 of its name, and for putPart its result. An answer has a state, and the result if
// that is ready.
const (
	claimPart = put + 1 + iota // the result, or else the part
	peekPart                   // only the result
	putPart
)

// sharedPart is a part on a board.
type sharedPart struct {
	claimed time.Time
	result  []byte // nil until it is ready
}

// answerPart handles a request about a part. A claim ends after some silence: computing a part twice does no harm.
func (b *Board) answerPart(now time.Time, request []byte) []byte {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.parts == nil {
		b.parts = map[[sha256.Size]byte]sharedPart{}
	}
	key, sent := [sha256.Size]byte(request[1:]), request[1+sha256.Size:]
	switch p := b.parts[key]; {
	case p.result != nil:
		return append([]byte{ready}, p.result...)
	case b.partBytes+len(request) > most:
		return []byte{yours}
	case request[0] == putPart:
		b.parts[key] = sharedPart{result: append([]byte{}, sent...)}
		b.partBytes += len(request)
	case request[0] == claimPart && now.Sub(p.claimed) >= silence:
		b.parts[key] = sharedPart{claimed: now}
		b.partBytes += len(request)
		return []byte{yours}
	}
	return []byte{taken}
}

// Parts is a replica's side: it sends a request to a [Board], and returns the answer. If that fails, as with a coordinator of an earlier
// version, every part is the replica's own.
type Parts func(request []byte) ([]byte, error)

// LocalParts returns the parts of a new board for the goroutines of this process.
func LocalParts() Parts {
	board := new(Board)
	return func(request []byte) ([]byte, error) { return board.Answer(runclock.Now(), request) }
}

// request asks about a piece of a part.
func (p Parts) request(op byte, name string, piece int, sent []byte) (state byte, got []byte) {
	key := sha256.Sum256(fmt.Appendf(nil, "%d %s", piece, name))
	answer, err := p(append(append([]byte{op}, key[:]...), sent...))
	if err != nil || len(answer) == 0 {
		return yours, nil
	}
	return answer[0], answer[1:]
}

// Claim returns the result of a part if it is ready. Otherwise mine says that the caller is to compute it, and to call Put.
func (p Parts) Claim(name string) (result []byte, mine bool) { return p.get(claimPart, name) }

// Peek returns the result of a part; nil unless it is ready.
func (p Parts) Peek(name string) []byte {
	result, _ := p.get(peekPart, name)
	return result
}

// get reads a part. Piece 0 has the number of the others.
func (p Parts) get(op byte, name string) (result []byte, mine bool) {
	state, head := p.request(op, name, 0, nil)
	if state != ready {
		return nil, state == yours
	}
	pieces, _ := binary.Uvarint(head)
	for i := range int(pieces) {
		state, piece := p.request(peekPart, name, 1+i, nil)
		if state != ready {
			return nil, true
		}
		result = append(result, piece...)
	}
	return result, result == nil
}

// Put gives the result of a part to the others. It must not be empty.
func (p Parts) Put(name string, result []byte) {
	pieces := 0
	for ; pieces*part < len(result); pieces++ {
		p.request(putPart, name, 1+pieces, result[pieces*part:min((pieces+1)*part, len(result))])
	}
	p.request(putPart, name, 0, binary.AppendUvarint(nil, uint64(pieces)))
}
