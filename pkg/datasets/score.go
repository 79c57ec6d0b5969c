package datasets

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// ToScore is [ToScore] for a model that was trained on the described rows. Letters, words and columns are encoded as they were in training,
// even if the file has only some of them. Rows with values that the model does not know are in Unfit.
func (a About) ToScore(cfg Config, seed uint64, baseDir string, view View) (*Dataset, error) {
	if a.Letters != "" && cfg.Dataset == "csv" {
		var err error
		if view.records, err = a.tableRecords(Locate(cfg.Path, baseDir), cfg.Encoding); err != nil {
			return nil, err
		}
		if view.records != nil {
			cfg = Config{Dataset: "fasta", Path: cfg.Path}
		}
	}
	takes := func(key string) bool {
		return slices.ContainsFunc(cfg.kind().Params, func(p Param) bool { return p.Key == key })
	}
	named := func(column string) bool { _, err := strconv.Atoi(column); return err != nil } // columns without names are numbered
	if a.Letters != "" && takes("alphabet") {
		cfg.Alphabet = a.Letters
	}
	if takes("values") {
		cfg.Values = nil // an unknown value then only makes its row unfit
	}
	like := view
	like.like, like.times = &a, a.Times
	if a.Categories != nil && takes("categories") {
		with := cfg
		with.Columns, with.Categories, with.Labels = FileColumns(a.Columns, a.Categories), categoryNames(a.Categories), ""
		like.categories = a.Categories
		d, err := ToScore(with, seed, baseDir, like)
		if err != nil {
			if d := a.withoutCategories(cfg, seed, baseDir, view); d != nil {
				return d, nil
			}
		}
		return d, err
	}
	if d := a.withoutCategories(cfg, seed, baseDir, view); d != nil {
		return d, nil
	}
	view = like
	var byName error
	if takes("columns") && cfg.Columns == nil && slices.ContainsFunc(a.Columns, named) {
		by := cfg
		by.Columns, by.Labels = a.Columns, ""
		var d *Dataset
		if d, byName = ToScore(by, seed, baseDir, view); byName == nil {
			a.translate(d)
			return d, nil
		}
	}
	d, err := ToScore(cfg, seed, baseDir, view)
	if err != nil && byName != nil && a.Times != nil { // times are found by their names, so the other error would blame a correct date
		return nil, byName
	}
	if err != nil {
		return nil, err
	}
	if cfg.Dataset == "csv" && a.Columns != nil && !slices.EqualFunc(d.Columns, a.Columns, strings.EqualFold) {
		view.Untyped = true
		if earlier, err := ToScore(cfg, seed, baseDir, view); err == nil && slices.Equal(earlier.Columns, a.Columns) {
			d = earlier
			d.Notes = append(d.Notes, earlierNote)
		}
	}
	a.translate(d)
	return d, nil
}

// withoutCategories reads a file that has the numbers of the training rows and none of their categories, which become gaps. It returns nil
// for other files, and unless the view accepts gaps.
func (a About) withoutCategories(cfg Config, seed uint64, baseDir string, view View) *Dataset {
	if a.Categories == nil || view.Gaps == "" || view.Gaps == gapsToFill {
		return nil
	}
	probe := cfg
	probe.Columns, probe.Labels, probe.LeaveOut = nil, "", nil
	if slices.ContainsFunc(categoryNames(a.Categories), survey(probe, baseDir, view.Content).Has) {
		return nil
	}
	isCategory := make([]bool, a.Dim)
	for _, c := range a.Categories {
		copy(isCategory[c.At:], slices.Repeat([]bool{true}, len(c.Values)))
	}
	numbers := About{Times: a.Times}
	for j, name := range a.Columns {
		if !isCategory[j] {
			numbers.Columns = append(numbers.Columns, name)
		}
	}
	cfg.Columns, cfg.Categories = nil, nil
	d, err := numbers.ToScore(cfg, seed, baseDir, view)
	if err != nil || d.Dim != len(numbers.Columns) || d.Columns != nil && !slices.EqualFunc(d.Columns, numbers.Columns, strings.EqualFold) {
		return nil
	}
	out := a.Empty(Affine{})
	out.Name, out.Names, out.Unfit = d.Name, d.Names, d.Unfit
	out.Notes = append(d.Notes, "the model's categories are not in the file, and count as missing: "+listed(categoryNames(a.Categories)))
	for i := range d.N() {
		row, gaps := make([]float64, a.Dim), slices.Clone(isCategory)
		j := 0
		for k, v := range d.Row(i) {
			j += slices.Index(isCategory[j:], false)
			row[j], gaps[j] = v, d.gapsOf(i) != nil && d.Gaps[i][k]
			j++
		}
		out.Rows, out.Gaps = append(out.Rows, row...), append(out.Gaps, gaps)
	}
	return out
}

// translate encodes discrete rows to be scored with the states of the training rows.
func (a About) translate(d *Dataset) {
	if !a.Space.Discrete() || !d.Space.Discrete() && d.Dim == a.Space.Dim() && d.Dim != a.Space.Sites {
		return // real numbers, or states that are already encoded as in samples
	}
	sites := a.Space.Sites
	values := make([]float64, 0, d.N()*sites)
	switch {
	case d.Space.Discrete() && d.Space.Sites == sites:
		for _, v := range d.States() {
			values = append(values, float64(v))
		}
	case !d.Space.Discrete() && d.Dim == sites:
		values = append(values, d.Block(0, d.N())...)
	default:
		return // the caller reports the wrong shape
	}
	rows := make([]uint8, len(values))
	for i := range d.N() {
		for site := range sites {
			at := i*sites + site
			v, known := a.value(d, site, values[at])
			if d.Gaps != nil && d.Gaps[i] != nil && d.Gaps[i][site] {
				continue
			}
			if !known && d.Unfit[i] == "" {
				d.spoil(i, fmt.Sprintf("%s is %s, which no row of the training has", a.site(site), wordOf(d, site, values[at])))
			}
			rows[at] = v
		}
	}
	wide := make([]float32, d.N()*a.Space.Dim())
	a.Space.Expand(rows, wide)
	d.Rows, d.source = make([]float64, len(wide)), nil
	for i, v := range wide {
		d.Rows[i] = float64(v)
	}
	for i, gaps := range d.Gaps {
		d.Gaps[i] = widened(gaps, func(int) int { return a.Space.Width() })
	}
	d.Dim, d.Space, d.ValueNames = a.Space.Dim(), a.Space, a.ValueNames
}

// value converts a value of d to the model's number for it; ok is false if the model does not know the value.
func (a About) value(d *Dataset, site int, v float64) (uint8, bool) {
	if a.ValueNames != nil && a.ValueNames[site] != nil {
		number, known := slices.BinarySearch(a.ValueNames[site], wordOf(d, site, v))
		if !known {
			number, known = slices.BinarySearch(a.ValueNames[site], usertext.UnescapeFormula(wordOf(d, site, v)))
		}
		return uint8(min(number, len(a.ValueNames[site])-1)), known
	}
	if d.ValueNames != nil && d.ValueNames[site] != nil { // the file has words where the training rows had numbers
		number, err := strconv.Atoi(wordOf(d, site, v))
		if err != nil {
			return 0, false
		}
		v = float64(number)
	}
	if v != math.Trunc(v) || v < 0 || v >= float64(a.Space.ValuesOf(site)) {
		return 0, false
	}
	return uint8(v), true
}

// wordOf returns the value of a site as the file writes it.
func wordOf(d *Dataset, site int, v float64) string {
	if d.ValueNames != nil && d.ValueNames[site] != nil && int(v) < len(d.ValueNames[site]) {
		return d.ValueNames[site][int(v)]
	}
	return strconv.FormatFloat(v, 'g', -1, 64)
}

// site names a site in messages: by its column, or by its number from 1.
func (a About) site(i int) string {
	if len(a.Columns) == a.Space.Sites {
		return "column " + a.Columns[i]
	}
	return fmt.Sprintf("column %d", i+1)
}

// spoil marks a row as unfit, with the reason.
func (d *Dataset) spoil(row int, why string) {
	if d.Unfit == nil {
		d.Unfit = map[int]string{}
	}
	d.Unfit[row] = why
}

// spoil marks a row as unfit with the reason, unless it is unfit already.
func (t *table) spoil(row int, why string) {
	if t.unfit == nil {
		t.unfit = map[int]string{}
	}
	if t.unfit[row] == "" {
		t.unfit[row] = why
	}
}

// spoilStrange marks the rows with numbers that no model can use; with gaps, NaN is not one of them.
func (t *table) spoilStrange(gaps bool) {
	a := &t.array
	if len(a.shape) == 0 || a.len() == 0 || a.dtype.whole() {
		return
	}
	width := a.row()
	row := make([]float64, width)
	for i := range a.len() / width {
		a.read(row, i*width)
		if j := slices.IndexFunc(row, func(v float64) bool { return math.Abs(v) > math.MaxFloat32 || math.IsNaN(v) && !gaps }); j >= 0 {
			t.spoil(i, fmt.Sprintf("number %d is %g, want finite ones of float32", j+1, row[j]))
		}
	}
}
