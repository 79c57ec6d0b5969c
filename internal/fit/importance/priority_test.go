package importance

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"gonum.org/v1/gonum/stat"
)

// Standard normal draws with the weights exp(x) stand for N(1, 1). The weights have the mean √e, and an ESS of 1/e of the draws.
func TestAPrioritySampleFollowsItsWeights(t *testing.T) {
	const draws, n = 200_000, 4000
	random, s := rand.New(rand.NewPCG(1, 2)), NewPrioritySample[float64](n)
	for i := range draws {
		x := random.NormFloat64()
		s.Add(x-1000, random.Float64(), func() float64 { return x })
		if i == 2*n && s.Inflation() < 0.3 {
			t.Errorf("repeats inflate the variance of a sample of half the draws by only %g", s.Inflation())
		}
	}
	items := s.Resample(n, random.Float64())
	mean, std := stat.MeanStdDev(items, nil)
	if len(items) != n || math.Abs(mean-1) > 0.06 || math.Abs(std-1) > 0.05 || s.Inflation() > 0.01 { // four standard errors
		t.Errorf("%d items with the mean %g and the deviation %g have the inflation %g, want N(1, 1)", len(items), mean, std, s.Inflation())
	}
	if logMean := s.LogSum() + 1000 - math.Log(draws); math.Abs(logMean-0.5) > 0.012 || math.Abs(s.ESS()/draws*math.E-1) > 0.1 {
		t.Errorf("the weights have the log mean %g and an ESS of %g", logMean, s.ESS())
	}
}

// One of 100,000 draws has a quarter of all weight, and the others are equal.
func TestResamplingRepeatsAHeavyItem(t *testing.T) {
	const draws, n = 100_000, 1000
	random, s := rand.New(rand.NewPCG(1, 2)), NewPrioritySample[int](n)
	s.Add(math.Log((draws-1)/3.0), random.Float64(), func() int { return 0 })
	for i := 1; i < draws; i++ {
		s.Add(0, random.Float64(), func() int { return i })
	}
	items := s.Resample(n, random.Float64())
	heavy := len(items) - len(slices.DeleteFunc(slices.Clone(items), func(i int) bool { return i == 0 }))
	if len(items) != n || math.Abs(float64(heavy)-n/4) > 24 { // The threshold has a relative error of 1/√n.
		t.Errorf("%d of %d items are the heavy one, want a quarter of %d", heavy, len(items), n)
	}
	if want := n / 4.0 * (n/4.0 - 1) / n; math.Abs(s.Inflation()/want-1) > 0.25 { // the pairs of its copies, with four errors
		t.Errorf("inflation %g, want %g", s.Inflation(), want)
	}

	few := NewPrioritySample[int](4)
	few.Add(math.Log(3), 0.5, func() int { return 7 })
	few.Add(0, 0.5, func() int { return 8 })
	if items := few.Resample(4, 0.5); !slices.Equal(items, []int{7, 7, 7, 8}) {
		t.Errorf("two items with the weights 3 and 1 give %v", items)
	}
}

func TestSortedItemsKeepTheSharesOfTheirClasses(t *testing.T) {
	const draws, classes, n = 3000, 10, 1000
	random, s := rand.New(rand.NewPCG(1, 2)), NewPrioritySample[int](draws)
	var weights, counts [classes]float64
	for i := range draws {
		logWeight := random.NormFloat64()
		weights[i%classes] += math.Exp(logWeight)
		s.Add(logWeight, random.Float64(), func() int { return i % classes })
	}
	s.Sort(cmp.Compare)
	for _, class := range s.Resample(n, random.Float64()) {
		counts[class]++
	}
	for class, weight := range weights {
		if want := n * weight / math.Exp(s.LogSum()); math.Abs(counts[class]-want) > 1 {
			t.Errorf("class %d has %g items, want %g", class, counts[class], want)
		}
	}
}
