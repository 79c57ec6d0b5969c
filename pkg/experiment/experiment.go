// Package experiment reads the YAML of an experiment.
package experiment

import "github.com/kelvin-ebm/kelvin/internal/experiment"

// Config is an experiment.
type Config = experiment.Config

// Load reads a file; sets override it as --set does.
func Load(path string, sets []string) (*Config, error) { return experiment.Load(path, sets) }

// Parse is Load for a text.
func Parse(name string, text []byte, sets []string) (*Config, error) {
	return experiment.Parse(name, text, sets)
}
