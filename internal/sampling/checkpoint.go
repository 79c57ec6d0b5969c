package sampling

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// Checkpoint is a file with the state of each sampling of a [Job], in their order: a zip archive whose members are numbered from 0, and
// have the number of their scans as a comment. It is not safe for concurrent use.
type Checkpoint struct {
	Path  string
	Store func(content []byte) // if not nil, it gets the file instead of Path
	Every time.Duration        // between two writes; 0 is [posterior.SaveInterval]
	// Optional, if not nil, says that nobody has asked for the file. It is told why the file cannot be written, which then is no error.
	// Short ladders on the device that end by themselves write none, and the state of another ladder is replaced instead of refused.
	Optional func(error)

	states  [][]byte
	scans   map[int]int // by state
	used    int         // of the states
	written bool
}

// Read loads the file, so that the samplings continue. The error is fs.ErrNotExist if there is none.
func (c *Checkpoint) Read() error {
	content, err := files.ReadZip(c.Path)
	if err != nil {
		return fmt.Errorf("%w: %w", posterior.ErrCheckpoint, err)
	}
	return c.Load(content)
}

// Load is Read for the content of the file.
func (c *Checkpoint) Load(content []byte) error {
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return fmt.Errorf("%w: %w", posterior.ErrCheckpoint, err)
	}
	c.scans = map[int]int{}
	for i, member := range archive.File {
		if err := files.CheckMemory(int64(min(member.UncompressedSize64, files.AnySize)), files.AnySize); err != nil {
			return fmt.Errorf("%w: the state %d is %w", posterior.ErrCheckpoint, i, err)
		}
		state, err := fs.ReadFile(archive, strconv.Itoa(i))
		if err != nil {
			return fmt.Errorf("%w: this is no checkpoint, or it is damaged (%s)", posterior.ErrCheckpoint, err.Error())
		}
		c.states = append(c.states, state)
		c.scans[i], _ = strconv.Atoi(member.Comment) // earlier versions wrote none
	}
	c.written = true
	return nil
}

// Written reports whether the file has a state of this job.
func (c *Checkpoint) Written() bool { return c != nil && c.written }

// Used reports whether a sampling of the job could be saved.
func (c *Checkpoint) Used() bool { return c != nil && c.used > 0 }

// next returns the stored state of the next sampling, nil if there is none, and the function that replaces it. Both are nil for a nil c.
func (c *Checkpoint) next() (state []byte, save func([]byte) error) {
	state, counted := c.nextCounted()
	if counted == nil {
		return nil, nil
	}
	return state, func(state []byte) error { return counted(state, 0) }
}

func (c *Checkpoint) interval() time.Duration {
	if c == nil || c.Every == 0 {
		return posterior.SaveInterval
	}
	return c.Every
}

func (c *Checkpoint) write() error {
	if c.Store != nil {
		var content bytes.Buffer
		if err := c.archive(&content); err != nil {
			return err
		}
		c.Store(content.Bytes())
		c.written = true
		return nil
	}
	err := os.MkdirAll(filepath.Dir(c.Path), 0o777)
	if err == nil {
		err = files.StreamAtomic(c.Path, 0o666, c.archive)
	}
	c.written = c.written || err == nil
	if err != nil && c.Optional != nil {
		c.Optional(err)
		return nil
	}
	return err
}

func (c *Checkpoint) archive(w io.Writer) error {
	archive := zip.NewWriter(w)
	for i, state := range c.states {
		member, err := archive.CreateHeader(&zip.FileHeader{Name: strconv.Itoa(i), Method: zip.Store, Comment: strconv.Itoa(c.scans[i])})
		if err != nil {
			return err
		}
		if _, err := member.Write(state); err != nil {
			return err
		}
	}
	return archive.Close()
}

// nextCounted is next for a sampling that says how many scans a state saves.
func (c *Checkpoint) nextCounted() (state []byte, save func(state []byte, scans int) error) {
	if c == nil {
		return nil, nil
	}
	state = c.peek()
	i := c.used
	c.used++
	if i == len(c.states) {
		c.states = append(c.states, nil)
	}
	if c.scans == nil {
		c.scans = map[int]int{}
	}
	return state, func(state []byte, scans int) error {
		c.states[i], c.scans[i] = state, scans
		return c.write()
	}
}

// peek returns the state that next will return.
func (c *Checkpoint) peek() []byte {
	if c == nil || c.used == len(c.states) || len(c.states[c.used]) == 0 {
		return nil
	}
	return c.states[c.used]
}

// Scans returns how much work the states save: the scans of ladders on the device, and one for each finished part of [InParts].
func (c *Checkpoint) Scans() (sum int) {
	for _, n := range c.scans {
		sum += n
	}
	return sum
}

// SavedScans is [Checkpoint.Scans] of a file, of which it reads only the directory; 0 if there is none.
func SavedScans(path string) (sum int) {
	archive, err := zip.OpenReader(path)
	if err != nil {
		return 0
	}
	defer archive.Close()
	for _, member := range archive.File {
		n, _ := strconv.Atoi(member.Comment) // as in Load
		sum += n
	}
	return sum
}
