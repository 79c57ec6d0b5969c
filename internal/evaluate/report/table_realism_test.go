package report

import "testing"

func TestABrokenRelationIsTheWorstPair(t *testing.T) {
	var data, samples [][]float64
	for i := range 8 {
		a, b, c := float64(i%2), float64(i/2%2), float64(i/4)
		data, samples = append(data, []float64{a, b, a}), append(samples, []float64{a, b, c})
	}
	pairs := worstPairs(data, samples, data, func(j int) bool { return j == 0 })
	if pairs[0] != (pairFit{0, 2, 0.5, 0}) || pairs[1].model != 0 {
		t.Errorf("pairs %v, want columns 0 and 2 at the distance ½, and no other", pairs)
	}
	if got := copiedShare(samples, data); got != 0.5 {
		t.Errorf("%g of the samples are copies, want ½", got)
	}
}
