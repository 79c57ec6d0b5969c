package models_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// denoiserCase is a network, with a covariance unless that is nil.
type denoiserCase struct {
	models.Config
	covariance *spectral.Covariance
}

var (
	smallMLP  = models.Config{Kind: "noise_mlp", Hidden: []int{6, 6}}
	smallUNet = models.Config{Kind: "unet", Image: []int{2, 4, 4}, Channels: []int{3, 4}, PatchSize: new(2), Hidden: []int{5}}
	// paddedUNet has all optional layers, and pads its images to 6×12.
	paddedUNet = models.Config{Kind: "unet", Image: []int{1, 4, 8}, Channels: []int{4, 4}, PatchSize: new(3), Hidden: []int{5},
		LayerNorm: true, NumHeads: new(2), Dropout: 0.5, NumClasses: new(3)}

	smallDenoisers = []denoiserCase{{smallMLP, nil}, {smallUNet, nil},
		{smallMLP, someCovariance(spectral.Full(denoiserDim))}, {paddedUNet, someCovariance(spectral.Separable(1, 4, 8))}}
)

// someCovariance is that of random walks.
func someCovariance(shape spectral.Shape) *spectral.Covariance {
	c, err := spectral.Fit(100, shape, func(out []float64, i int) { floats.CumSum(out, normals(uint64(i), len(out), 0.05)) })
	if err != nil {
		panic(err)
	}
	return c
}

const denoiserDim = 2 * 4 * 4

func noisyOf(t *testing.T, c denoiserCase, fit models.Fit) *models.Noisy {
	t.Helper()
	fit.Covariance = c.covariance
	n, err := c.BuildFitted(nil, denoiserDim, 0, fit)
	if err != nil {
		t.Fatal(err)
	}
	return n.(*models.Noisy)
}

func normals(seed uint64, n int, scale float64) []float64 {
	out, z := make([]float64, n), rng.New(seed, rng.Dataset, 0, 0)
	for i := range out {
		out[i] = scale * z.Normal()
	}
	return out
}

// atNoise returns E, ∇ₓE, κ and the gradient of Σκ with respect to the parameters.
func atNoise(t *testing.T, b *backend.Backend, n *models.Noisy, theta, x, sigma []float64) [][]float64 {
	t.Helper()
	in := []testutil.Tensor{testutil.Array(theta, len(theta)), testutil.Array(x, len(sigma), n.Dim()), testutil.Array(sigma, len(sigma))}
	return testutil.Eval(t, b, dtypes.Float32, in, func(in []*Node) []*Node {
		e, kappa := n.At(models.Unpack(n, in[0]))(in[1], in[2])
		return []*Node{e, autodiff.Gradient(ReduceAllSum(e), in[1])[0], kappa, autodiff.Gradient(ReduceAllSum(kappa), in[0])[0]}
	})
}

func TestDenoisersStartAsTheGaussianOfTheData(t *testing.T) {
	q := models.Gaussian{Mean: slices.Repeat([]float64{100}, denoiserDim), Std: slices.Repeat([]float64{60}, denoiserDim)}
	for _, c := range smallDenoisers[:2] {
		n := noisyOf(t, c, models.Fit{Gaussian: &q, Noise: &models.NoiseLevels{High: 255, SigmaMin: 25, SigmaMax: 1000}})
		x, sigma := normals(1, 2*denoiserDim, 100), []float64{25, 400}
		got := atNoise(t, testutil.Backend(t, backend.Go), n, models.InitParams(n, 1), x, sigma)[0]
		for row, s := range sigma {
			want, variance := 0.0, 60*60+s*s
			for _, v := range x[row*denoiserDim:][:denoiserDim] {
				want += ((v-100)*(v-100)/variance + math.Log(2*math.Pi*variance)) / 2
			}
			if math.Abs(got[row]-want) > 1e-4*want {
				t.Errorf("%s at σ = %g: energy %g, want −log N = %g", c.Kind, s, got[row], want)
			}
		}
	}
}

func TestDenoisersWithAnyWeights(t *testing.T) {
	for _, c := range smallDenoisers {
		t.Run(c.Kind, func(t *testing.T) {
			n := noisyOf(t, c, models.Fit{})
			theta, x, sigma := normals(2, models.NumParams(n), 0.3), normals(3, 3*denoiserDim, 0.5), []float64{0.1, 0.7, 4}
			onGo := testutil.Backend(t, backend.Go)
			want := atNoise(t, onGo, n, theta, x, sigma)
			same := func(what string, got, want []float64) {
				t.Helper()
				for i := range got {
					if !(math.Abs(got[i]-want[i]) <= 1e-3*(1+math.Abs(want[i]))) {
						t.Fatalf("%s: number %d is %g, want %g", what, i, got[i], want[i])
					}
				}
			}
			// Each backend has its own layout of images.
			testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
				for i, got := range atNoise(t, b, n, theta, x, sigma) {
					same([]string{"E", "∇E", "κ", "∇κ"}[i], got, want[i])
				}
			})
			same("a row without its batch", atNoise(t, onGo, n, theta, x[denoiserDim:2*denoiserDim], sigma[1:2])[1], want[1][denoiserDim:])

			at := 0
			for _, p := range n.Params() {
				size := p.Size()
				if moves := slices.ContainsFunc(want[3][at:at+size], func(g float64) bool { return g != 0 }); moves != strings.HasPrefix(p.Name, "kappa.") {
					t.Errorf("the gradient of κ reaches %s: %t", p.Name, moves)
				}
				at += size
			}

			// Far from the data the energy grows like ‖x‖²/2(σ² + ¼) at least, so that exp(−E) is integrable.
			far := normals(4, denoiserDim, 1e4)
			least := 0.0
			for _, v := range far {
				least += 0.9 * v * v / (2 * (0.01 + 0.25))
			}
			if e := atNoise(t, onGo, n, theta, far, sigma[:1])[0][0]; !(e > least) {
				t.Errorf("energy %g far away, want above %g", e, least)
			}
		})
	}
}

// The derivatives of the denoisers are set by hand. Each order is compared with central differences of the one before, along random directions.
func TestDenoisersHaveTheDerivativesOfTheirEnergy(t *testing.T) {
	testlength.Slow(t)
	b := testutil.Backend(t, backend.Go)
	for _, c := range smallDenoisers {
		n := noisyOf(t, c, models.Fit{Noise: &models.NoiseLevels{Low: -1, High: 2, SigmaMin: 0.1, SigmaMax: 4}})
		theta, x, sigma := normals(2, models.NumParams(n), 0.3), normals(3, 2*denoiserDim, 0.5), []float64{0.2, 1.5}
		// derivative returns that of an order, all but the last by x along a fixed direction, and its gradients by the parameters and x.
		derivative := func(order int, theta, x []float64) [][]float64 {
			in := []testutil.Tensor{testutil.Array(theta, len(theta)), testutil.Array(x, 2, denoiserDim), testutil.Array(sigma, 2), testutil.Array(normals(4, len(x), 1), 2, denoiserDim)}
			return testutil.Eval(t, b, dtypes.Float64, in, func(in []*Node) []*Node {
				e, _ := n.At(models.Unpack(n, in[0]))(in[1], in[2])
				e = ReduceAllSum(e)
				for range order {
					e = ReduceAllSum(Mul(autodiff.Gradient(e, in[1])[0], in[3]))
				}
				return append([]*Node{e}, autodiff.Gradient(e, in[0], in[1])...)
			})
		}
		byTheta, byX, at := normals(5, len(theta), 1), normals(6, len(x), 1), 0
		for _, p := range n.Params() {
			if at += p.Size(); p.Name == "centre" { // is not trained
				clear(byTheta[at-p.Size() : at])
			}
		}
		moved := func(v, by []float64, step float64) []float64 {
			v = slices.Clone(v)
			floats.AddScaled(v, step, by)
			return v
		}
		for order := range 3 {
			const h = 1e-6
			here := derivative(order, theta, x)
			got := floats.Dot(here[1], byTheta) + floats.Dot(here[2], byX)
			want := (derivative(order, moved(theta, byTheta, h), moved(x, byX, h))[0][0] - derivative(order, moved(theta, byTheta, -h), moved(x, byX, -h))[0][0]) / (2 * h)
			if !(math.Abs(got-want) <= 1e-5*math.Abs(want)) {
				t.Errorf("%s: derivative of order %d is %g, want %g", c.Kind, order+1, got, want)
			}
		}
	}
}

func TestDenoisersStartAsTheGaussianWithTheCovariance(t *testing.T) {
	for _, c := range smallDenoisers[2:] {
		n := noisyOf(t, c, models.Fit{Noise: &models.NoiseLevels{Low: -5, High: 5, SigmaMin: 0.01, SigmaMax: 4}})
		theta, coefficients, sigma := models.InitParams(n, 1), normals(1, 2*denoiserDim, 0.1), []float64{0.02, 0.5}
		in := []testutil.Tensor{testutil.Array(theta, len(theta)), testutil.Array(coefficients, 2, denoiserDim), testutil.Array(sigma, 2)}
		got := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float32, in, func(in []*Node) []*Node {
			e, kappa := spectral.Of(n.NoiseConditional).AlongAxes(spectral.Input{Coefficients: in[1], Sigma: in[2]}, models.Unpack(n, in[0]))
			return []*Node{e, kappa}
		})
		energy, kappa := make([]float64, 2), make([]float64, len(coefficients))
		for i, v := range coefficients {
			clean, s := c.covariance.Variances[i%denoiserDim], sigma[i/denoiserDim]
			energy[i/denoiserDim] += (v*v/(clean+s*s) + math.Log(2*math.Pi*(clean+s*s))) / 2
			kappa[i] = clean / (clean + s*s)
		}
		if !floats.EqualApprox(got[0], energy, 1e-4) || !floats.EqualApprox(got[1], kappa, 1e-4) {
			t.Errorf("%s: E %v and κ %v, want %v and %v", c.Kind, got[0], got[1], energy, kappa)
		}
	}
}

func TestLabelsAndDropoutOfADenoiser(t *testing.T) {
	n := noisyOf(t, denoiserCase{Config: paddedUNet}, models.Fit{})
	theta := normals(2, models.NumParams(n), 0.3)
	folded := backend.To64(n.NoiseConditional.(spectral.Labelled).ForLabel(backend.To32(theta), 1))
	units := n.NoiseConditional.(spectral.Regularised).DropoutUnits()
	// With weights of 0 a block adds nothing, as if all of its channels were dropped.
	silent, at := slices.Clone(theta), 0
	for _, p := range n.Params() {
		if own := silent[at:][:p.Size()]; strings.HasPrefix(p.Name, "up.") {
			clear(own)
		}
		at += p.Size()
	}
	in := []testutil.Tensor{testutil.Array(normals(3, denoiserDim, 0.5), 1, denoiserDim), testutil.Array([]float64{0.3}, 1), testutil.Array(make([]float64, units), 1, units),
		testutil.Array(theta, at), testutil.Array(folded, at), testutil.Array(silent, at)}
	got := slices.Concat(testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float32, in, func(in []*Node) []*Node {
		energy := func(theta, labels, dropout *Node) *Node {
			e, _ := spectral.Of(n.NoiseConditional).AlongAxes(spectral.Input{Coefficients: in[0], Sigma: in[1], Labels: labels, Dropout: dropout}, models.Unpack(n, theta))
			return e
		}
		label := func(y int32) *Node { return Const(in[0].Graph(), []int32{y}) }
		return []*Node{energy(in[3], label(3), nil), energy(in[3], label(1), nil), energy(in[3], nil, in[2]),
			energy(in[3], nil, nil), energy(in[4], nil, nil), energy(in[5], nil, nil)}
	})...)
	if !floats.EqualApprox(got[:3], got[3:], 1e-4) || got[0] == got[1] || got[0] == got[2] {
		t.Errorf("energies %v with the null label, with a label and with all channels dropped, want %v", got[:3], got[3:])
	}
}

func TestUNetRefusesWhatDoesNotFit(t *testing.T) {
	for want, c := range map[string]models.Config{"at least 8": {Channels: []int{4, 4, 4}}, "num_heads: 3": {NumHeads: new(3)}, "dropout: 1": {Dropout: 1}} {
		c.Kind, c.Image = "unet", []int{1, 6, 6}
		if _, err := c.Build(36); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want %q", err, want)
		}
	}
}
