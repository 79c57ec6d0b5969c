package spectral

import "math"

// Given returns the covariance of the free coordinates when the others are known with the noise sigma. Its Mean is that of the marginal
// distribution, since only axes and variances shape proposals. The time grows with len(free)² · dim.
func (c *Covariance) Given(free []int, sigma float64) (*Covariance, error) {
	noise := sigma * sigma
	// The precision of a conditional Gaussian is a block of the joint precision.
	precision := newScatter(len(free))
	axis := make([]float64, len(free))
	for k, variance := range c.Variances {
		left := c.Left[k%c.Rows*c.Rows:]
		right := c.Right[k/c.Rows*c.Columns:]
		for i, j := range free {
			axis[i] = left[j/c.Columns] * right[j%c.Columns] / math.Sqrt(variance+noise)
		}
		precision.add(axis)
	}
	values, axes, err := precision.eigen()
	if err != nil {
		return nil, err
	}
	out := &Covariance{Shape: Full(len(free)), Left: []float64{1}, Right: axes}
	for i, j := range free {
		out.Mean = append(out.Mean, c.Mean[j])
		out.Variances = append(out.Variances, max(1/values[i]-noise, smallestShare*noise))
	}
	return out, nil
}
