// Package messages has the texts of a cluster that programs read too, each with its writer beside its parser. Ledgers store them and other
// versions send them, so they never change. New logic gets a code or a typed error instead.
package messages

import (
	"errors"
	"fmt"
	"hash/crc32"
	"math"
	"slices"
	"strings"
)

// The messages of the two errors with the code unauthorized that a command can explain.
const (
	NoToken      = "no token"
	SendToken    = "send one as Authorization: Bearer" // the advice of NoToken, which is for programs
	UnknownToken = "the token is not known, or has expired"
)

// Causes of a client's errors for which net/http has no type.
var (
	ErrNotHTTP    = errors.New("the server speaks no HTTP")
	ErrMayWantTLS = errors.New("the server may want TLS")
)

// Lease is the text of an event about the lease that a replica got at a log index.
func Lease(replica string, index uint64) string {
	return fmt.Sprintf("replica %s, lease %d", replica, index)
}

// LostWithoutLease is that of a replica that was lost after its assignment at a log index.
func LostWithoutLease(replica string, index uint64) string {
	return fmt.Sprintf("replica %s, assignment %d, was lost before it had a lease", replica, index)
}

// ParseReplica returns the arguments of [Lease] or [LostWithoutLease].
func ParseReplica(text string) (replica string, index uint64, ok bool) {
	var kind string
	_, err := fmt.Sscanf(text, "replica %s %s %d", &replica, &kind, &index)
	return strings.TrimSuffix(replica, ","), index, err == nil
}

// Checkpoint is the text of an event about the checkpoint of a step.
func Checkpoint(step uint64) string { return fmt.Sprintf("step %d", step) }

// Desired is the change to a desired state, for [Changes].
func Desired(state fmt.Stringer) string { return "desired: " + state.String() }

const changeSeparator = ", "

// Changes is the text of an event with the changes of one command.
func Changes(changes []string) string { return strings.Join(changes, changeSeparator) }

// HasChange reports whether a text of [Changes] has a change.
func HasChange(text, change string) bool {
	return slices.Contains(strings.Split(text, changeSeparator), change)
}

// A Prefix begins the message of an experiment, and says why it has its phase.
type Prefix string

// The prefixes.
const (
	Held    Prefix = "held: "    // paused, since it kept failing or losing replicas
	Stopped Prefix = "stopped: " // completed by early stopping
)

// With returns the message with a reason.
func (p Prefix) With(reason string) string { return string(p) + reason }

// Begins reports whether a message has the prefix.
func (p Prefix) Begins(message string) bool { return strings.HasPrefix(message, string(p)) }

// Parts of the text with which a replica reports why it ends.
const (
	BeforeWork = "before any work" // Its card has failed when it was opened, so no experiment is the cause.
	Stuck      = "no progress"     // A command has not ended in time.
)

// IsStuck reports whether the text of a replica's error has [Stuck] as a cause.
func IsStuck(text string) bool { return strings.Contains(text, ": "+Stuck+": ") }

// BlamesHardware reports whether a text has CUDA_ERROR_ECC_UNCORRECTABLE or CUDA_ERROR_NVLINK_UNCORRECTABLE.
func BlamesHardware(text string) bool { return strings.Contains(text, "_UNCORRECTABLE") }

// BlamesProgram reports whether a text has one of CUDA's errors for an exception in a kernel. After them all work of the process on that
// card fails, so a failed self-test says nothing about the card.
func BlamesProgram(text string) bool {
	codes := []string{"ILLEGAL_ADDRESS", "ILLEGAL_INSTRUCTION", "MISALIGNED_ADDRESS", "INVALID_ADDRESS_SPACE", "INVALID_PC", "HARDWARE_STACK_ERROR",
		"ASSERT", "LAUNCH_FAILED", "LAUNCH_TIMEOUT"}
	return slices.ContainsFunc(codes, func(code string) bool { return strings.Contains(text, "CUDA_ERROR_"+code) })
}

// Incarnation returns the number with which a replica of a process with several cards registers: a checksum of the process's name, followed
// by 32 random bits. So its lease says which replicas share a process, to every coordinator and in the ledger's format of every version.
func Incarnation(process string, random uint64) uint64 {
	return uint64(crc32.ChecksumIEEE([]byte(process)))<<32 | random&math.MaxUint32
}

// ProcessOf returns the argument of [Incarnation] for a replica with the id PROCESS-NUMBER; "" for a replica that is alone in its process.
func ProcessOf(replica string, incarnation uint64) string {
	process := replica[:max(0, strings.LastIndex(replica, "-"))]
	if Incarnation(process, incarnation) != incarnation {
		return ""
	}
	return process
}
