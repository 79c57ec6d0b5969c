package main

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/run/layout"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file describes the machines of a new job to package layout.

// addCardsFlag adds the flag for the GPUs of a machine.
func addCardsFlag(cmd *cobra.Command, cards *uint16, byDefault string) {
	cmd.Flags().Uint16Var(cards, "gpus-per-machine", 0, "`number` of GPUs that one process drives, for the choice of the layout (default: "+byDefault+")")
}

// chooseLayout returns the experiment with its layout on machines with so many GPUs, and lowers the submission's replicas to those it takes.
func (s *submission) chooseLayout(ctx context.Context, cfg *experiment.Config, cards int) (*experiment.Config, runlog.Note) {
	cfg, choice := layout.Apply(ctx, cfg, layout.Machines{Replicas: int(s.Replicas), MinReplicas: int(s.MinReplicas), Cards: cards})
	s.Replicas = choice.LimitReplicas(s.Replicas, s.MinReplicas)
	s.choseShards = choice.Note.Text != ""
	return cfg, choice.Note
}

// sayLayout prints the note about a layout, unless it is empty.
func sayLayout(cmd *cobra.Command, note runlog.Note) error {
	if note.Text == "" {
		return nil
	}
	return printNotes(cmd, []runlog.Note{note})
}
