package guides_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var forDownloads = regexp.MustCompile(`(?i)^(HF_\w+|SSL_CERT_\w+|REQUESTS_CA_BUNDLE|\w+_PROXY)=`)

// The first model of the page is that of the examples, and has the density of its generator. The others find their known answers too.
func TestConditionalGuide(t *testing.T) {
	long(t, "docs/howto/conditional.md as it stands")
	needPython(t)
	dir, env := checkout(t, 0)
	for _, variable := range os.Environ() { // The page downloads a model.
		if forDownloads.MatchString(variable) {
			env = append(env, variable)
		}
	}
	env = append(env, "HF_HUB_ETAG_TIMEOUT=300") // One of over 24 days, which stands for no limit, overflows in the client's poll.
	s := newShell(t, dir, withPackage(t, dir, env))
	const page = "howto/conditional.md"
	code := pythonOf(t, page)
	if !strings.HasSuffix(read(t, filepath.Join(dir, "examples", "python", "conditional.py")), code[0]) {
		t.Error("the first block is not examples/python/conditional.py")
	}
	write(t, dir, "page.py", "import torch\ntorch.manual_seed(0)\n"+strings.Join(code, "")+`
grid = (np.arange(2000) + 0.5) / 2000
exact = np.exp(-((0.5 - grid - 0.3 * np.sin(2 * np.pi * grid)) ** 2) / (2 * 0.03**2))
edges = [0, 1 / 3, 2 / 3, 1]
shares = np.histogram(samples[1], edges)[0] / 1000
assert abs(shares - np.histogram(grid, edges, weights=exact / exact.sum())[0]).max() < 0.08, shares
assert abs(np.exp(run.log_prob(2 * grid - 0.5, context=0.5)).mean() * 2 - 1) < 0.005
assert run.evaluation["status"] == "mixes" and abs(run.evaluation["contexts"]["coverage"][2]["covered"] - 0.9) < 0.04

assert abs(np.median(abs(draws)) - position[0, 0] / 4) < 0.08 and abs((draws > 0).mean() - 0.5) < 0.15, (np.median(abs(draws)), (draws > 0).mean())
assert abs(values.detach().numpy() - bars.energy(signed[:5], context=images[:5])).max() < 1e-3

exact = np.log(2 * np.pi * np.e * 0.1**2)
print("policy:", policy.evaluation["nll"], exact, north.mean(0))
assert policy.evaluation["nll"] < exact + 0.3 and np.median(north[:, 1]) > 0.7

location, log_scale = np.meshgrid(np.linspace(-2, 2, 81), np.linspace(-1, 1, 81))
z = (seen[:, :, None] - location) / np.exp(log_scale)
weights = np.exp(-(z + np.exp(-z) + log_scale).sum(0))
exact = [np.average(axis, weights=weights) for axis in (location, log_scale)]
print("posterior:", posterior.verdict, posterior.x.mean(0), posterior.x.std(0), exact)
assert (abs(posterior.x.mean(0) - exact) < posterior.x.std(0)).all()

assert rents.context_columns == ["area", "district=north", "district=south"] and np.isfinite(scores).all()
assert abs(flat.quantiles[:, 0] / (960 * np.exp(0.1 * np.array([-1.645, 0, 1.645]))) - 1).max() < 0.05, flat.quantiles
`)
	t.Log(s.do(command{text: "python3 page.py"}))
	for _, c := range readPage(t, page) {
		t.Log(s.do(c))
	}
	for file, want := range map[string]string{"rents.csv": "row,rent_mode,rent_mean,rent_std,rent_q0.1,rent_q0.9,log_z,", "draws.csv": "row,rent\n", "scores.csv": "log_prob,log_z,log_z_error"} {
		if !strings.Contains(read(t, filepath.Join(dir, file)), want) {
			t.Errorf("%s lacks the columns %q", file, want)
		}
	}
}
