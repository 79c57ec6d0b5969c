package sampling

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the energies that only Kelvin's caller can evaluate: a [CallerFunction] of a Go program, and a Python function that cannot be
// exported, in the process that started this one.
//
// The caller listens on the loopback interface, and sets the variable [CallerVariable] to "PORT:TOKEN". The program connects and sends the token.
// A request is the number of rows n as a uint32, then 1 as a uint32 if it needs no gradients and else 0, then x [n·dim]. The answer is E [n],
// then ∂E/∂x [n·dim] if that is needed. Numbers are little-endian float64. python/kelvin/_server.py is the other side;
// both are shipped together, so the protocol has no versions.

const (
	// CallerExtension is that of the file which stands for such an energy. It has no address, so that no file can make the program connect.
	CallerExtension = ".caller"
	// CallerVariable is the environment variable with the caller's port and token.
	CallerVariable = "KELVIN_ENERGY_SERVER"
	// CallerBackend is what results name as their backend.
	CallerBackend = "python"
)

// errNoGraph says that something needs the operations of an energy that only the caller can evaluate.
var errNoGraph = errors.New("the energy is evaluated in Python, and runs only with the kernel that Kelvin chooses: leave out the sampler's settings")

// callerEnergy is a [models.Energy] without a graph. [CallerEnergy.Connect] gives its values.
type callerEnergy struct{ dim int }

// readCallerEnergy reads a file with the JSON object {"dim": N}.
func readCallerEnergy(path string) (*callerEnergy, error) {
	content, err := files.ReadText(path)
	if err != nil {
		return nil, err
	}
	var file struct {
		Dim int `json:"dim"`
	}
	if err := json.Unmarshal(content, &file); err != nil || file.Dim < 1 || os.Getenv(CallerVariable) == "" {
		return nil, errors.New("such a file stands for a Python function, and works only within kelvin.sample")
	}
	return &callerEnergy{file.Dim}, nil
}

// Dim is the number of coordinates of a state.
func (e *callerEnergy) Dim() int { return e.dim }

// Params returns nil: the caller has the weights.
func (*callerEnergy) Params() []models.Param { return nil }

// Energy panics with [errNoGraph], which compiling returns as an error.
func (*callerEnergy) Energy(*graph.Node, []*graph.Node) *graph.Node { panic(errNoGraph) }

// callerClient is a connection to the caller. It is safe for concurrent use; requests take turns.
type callerClient struct {
	dim  int
	mu   sync.Mutex
	conn net.Conn
}

// Connect connects to the port of [CallerVariable].
func (e *callerEnergy) Connect() (*callerClient, error) {
	port, token, _ := strings.Cut(os.Getenv(CallerVariable), ":")
	conn, err := net.Dial("tcp", net.JoinHostPort("127.0.0.1", port))
	if err != nil {
		return nil, lost(err)
	}
	if _, err := io.WriteString(conn, token); err != nil {
		conn.Close()
		return nil, lost(err)
	}
	return &callerClient{dim: e.dim, conn: conn}, nil
}

// At returns E [n] and ∂E/∂x [n·dim] at x [n·dim]. It finishes a request even if ctx ends, so that the connection stays usable.
func (c *callerClient) At(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
	return c.ask(ctx, x, true)
}

// Values is At without the gradients.
func (c *callerClient) Values(ctx context.Context, x []float64) (energy []float64, err error) {
	energy, _, err = c.ask(ctx, x, false)
	return energy, err
}

func (c *callerClient) ask(ctx context.Context, x []float64, gradients bool) (energy, gradient []float64, err error) {
	n := len(x) / c.dim
	numbers, energiesOnly := n, uint32(1)
	if gradients {
		numbers, energiesOnly = n+len(x), 0
	}
	header := binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(nil, uint32(n)), energiesOnly)
	request, err := binary.Append(header, binary.LittleEndian, x)
	if err != nil {
		return nil, nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, err := c.conn.Write(request); err != nil {
		return nil, nil, lost(err)
	}
	answer := make([]float64, numbers)
	if err := binary.Read(c.conn, binary.LittleEndian, answer); err != nil {
		return nil, nil, lost(err)
	}
	return answer[:n:n], answer[n:], ctx.Err()
}

// Close ends the connection.
func (c *callerClient) Close() { c.conn.Close() }

func lost(err error) error {
	return fmt.Errorf("the Python process that evaluates the energy does not answer: %w; it must keep running, and reachable on 127.0.0.1", err)
}
