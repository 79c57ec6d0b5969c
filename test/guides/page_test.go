// Package guides_test follows the guides: it runs the commands of a page in order in one shell, and compares their output with the page,
// except for numbers, random names and times.
package guides_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// command is a line of a page that a reader would type, with the output that the page shows.
type command struct {
	line int // of the page
	text string
	want []string
}

var (
	digests = regexp.MustCompile(`\b[0-9a-f]{64}\b`)
	chance  = regexp.MustCompile(`\bcoordinator [abc]\b`)       // who leads
	ages    = regexp.MustCompile(`\b\d+ (ms|s|min|h)\b( ago)?`) // 90 s or 2 min
	numbers = regexp.MustCompile(`-?\d+(\.\d+)?(e[+-]?\d+)?`)
	frames  = regexp.MustCompile(`[│╭╮╰╯├┤┼┬┴─━╸*\s]+`) // and the star of the leader, which is random
)

// shape returns a line without the parts that change between runs. A digest is replaced by the number of its first appearance, so that
// digests that are equal on the page must be equal.
func shape(line string, seen map[string]string) string {
	line = digests.ReplaceAllStringFunc(line, func(d string) string {
		if seen[d] == "" {
			seen[d] = "digest" + strings.Repeat("'", len(seen))
		}
		return seen[d]
	})
	line = ages.ReplaceAllString(chance.ReplaceAllString(line, "coordinator ?"), "#")
	return strings.TrimSpace(frames.ReplaceAllString(numbers.ReplaceAllString(line, "#"), " "))
}

var wrapped = regexp.MustCompile(`(?m)^(verdict|warning|note): .*(\n {6,}\S.*)+`)

// unwrapped joins the lines of each verdict and remark, since their breaks depend on the digits of their numbers.
func unwrapped(text string) string {
	return wrapped.ReplaceAllStringFunc(text, func(lines string) string { return strings.Join(strings.Fields(lines), " ") })
}

// missing returns the first line of want that got lacks, in order; "" if all are there. A line ⋮ stands for any lines; otherwise there must
// be no other lines in between. A line that ends with … is only a beginning.
func missing(want []string, got string) string {
	want, got = strings.Split(unwrapped(strings.Join(want, "\n")), "\n"), unwrapped(got)
	seen, seenGot := map[string]string{}, map[string]string{}
	var have []string
	for line := range strings.Lines(got) {
		if s := shape(line, seenGot); s != "" {
			have = append(have, s)
		}
	}
	shapes := make([]string, len(want))
	for i, line := range want {
		shapes[i] = shape(line, seen)
	}
	furthest := 0
	var fits func(line, from int, anywhere bool) bool
	fits = func(line, from int, anywhere bool) bool {
		for line < len(want) && (shapes[line] == "" || shapes[line] == "⋮") {
			anywhere = anywhere || shapes[line] == "⋮"
			line++
		}
		if line == len(want) {
			return true
		}
		furthest = max(furthest, line)
		begins, cut := strings.CutSuffix(shapes[line], "…")
		for i := from; i < len(have) && (anywhere || i == from); i++ {
			if (have[i] == shapes[line] || cut && strings.HasPrefix(have[i], begins)) && fits(line+1, i+1, false) {
				return true
			}
		}
		return false
	}
	if fits(0, 0, true) { // output on standard error may come first
		return ""
	}
	return want[furthest]
}

// shell is a bash process that runs one command after another.
type shell struct {
	t     *testing.T
	dir   string // in which it started
	stdin *os.File
	out   *bufio.Scanner
}

// newShell starts a shell; within has the program that runs it, with its arguments, if there is one.
func newShell(t *testing.T, dir string, env []string, within ...string) *shell {
	t.Helper()
	in, stdin, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	stdout, out, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	args := append(within, "bash")
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir, cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = dir, env, in, out, out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	in.Close()
	out.Close()
	t.Cleanup(func() {
		stdin.Close()
		if err := cmd.Wait(); err != nil {
			t.Logf("the shell: %v", err)
		}
		stdout.Close()
	})
	return &shell{t, dir, stdin, bufio.NewScanner(stdout)}
}

// run returns what a command printed, and its exit status.
func (s *shell) run(text string) (output, status string) {
	s.t.Helper()
	const end = "the command has ended with "
	if _, err := fmt.Fprintf(s.stdin, "{ %s\n} </dev/null\necho \"\n%s$?\"\n", text, end); err != nil {
		s.t.Fatal(err)
	}
	var lines []string
	for s.out.Scan() {
		if rest, ok := strings.CutPrefix(s.out.Text(), end); ok {
			return strings.Join(lines, "\n"), rest
		}
		lines = append(lines, s.out.Text())
	}
	s.t.Fatalf("%s: the shell ended: %v\n%s", text, s.out.Err(), strings.Join(lines, "\n"))
	return "", ""
}

// asked matches commands that only read: the expected output may appear only after a while.
var asked = regexp.MustCompile(`^coordinator (get|version|describe|logs|members$)`)

// pythonScript matches commands that run a file into which a test has written the Python of a page.
var pythonScript = regexp.MustCompile(`\bpython3 ((?:page|session|submit|attach)\.py)$`)

// do runs a command of a page, repeatedly if necessary, until it prints what the page shows.
func (s *shell) do(c command) (output string) {
	s.t.Helper()
	followedBy(s.t).did(c)
	if script := pythonScript.FindStringSubmatch(c.text); script != nil {
		followedBy(s.t).did(command{text: read(s.t, filepath.Join(s.dir, script[1]))})
	}
	began := time.Now()
	for {
		output, status := s.run(c.text)
		lacks := missing(c.want, output)
		if status == "0" && lacks == "" {
			return output
		}
		if !asked.MatchString(c.text) || time.Since(began) > 2*time.Minute {
			s.t.Fatalf("line %d: %s: ended with %s, and lacks %q:\n%s", c.line, c.text, status, lacks, output)
		}
		time.Sleep(500 * time.Millisecond) // between two attempts
	}
}

func TestOutputsAreCompared(t *testing.T) {
	one, two := strings.Repeat("a1", 32), strings.Repeat("b2", 32)
	for _, tc := range []struct{ want, got, missing string }{
		{"step 3 of 9", "a note\nstep 17 of 2000\n", ""},
		{"step 3 of 9", "step 17\n", "step 3 of 9"},
		{"│ a  │ yes │\n│ b  │ no │", "│ a │    yes │\n│ b │ no │", ""},
		{"x\ny", "x\nbetween\ny", "y"},
		{"x\n  ⋮\ny", "x\nbetween\ny", ""},
		{"y\nx", "x\ny", "x"},
		{"x\n  ⋮\ny\nz", "x\ny\nx\ny\nz", ""}, // the first y is not the one that z comes after
		{"verdict: a 1\n         b c", "verdict: a 10 b\n         c\nnote: d", ""},
		{"verdict: a\n         b", "verdict: a\n         c", "verdict: a b"},
		{"1  yes …", "7 yes  no", ""},
		{"1  yes …", "7 no  yes", "1  yes …"},
		{one + "\n" + one, two + "\n" + two, ""},
		{one + "\n" + one, two + "\n" + one, one},
	} {
		if got := missing(strings.Split(tc.want, "\n"), tc.got); got != tc.missing {
			t.Errorf("%q in %q lacks %q, want %q", tc.want, tc.got, got, tc.missing)
		}
	}
}
