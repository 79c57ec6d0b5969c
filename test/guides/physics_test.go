package guides_test

import (
	"strings"
	"testing"
)

// The page's energy learns the field of its rows, and no coupling.
func TestPhysicsGuide(t *testing.T) {
	long(t, "docs/howto/physics.md, with fewer steps")
	needPython(t)
	dir, env := checkout(t, 0)
	s := newShell(t, dir, withPackage(t, dir, env))
	const shortened = "import functools, kelvin\nkelvin.train = functools.partial(kelvin.train, steps=1000)\n"
	write(t, dir, "page.py", shortened+strings.Join(pythonOf(t, "howto/physics.md"), "")+`
assert abs(run.load_into(first) - [0, 1.5]).max() < 0.06, run.load_into(first)  # five standard errors
`)
	t.Log(s.do(command{text: "python3 page.py"}))
}
