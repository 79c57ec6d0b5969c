package autoconfig

import (
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Choice is an experiment that was made for data.
type Choice struct {
	Config *experiment.Config

	// Summary says what the data are, which recipe they get, and which keys were chosen for them. Notes says what was left out or assumed
	// when they were read, as a training does too. Their lines have no control characters.
	Summary, Notes []string

	settings []setting         // that were chosen
	userKeys []string          // that the user has set
	rows     *datasets.Dataset // all rows of the file, unscaled; only while the choice is made
}

// choose reads the rows of the result of [source.parseUnchosen], and returns the experiment with the settings that suit them.
func (s source) choose(unchosen *experiment.Config, assumed setting) (*Choice, error) {
	c, err := s.chooseReading(unchosen, assumed)
	if err == nil && s.modelsWords {
		err = c.modelWords(s)
	}
	return c, err
}

// chooseReading is the part of choose that decides what the rows are: records, bits or images.
func (s source) chooseReading(unchosen *experiment.Config, assumed setting) (*Choice, error) {
	isOpen := func(key string) bool { return key == assumed.key || !isSet(unchosen, key) }
	given, err := keysOf(experiment.MarshalSet(unchosen))
	if err != nil {
		return nil, err
	}
	c := &Choice{Config: unchosen}
	for _, k := range given {
		if isSet(unchosen, k.path) && k.path != assumed.key {
			c.userKeys = append(c.userKeys, k.path)
		}
	}
	data := unchosen.Data
	if len(data.Context) > 0 && assumed == (setting{}) { // there is one recipe, whatever the rows are like
		c.rows, _, err = datasets.Open(data, unchosen.Seed, unchosen.Dir, datasets.View{Flat: true})
		return c, err
	}
	switch assumed { // whether the rows bear it out is yet to be seen
	case asBits:
		data.States = ""
	case resized:
		data.Resize = nil
	}
	if err := c.read(data, isOpen(resized.key)); err != nil {
		return nil, err
	}
	if data.Aligned() && isOpen(randomSplit.key) && c.lacksClusters() {
		c.settings = append(c.settings, randomSplit)
	}
	if len(c.settings) > 0 || assumed != (setting{}) {
		c.Config = nil // it has other settings than those chosen so far
	}

	// Of the recipes that suit the rows, the first one that goes with the user's keys is taken.
	if data.StateKind() == "real" && !isTableFormat(data) && isOpen(asTable.key) {
		if !s.keepsNumbers && isOpen(asBits.key) && areBits(c.rows) && c.try(s, asBits) || len(c.rows.Shape) == 1 && c.try(s, asTable) {
			return c, nil
		}
	}
	if assumed == asBits && areBits(c.rows) && c.try(s, asBits) { // a table of bits, for a model that takes nothing else
		return c, nil
	}
	if c.Config == nil {
		if c.Config, err = s.parse(c.settings...); err != nil {
			return nil, err
		}
	}
	ownRecipe := slices.ContainsFunc([]string{"model.kind", "loss.kind", "data.table"}, func(key string) bool { return isSet(c.Config, key) })
	if recipeOf(c.Config) == plain && !ownRecipe && isOpen(standardised.key) && c.isBadlyScaled() {
		c.try(s, standardised)
	}
	return c, nil
}

// try adds a setting, and reports whether the user's keys allow it. If they do not, nothing changes.
func (c *Choice) try(s source, one setting) bool {
	settings := append(slices.Clone(c.settings), one)
	cfg, err := s.parse(settings...)
	if err != nil || slices.ContainsFunc(c.userKeys, func(key string) bool { return !isSet(cfg, key) }) { // an override may drop keys of the text
		return false
	}
	c.Config, c.settings = cfg, settings
	return true
}

// read reads the rows of a data section. With mayResize, images of different sizes get a common one.
func (c *Choice) read(data datasets.Config, mayResize bool) (err error) {
	if data.Aligned() { // the sequences need not be compared for this
		data.Reweight, data.Split = new(0.0), "random"
	}
	if data.Missing == "" && !isTableFormat(data) && takes(data, "missing") { // NaN in an array may be the gaps of a table
		data.Missing = "keep"
	}
	c.rows, err = datasets.Whole(data, c.Config.Seed, c.Config.Dir)
	if err == nil || !mayResize || data.Dataset != "images" {
		return err
	}
	data.Resize = []int{commonSide, commonSide}
	if c.rows, err = datasets.Whole(data, c.Config.Seed, c.Config.Dir); err == nil {
		c.settings = append(c.settings, resized)
	}
	return err
}

// releaseRows frees the rows, since large data must not be in memory twice when the training reads them.
func (c *Choice) releaseRows() {
	large := c.rows.Rows == nil
	c.rows = nil
	if large {
		hostmem.Release()
	}
}

// lacksClusters reports whether an alignment can be split at random, but not by clusters. Large ones are not tried, since all pairs of
// sequences would be compared once more; their training reports it.
func (c *Choice) lacksClusters() bool {
	const maxSequences = 5000
	opens := func(split string) bool {
		data := c.Config.Data
		data.Split = split
		_, _, err := datasets.Open(data, c.Config.Seed, c.Config.Dir, datasets.View{Indices: true})
		return err == nil
	}
	return c.rows.N() <= maxSequences && !opens("clusters") && opens("random")
}

// isBadlyScaled reports whether the spread of the numbers is far from 1.
func (c *Choice) isBadlyScaled() bool {
	scaled := datasets.Suggest(c.Config.Data, c.Config.Seed, c.Config.Dir, c.rows, c.rows.Describe()).Standardise
	return scaled != nil && *scaled
}

// modelWords makes categories of the words that the defaults of an experiment leave out.
func (c *Choice) modelWords(s source) error {
	cfg := c.Config
	if !isTableFormat(cfg.Data) || cfg.Model.Transform != "auto" || len(cfg.Data.Context) > 0 || cfg.DetectedCategories() || isSet(cfg, "data.categories") {
		return nil
	}
	data := cfg.Data
	data.Categories = []string{"*"}
	rows, err := datasets.Whole(data, cfg.Seed, cfg.Dir)
	if err != nil { // no column has words that repeat
		return nil
	}
	// A column of words that data.columns names is a category, and so are then the columns of true and false.
	data.Columns, data.LeaveOut = datasets.FileColumns(rows.Columns, rows.Categories), nil
	var names []string
	for _, name := range datasets.FindCategories(data, cfg.Dir) {
		names = append(names, strconv.Quote(name))
	}
	if len(names) > 0 && c.try(s, setting{"data.categories", "[" + strings.Join(names, ", ") + "]", whyCategories}) {
		return c.read(c.Config.Data, false)
	}
	return nil
}

const whyCategories = "these columns have values that repeat"

// areBits reports whether all numbers are 0 and 1, or all are −1 and 1, and both occur. For other data it reads only a few rows.
func areBits(d *datasets.Dataset) bool {
	if d.Gaps != nil || d.Categories != nil {
		return false
	}
	var ones, zeros, negative bool
	row := make([]float64, d.Dim)
	for i := range d.N() {
		d.ReadRow(row, i)
		for _, v := range row {
			switch v {
			case 1:
				ones = true
			case 0:
				zeros = true
			case -1:
				negative = true
			default:
				return false
			}
		}
	}
	return ones && zeros != negative
}

// isTableFormat reports whether the format has named columns, unlike an array with data.table.
func isTableFormat(data datasets.Config) bool {
	data.Table = nil
	return data.IsTable()
}

// takes reports whether the format of the data has a key.
func takes(data datasets.Config, key string) bool {
	return slices.ContainsFunc(datasets.Kinds(), func(k datasets.Kind) bool { return k.Name == data.Dataset && k.Describe().Has(key) })
}

// isSet reports whether the text or an override sets a key.
func isSet(cfg *experiment.Config, key string) bool {
	_, inText := cfg.Line(key)
	return inText || cfg.Flagged(key)
}
