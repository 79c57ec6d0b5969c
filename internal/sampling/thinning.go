package sampling

// thinnedDraws is the largest number of draws that a thinned ladder holds, as a multiple of those that it returns.
const thinnedDraws = 4

// Thinned returns options with which [DrawLadder] spaces its states evenly over all measured scans, at least Gap apart, instead of taking the
// first ones. Chains that need more scans for their verdict are also correlated for longer. It holds up to four times the states until
// the end, so they cannot be [Streamed].
func Thinned(o TemperOptions) TemperOptions {
	o.thinned = true
	return o
}

// gapAt returns the scans between two draws at a scan of the measured round. A thinned ladder doubles them whenever it holds o.Samples
// states. It depends on the scan alone, so that a resumed round draws the same states.
func (o TemperOptions) gapAt(scan, ladders int) int {
	gap := max(1, o.Gap)
	for o.thinned && scan > gap*(o.Samples/ladders) {
		gap *= 2
	}
	return gap
}
