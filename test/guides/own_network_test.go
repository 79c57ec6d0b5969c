package guides_test

import (
	"path/filepath"
	"strings"
	"testing"
)

// The guide to a network of one's own. Each of its sections with snippets stands alone, so each gets its own processes.
func TestOwnNetworkGuide(t *testing.T) {
	long(t, "docs/howto/own-network.md as it stands")
	needPython(t)
	dir, env := checkout(t, freePorts(t))
	s := newShell(t, dir, withPackage(t, dir, env))
	page := followedBy(t).open("howto/own-network.md")
	trainModule(s, section(t, page, "Train it"))
	trainWithTerms(s, section(t, page, "Add terms to the loss"))
	trainFiles(s, section(t, page, "Train it from the command line"))
}

// section returns the blocks of a page from a heading of the second level to the next one.
func section(t *testing.T, page, title string) [][]string {
	t.Helper()
	_, rest, found := strings.Cut(page, "\n## "+title+"\n")
	if !found {
		t.Fatalf("the page has no section %q", title)
	}
	text, _, _ := strings.Cut(rest, "\n## ")
	return block.FindAllStringSubmatch(text, -1)
}

// joined returns the texts of blocks as one script.
func joined(blocks [][]string) string {
	var script strings.Builder
	for _, b := range blocks {
		script.WriteString(b[2])
	}
	return script.String()
}

const seedTorch = "import torch\ntorch.manual_seed(0)\n"

// trainModule checks that the module learns, that its whole energy is Kelvin's, and that the callback ends the warm start.
func trainModule(s *shell, blocks [][]string) {
	write(s.t, s.dir, "page.py", strictWarnings+seedTorch+joined(blocks)+`
assert abs(whole(points).detach().numpy() - run.energy(x[:100])).max() < 1e-3 and score.shape == points.shape
assert tuned.metrics["step"][-1] == 100
`)
	s.t.Log(s.do(command{text: "python3 page.py"}))
	hasNLLBelow(s.t, filepath.Join(s.dir, "runs", "mine"), nearEntropy)
}

// trainWithTerms checks that the joint model is that of the examples, that it classifies, and that its chains find the weights of the classes.
func trainWithTerms(s *shell, blocks [][]string) {
	example := read(s.t, filepath.Join(s.dir, "examples", "python", "jem.py"))
	if !strings.HasSuffix(strings.ReplaceAll(example, "\n\n\n", "\n\n"), blocks[0][2]) {
		s.t.Error("the first block about terms is not examples/python/jem.py")
	}
	write(s.t, s.dir, "page.py", joined(blocks)+`
assert accuracy >= 0.95, accuracy
assert samples.status in ("mixes", "not_yet_mixed"), samples.verdict  # the page fixes the number of scans
assert abs(shares - weights).max() < 0.1, shares
`)
	s.t.Log(s.do(command{text: "python3 page.py"}))
}

// trainFiles checks that exported networks learn, are loaded back, and give the same energies as Kelvin.
func trainFiles(s *shell, blocks [][]string) {
	t := s.t
	torch, jax := seedTorch, "" // the Python so far
	for _, b := range blocks {
		switch language, text := b[1], b[2]; {
		case language == "python" && strings.Contains(text, "jax"):
			jax += text
			write(t, s.dir, "session.py", jax)
			s.do(command{text: "python3 session.py"})
		case language == "python":
			torch += text
			write(t, s.dir, "session.py", torch+`
import numpy
numpy.save("points.npy", torch.randn(1000, 2))
`)
			s.do(command{text: "python3 session.py"})
		case language == "yaml":
			name, _, _ := strings.Cut(strings.TrimPrefix(text, "# "), "\n")
			write(t, s.dir, name, text)
		default:
			t.Logf("$ %s\n%s", text, s.do(command{text: text}))
		}
	}
	hasNLLBelow(t, filepath.Join(s.dir, "runs", "moons"), betterThanHalfway)
	hasNLLBelow(t, filepath.Join(s.dir, "runs", "jax"), betterThanHalfway)
	s.do(command{text: "coordinator energies points.npy --run runs/moons --gradients --out energies.npz"})
	write(t, s.dir, "compare.py", jax+`
assert (load_jax(params, "runs/jax")[0]["w"] != params[0]["w"]).any()
`+torch+`
import numpy
x = torch.tensor(numpy.load("points.npy"), requires_grad=True)
kelvin, ours = numpy.load("energies.npz"), e(x)
score, = torch.autograd.grad(-ours.sum(), x)
for a, b in (kelvin["energy"], ours), (kelvin["score"], score):
    off = numpy.abs(a - b.detach().numpy()).max()
    assert a.shape[0] == 1000 and off < 1e-5 * numpy.abs(a).max(), off
`)
	s.do(command{text: "python3 compare.py"})
}
