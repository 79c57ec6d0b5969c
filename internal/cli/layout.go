package cli

import (
	"context"
	"math"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file describes the machines of a new job to package layout.

// addCardsFlag adds the flag for the GPUs of a machine.
func addCardsFlag(cmd *cobra.Command, cards *uint16, byDefault string) {
	cmd.Flags().Uint16Var(cards, "gpus-per-machine", 0, "`number` of GPUs that one process drives, for the choice of the layout (default: "+byDefault+")")
}

const (
	linkSpeedName = "link-speed"
	forLayout     = "for the choice of the layout on several machines with GPUs (default: 25Gbit)"
)

// linkSpeedFlag is the speed of a machine's link as the user has written it, such as 25Gbit.
type linkSpeedFlag struct{ text string }

// add adds the flag. use says what it is for.
func (f *linkSpeedFlag) add(cmd *cobra.Command, use string) {
	cmd.Flags().StringVar(&f.text, linkSpeedName, "", "`speed` of each machine's link, such as 400Gbit, "+use)
}

// parse returns the speed in bits a second; 0 without the flag.
func (f linkSpeedFlag) parse() (float64, error) {
	if f.text == "" {
		return 0, nil
	}
	lower := strings.TrimSuffix(strings.ToLower(f.text), "/s")
	for unit, factor := range map[string]float64{"mbit": 1e6, "gbit": 1e9, "tbit": 1e12, "mbps": 1e6, "gbps": 1e9} {
		if number, found := strings.CutSuffix(lower, unit); found {
			if v, err := strconv.ParseFloat(strings.TrimSpace(number), 64); err == nil && v > 0 && !math.IsInf(v*factor, 0) {
				return v * factor, nil
			}
		}
	}
	return 0, flagErrorf("--"+linkSpeedName, "%q, want bits a second with a unit, such as 25Gbit or 800Mbit", f.text)
}

// chooseLayout returns the experiment with its layout on machines with so many GPUs, and lowers the submission's replicas to those it takes.
func (s *submission) chooseLayout(ctx context.Context, cfg *experiment.Config, cards int) (*experiment.Config, runlog.Note) {
	cfg, choice := layout.Apply(ctx, cfg, layout.Machines{Replicas: int(s.Replicas), MinReplicas: int(s.MinReplicas), Cards: cards, Speed: s.speed})
	s.Replicas = choice.LimitReplicas(s.Replicas, s.MinReplicas)
	s.choseShards = choice.Note.Text != "" && choice.Note.Code != layout.RungsCode
	return cfg, choice.Note
}

// sayLayout prints the note about a layout, unless it is empty.
func sayLayout(cmd *cobra.Command, note runlog.Note) error {
	if note.Text == "" {
		return nil
	}
	return printNotes(cmd, []runlog.Note{note})
}
