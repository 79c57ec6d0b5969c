package display

import (
	"fmt"
	"math"
	"strings"
)

// Traffic is the cost of the exchange between replicas.
type Traffic struct {
	BytesPerScan float64 // received from other replicas
	WaitShare    float64 // share of the time spent waiting for others, in [0, 1]
}

func (t Traffic) parts() []string {
	return []string{FormatBytes(t.BytesPerScan) + "/scan", fmt.Sprintf("busy %.0f %%", 100*t.busy())}
}

// busy returns the share of the time that is not spent waiting, in [0, 1].
func (t Traffic) busy() float64 { return min(max(1-t.WaitShare, 0), 1) }

// Replica is what the progress shows about one of several replicas.
type Replica struct {
	ID      string
	Shards  []int    // shards that it holds, ascending; none for a standby
	Steps   int      // steps that it took part in
	Gone    bool     // it was lost, or is leaving
	GoneAt  int      // step at which this was noticed
	Traffic *Traffic // recent; nil while it is not known
}

// work describes what a replica does: "shards 0-2", "stands by", "gone at step 450".
func (r Replica) work() string {
	switch {
	case r.Gone:
		return fmt.Sprintf("gone at step %d", r.GoneAt)
	case len(r.Shards) == 0:
		return "stands by"
	case len(r.Shards) == 1:
		return fmt.Sprintf("shard %d", r.Shards[0])
	}
	return "shards " + formatRanges(r.Shards)
}

// busy reports whether there is traffic to show.
func (r Replica) busy() bool { return !r.Gone && len(r.Shards) > 0 && r.Traffic != nil }

// Round is what the progress shows about the steps of a metrics record, in a training with several replicas.
type Round struct {
	Status
	Barrier    float64 // Λ over them, only with SwapAccept; NaN if a pair was never tried
	LowerBound bool    // Barrier is only a lower bound of Λ, since some pair swapped too rarely
	Trips      uint64  // round trips since the training started; only with SwapAccept
	Traffic    *Traffic
}

// added returns the words of a round that a status does not have.
func (r Round) added(traffic bool) []string {
	var parts []string
	if len(r.SwapAccept) > 0 {
		parts = append(parts, r.barrier(), fmt.Sprintf("trips %d", r.Trips))
	}
	if r.Traffic != nil && traffic {
		parts = append(parts, r.Traffic.parts()...)
	}
	return parts
}

func (r Round) barrier() string {
	switch {
	case math.IsNaN(r.Barrier):
		return "Λ –"
	case r.LowerBound:
		return fmt.Sprintf("Λ ≥ %.2f", r.Barrier)
	}
	return fmt.Sprintf("Λ %.2f", r.Barrier)
}

// line formats a round as one line. If it is wider than the terminal, it uses fewer words, and then leaves out the loss, which the bar shows too.
func (r Round) line(step, total, width int) string {
	line := func(stepFormat, swapFormat string, loss bool) string {
		parts := []string{fmt.Sprintf(stepFormat, len(fmt.Sprint(total)), step)}
		if len(r.SwapAccept) > 0 {
			minAccept, mean := minAndMean(r.SwapAccept)
			parts = append(parts, r.barrier(), fmt.Sprintf(swapFormat, minAccept, mean), fmt.Sprintf("trips %d", r.Trips))
		}
		if loss {
			parts = append(parts, "loss "+formatLoss(r.Loss))
		}
		if r.Traffic != nil {
			parts = append(parts, r.Traffic.parts()...)
		}
		return strings.Join(parts, "  ")
	}
	text := line("step %*d", swapFormat, true)
	if columns(text) > width {
		text = line("%*d", "swap %.2f/%.2f", true)
	}
	if columns(text) > width {
		text = line("%*d", "swap %.2f/%.2f", false)
	}
	return text
}

// replicasLine formats all replicas as one line for a log.
func replicasLine(replicas []Replica) string {
	var parts []string
	for _, r := range replicas {
		words := []string{r.ID + ": " + r.work()}
		if r.busy() {
			words = append(words, r.Traffic.parts()...)
		}
		parts = append(parts, strings.Join(words, ", "))
	}
	return "replicas  " + strings.Join(parts, "; ")
}

// formatRanges writes ascending numbers as 0-2,5.
func formatRanges(numbers []int) string {
	var parts []string
	for i := 0; i < len(numbers); {
		end := i
		for end+1 < len(numbers) && numbers[end+1] == numbers[end]+1 {
			end++
		}
		part := fmt.Sprint(numbers[i])
		if end > i {
			part = fmt.Sprintf("%d-%d", numbers[i], numbers[end])
		}
		parts = append(parts, part)
		i = end + 1
	}
	return strings.Join(parts, ",")
}

var byteUnits = []string{"B", "KiB", "MiB", "GiB", "TiB"}

// FormatBytes formats a number of bytes, such as 1.5 KiB.
func FormatBytes(bytes float64) string {
	unit := 0
	for bytes >= 1024 && unit < len(byteUnits)-1 {
		bytes /= 1024
		unit++
	}
	return fmt.Sprintf("%.*f %s", min(unit, 1), bytes, byteUnits[unit])
}

func columns(text string) int { return len([]rune(text)) }
