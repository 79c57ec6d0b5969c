package guides_test

import (
	"strings"
	"testing"
)

// framesOfBeads is Python that writes frames.npy: chains of five beads with bonds of 1.5 ± 0.04 Å, anywhere in space. Their φ is near −80°, or
// in a quarter of them near 60°.
const framesOfBeads = `import numpy as np
rng, n = np.random.default_rng(1), 4000
torsions = [rng.uniform(0, 2 * np.pi, n), np.where(rng.random(n) < 0.25, 60, -80) * np.pi / 180 + rng.vonmises(0, 8, n), rng.vonmises(2, 2, n)]
axes, beads = np.linalg.qr(rng.normal(size=(n, 3, 3)))[0], [rng.normal(0, 5, (n, 3))]
along, across = axes[..., 0], axes[..., 1]
for torsion in *torsions, torsions[0]:
    beads.append(beads[-1] + rng.normal(1.5, 0.04, (n, 1)) * along)
    across = np.cos(torsion)[:, None] * across + np.sin(torsion)[:, None] * np.cross(along, across)
    along = np.cos(bend := rng.normal(1.2, 0.07, (n, 1))) * along + np.sin(bend) * np.cross(across, along)
np.save("frames.npy", np.stack(beads, 1).astype("float32"))
`

// The page's formula learns the field of its rows, and no coupling. Its potential learns the shares of two states, and holds its beads together.
func TestPhysicsGuide(t *testing.T) {
	long(t, "docs/howto/physics.md, with fewer steps")
	needPython(t)
	dir, env := checkout(t, 0)
	s := newShell(t, dir, append(withPackage(t, dir, env), "MPLBACKEND=agg"))
	const shortened = "import functools, kelvin\nkelvin.train = functools.partial(kelvin.train, steps=1000)\n"
	code := pythonOf(t, "howto/physics.md")
	write(t, dir, "page.py", framesOfBeads+shortened+code[0]+`
assert abs(run.load_into(first) - [0, 1.5]).max() < 0.06, run.load_into(first)  # five standard errors
`+strings.Join(code[1:], "")+`
assert abs((phi > 0).float().mean() - 0.25) < 0.08, (phi > 0).float().mean()
last = context.getState(positions=True).getPositions(asNumpy=True).value_in_unit(openmm.unit.angstrom)
assert abs(np.linalg.norm(np.diff(last, axis=0), axis=1) - 1.5).max() < 5 * 0.04, last
`)
	t.Log(s.do(command{text: "python3 page.py"}))
}
