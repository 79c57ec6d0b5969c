package autoconfig

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file says in words what was chosen.

// A recipe is a family of models, as the user is told about it.
type recipe struct{ name, model string }

var (
	table       = recipe{"table", "a mixture of Gaussians that boosted trees and an MLP refine, with early stopping on held-out rows"}
	potts       = recipe{"Potts model", "fields and couplings of the columns"}
	discrete    = recipe{"discrete states", "an energy of bits or categories"}
	noise       = recipe{"noise levels", "one energy for the rows at all levels of Gaussian noise, which are the rungs of its ladder"}
	scales      = recipe{"scale mixture", "Gaussians of many contrasts that a small network refines, with early stopping on held-out rows"}
	flow        = recipe{"flow", "a vector field that moves noise to data"}
	opaque      = recipe{"custom loss", "a network that only the terms of the loss and the generator call"}
	conditional = recipe{"conditional model", "a network that gives the distribution of the rows for each context"}
	plain       = recipe{"plain energy", "a network whose output is the energy"}
)

// recipeOf returns the description of an experiment's recipe.
func recipeOf(cfg *experiment.Config) recipe {
	if cfg.Data.Aligned() && cfg.Model.Kind == "pairwise" {
		return potts
	}
	return map[model.Kind]recipe{model.Plain: plain, model.Table: table, model.Noise: noise, model.Scales: scales, model.Discrete: discrete, model.Flow: flow, model.Opaque: opaque, model.Conditional: conditional}[cfg.Recipe().Kind]
}

// summary returns [Choice.Summary].
func (c *Choice) summary() []string {
	cfg, r := c.Config, recipeOf(c.Config)
	length := fmt.Sprintf("%d steps", cfg.Train.Steps)
	if cfg.Train.Epochs > 0 {
		length = fmt.Sprintf("%d epochs", cfg.Train.Epochs)
	}
	length = progress.DescribeLength(cfg, length)
	lines := []string{
		fmt.Sprintf("%s: %s", cfg.Data.Path, c.aboutRows()),
		fmt.Sprintf("recipe: %s, %s (%s with %s, %s)", r.name, r.model, cfg.Model.Kind, cfg.Loss.Kind, length),
	}
	for _, s := range c.settings {
		if s.key != "data.categories" { // the first line has them
			lines = append(lines, fmt.Sprintf("%s: %s, since %s", s.key, s.value, s.why))
		}
	}
	if hint := c.hint(); hint != "" {
		lines = append(lines, hint)
	}
	for i, line := range lines {
		lines[i] = printable(line)
	}
	return lines
}

// aboutRows describes the data.
func (c *Choice) aboutRows() string {
	d, data := c.rows, c.Config.Data
	channels, height, width, isImage := d.Picture()
	switch {
	case d.Context != nil:
		about := fmt.Sprintf("%d training rows of %s given %s", d.N(), abridged(model.NamesOr(d, "y")), abridged(data.Context))
		if d.Context.Categories != nil {
			about += ", with indicators for the categories"
		}
		return about
	case data.Aligned():
		return fmt.Sprintf("an alignment of %d sequences with %d columns", d.N(), d.Space.Sites)
	case isTableFormat(data):
		text := fmt.Sprintf("a table of %d rows with %d columns to model", d.N(), len(datasets.FileColumns(d.Columns, d.Categories)))
		if len(data.Categories) > 0 {
			text += "; categories: " + abridged(data.Categories)
		}
		if len(d.Times) > 0 {
			text += "; dates and times: " + abridged(slices.Sorted(maps.Keys(d.Times)))
		}
		return text
	case isImage && (data.Dataset == "images" || recipeOf(c.Config) == noise || recipeOf(c.Config) == scales):
		colours := map[int]string{1: "grey", 3: "colour"}[channels]
		if colours == "" {
			colours = fmt.Sprintf("%d-channel", channels)
		}
		return fmt.Sprintf("%d %s images of %d × %d pixels", d.N(), colours, height, width)
	}
	return fmt.Sprintf("an array of %d rows of shape %s", d.N(), strings.ReplaceAll(fmt.Sprint(d.Shape), " ", ", "))
}

// hint names the key for another likely reading of the data; "" if there is none.
func (c *Choice) hint() string {
	const minFlatSide = 8 // smaller images do not get noise levels
	_, height, width, _ := c.rows.Picture()
	switch r := recipeOf(c.Config); {
	case r == noise && max(height, width) > commonSide:
		return fmt.Sprintf("images of this size train slowly: --set data.resize=%d,%d makes them smaller", max(1, height*commonSide/max(height, width)), max(1, width*commonSide/max(height, width)))
	case r == table && isTableFormat(c.Config.Data) && areBits(c.rows):
		return "all numbers are bits: --set data.states=binary models them as discrete states"
	case r == table && !isTableFormat(c.Config.Data):
		for side := minFlatSide; side*side <= c.rows.Dim; side++ {
			if side*side == c.rows.Dim {
				return fmt.Sprintf("if the rows are flattened images, add --set data.resize=%d,%[1]d", side)
			}
		}
	}
	return ""
}

// abridged lists the first few names.
func abridged(names []string) string { return usertext.Abridge(names, ", ", 12) }

// printable replaces the characters that would end a comment, or that a terminal could take for a command.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) && r != unicode.ReplacementChar {
			return r
		}
		return '?'
	}, text)
}
