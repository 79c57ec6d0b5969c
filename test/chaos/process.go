//go:build linux

package chaos

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Place runs a process, and can start it again after its end with the same name, command line and log. It is safe for concurrent use.
type Place struct {
	Name string
	// Ended, if not nil, is called when a process ends by itself, and reports whether to start another one.
	Ended func(code int) (again bool)

	args  []string
	env   []string // further variables
	log   string   // file
	clock string   // file for setClock; "": the clock cannot jump
	names *dialer

	mu      sync.Mutex
	program string      // file
	process *os.Process // nil if none is running
	asked   bool        // it was asked to end
	ended   chan struct{}
	code    int
}

// Use sets the program for the next start.
func (p *Place) Use(program string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.program = program
}

// Start starts the process; it must not be running.
func (p *Place) Start() error { return p.startWithin(nil) }

// startWithin is Start through a command that gets the command line as further arguments, and replaces itself by it.
func (p *Place) startWithin(wrapper []string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.process != nil {
		return fmt.Errorf("chaos: start %s: it runs", p.Name)
	}
	log, err := os.OpenFile(p.log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("chaos: start %s: %w", p.Name, err)
	}
	defer log.Close() // the process has its own copy
	line := slices.Concat(wrapper, []string{p.program}, p.args)
	cmd := exec.Command(line[0], line[1:]...)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1", "KELVIN_NO_INSTALL=1", "NO_COLOR=1")
	cmd.Env = append(cmd.Env, p.env...)
	if p.clock != "" {
		if _, err := os.Stat(p.clock); err != nil { // a jump outlasts the process
			if err := p.setClock(0); err != nil {
				return err
			}
		}
		cmd.Env = append(cmd.Env, clockVariable+"="+p.clock)
	}
	// It has its own process group, so that Ctrl-C reaches only the test. No process survives the test, however that ends.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("chaos: start %s: %w", p.Name, err)
	}
	fmt.Fprintf(log, "--- %s process %d of %s\n", time.Now().Format(time.TimeOnly), cmd.Process.Pid, p.Name)
	p.names.know(cmd.Process.Pid, p.Name)
	p.process, p.asked, p.ended = cmd.Process, false, make(chan struct{})
	go p.reap(cmd, p.ended)
	return nil
}

// reap waits for the end of a process.
func (p *Place) reap(cmd *exec.Cmd, ended chan struct{}) {
	cmd.Wait()
	p.names.know(cmd.Process.Pid, "")
	p.mu.Lock()
	code, asked := cmd.ProcessState.ExitCode(), p.asked
	p.process, p.code = nil, code
	p.mu.Unlock()
	close(ended)
	if !asked && p.Ended != nil && p.Ended(code) {
		_ = p.Start() // if that fails, the later check for running processes reports it
	}
}

// Running reports whether a process exists, frozen or not.
func (p *Place) Running() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.process != nil
}

// Freeze stops the process, Thaw continues it: SIGSTOP and SIGCONT.
func (p *Place) Freeze() error {
	if err := p.signal(syscall.SIGSTOP, false); err != nil {
		return err
	}
	for end := time.Now().Add(time.Minute); p.moves() && time.Now().Before(end); { // so that its files can be copied
		time.Sleep(time.Millisecond)
	}
	return nil
}

// moves reports whether a thread of the process has not stopped.
func (p *Place) moves() bool {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/status", p.pid()))
	return slices.ContainsFunc(threads, func(path string) bool {
		status, err := os.ReadFile(path)
		return err == nil && !strings.Contains(string(status), "State:\tT")
	})
}

// pid returns the id of the process; 0 if none is running.
func (p *Place) pid() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.process == nil {
		return 0
	}
	return p.process.Pid
}

// Thaw undoes Freeze.
func (p *Place) Thaw() error { return p.signal(syscall.SIGCONT, false) }

// Ask asks the process to end: SIGTERM.
func (p *Place) Ask() error { return p.signal(syscall.SIGTERM, true) }

func (p *Place) signal(s syscall.Signal, end bool) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.process == nil {
		return fmt.Errorf("chaos: signal %v for %s: no process runs", s, p.Name)
	}
	p.asked = p.asked || end
	return p.process.Signal(s)
}

// Kill ends the process with SIGKILL, if there is one, and waits until it is gone.
func (p *Place) Kill() error {
	err := p.signal(syscall.SIGKILL, true)
	if !p.Running() {
		return nil
	}
	if err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	_, err = p.Wait(time.Minute)
	return err
}

// Wait waits until no process is running, and returns the exit code of the last one; −1 after a signal.
func (p *Place) Wait(maxWait time.Duration) (code int, err error) {
	p.mu.Lock()
	ended, running := p.ended, p.process != nil
	p.mu.Unlock()
	if running {
		select {
		case <-ended:
		case <-time.After(maxWait):
			return 0, fmt.Errorf("chaos: %s still runs after %v", p.Name, maxWait)
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ended == nil {
		return 0, errors.New("chaos: " + p.Name + " never ran")
	}
	return p.code, nil
}
