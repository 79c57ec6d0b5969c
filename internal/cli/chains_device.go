package cli

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file chooses the device of the chains, which they share with the caller's own training.

const (
	visibleCardsVariable = "CUDA_VISIBLE_DEVICES"
	memoryShareVariable  = "XLA_CLIENT_MEM_FRACTION"
	// chainsMemoryShare limits XLA, which never returns memory to a card, so that the caller's library keeps the rest.
	chainsMemoryShare = "0.5"
)

// takeCard makes a card the first visible one: that with the given index, or for −1 the one of this task of a launcher. Under a launcher
// it hides the others, which belong to other tasks. Call it before a backend is opened.
func takeCard(card int) error {
	if os.Getenv(memoryShareVariable) == "" {
		if err := os.Setenv(memoryShareVariable, chainsMemoryShare); err != nil {
			return err
		}
	}
	place, err := launch.Find(os.Getenv)
	if err != nil { // The variables are meant for the caller, who may read them in another way.
		place = launch.Place{Local: -1, Alone: true}
	}
	if card >= 0 {
		place.Local = card
	}
	if !place.Alone {
		_, err := place.TakeGPU()
		return err
	}
	if cards := backend.Cards(); 0 < card && card < len(cards) { // Replicas get the following ones.
		return os.Setenv(visibleCardsVariable, strings.Join(slices.Concat(cards[card:], cards[:card]), ","))
	}
	return nil
}

// cardVariables returns the environment variables that have chosen the card and the share of its memory.
func cardVariables() map[string]string {
	variables := map[string]string{}
	for _, name := range []string{visibleCardsVariable, memoryShareVariable, "CUDA_DEVICE_ORDER"} {
		if value, ok := os.LookupEnv(name); ok {
			variables[name] = value
		}
	}
	return variables
}

// deviceWarnings says where a backend is not the one that the caller expects. onCard says that the caller's network is on a GPU.
func deviceWarnings(cfg backend.Config, b *backend.Backend, onCard bool) (warnings []string) {
	if b.Kind() == backend.CUDA {
		return nil
	}
	chosen := cfg.Kind != backend.Auto || os.Getenv(backend.EnvAuto) != ""
	if !chosen && (onCard || backend.HasGPU()) {
		warnings = append(warnings, fmt.Sprintf("the chains run on the CPU, and not on the GPU (%s); to confirm the CPU, pass backend={\"kind\": %q}",
			b.Why(), b.Kind()))
	}
	if cfg.Precision == backend.BF16 || cfg.Precision == backend.TF32 {
		warnings = append(warnings, fmt.Sprintf("the precision %s is for GPUs, and the chains compute in float32 on %s: leave it out", cfg.Precision, b.Kind()))
	}
	return warnings
}

// withMemoryAdvice adds the way out to the text of an error about a card's memory.
func withMemoryAdvice(text string) string {
	if !strings.Contains(text, "RESOURCE_EXHAUSTED") && !strings.Contains(strings.ToLower(text), "out of memory") {
		return text
	}
	return fmt.Sprintf("%s; the chains may take the share %s=%s of the card: raise it, or use fewer chains or rungs",
		text, memoryShareVariable, os.Getenv(memoryShareVariable))
}
