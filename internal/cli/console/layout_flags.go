package console

import (
	"math"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file describes the machines of a new job to package layout.

// AddCardsFlag adds the flag for the GPUs of a machine.
func AddCardsFlag(cmd *cobra.Command, cards *uint16, byDefault string) {
	cmd.Flags().Uint16Var(cards, "gpus-per-machine", 0, "`number` of GPUs that one process drives, for the choice of the layout (default: "+byDefault+")")
}

const (
	LinkSpeedName      = "link-speed"
	LinkSpeedForLayout = "for the choice of the layout on several machines with GPUs (default: 25Gbit)"
)

// LinkSpeedFlag is the speed of a machine's link as the user has written it, such as 25Gbit.
type LinkSpeedFlag struct{ Text string }

// Add adds the flag. use says what it is for.
func (f *LinkSpeedFlag) Add(cmd *cobra.Command, use string) {
	cmd.Flags().StringVar(&f.Text, LinkSpeedName, "", "`speed` of each machine's link, such as 400Gbit, "+use)
}

// Parse returns the speed in bits a second; 0 without the flag.
func (f LinkSpeedFlag) Parse() (float64, error) {
	if f.Text == "" {
		return 0, nil
	}
	lower := strings.TrimSuffix(strings.ToLower(f.Text), "/s")
	for unit, factor := range map[string]float64{"mbit": 1e6, "gbit": 1e9, "tbit": 1e12, "mbps": 1e6, "gbps": 1e9} {
		if number, found := strings.CutSuffix(lower, unit); found {
			if v, err := strconv.ParseFloat(strings.TrimSpace(number), 64); err == nil && v > 0 && !math.IsInf(v*factor, 0) {
				return v * factor, nil
			}
		}
	}
	return 0, FlagErrorf("--"+LinkSpeedName, "%q, want bits a second with a unit, such as 25Gbit or 800Mbit", f.Text)
}

// PrintLayoutNote prints the note about a layout, unless it is empty.
func PrintLayoutNote(cmd *cobra.Command, note runlog.Note) error {
	if note.Text == "" {
		return nil
	}
	return PrintNotes(cmd, []runlog.Note{note})
}
