package remote

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica/datafiles"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// DataUpload uploads the data of an experiment to the coordinators.
type DataUpload struct {
	Config *experiment.Config
	Out    io.Writer // for the progress
	// Notes are those that the replicas cannot give, since Count has replaced data.block_rows: auto.
	Notes []runlog.Note
}

// Count replaces "all rows" in the experiment by numbers, since coordinators do not read data.
func (d *DataUpload) Count() error {
	cfg := d.Config
	d.measureBlocks()
	if cfg.Train.Epochs == 0 && cfg.Train.Batch != experiment.AllRows && cfg.Tempering.Chains != experiment.AllRows {
		return nil
	}
	data, _, err := model.ReadRows(cfg)
	if err != nil {
		return err
	}
	steps := cfg.PlannedSteps(data.N())
	recipes.CompleteLength(cfg, data.N())
	if cfg.Train.Epochs > 0 {
		cfg.Train.Steps, cfg.Train.Epochs = steps, 0
	}
	return nil
}

// measureBlocks replaces auto in data.block_rows, data.copies and data.subject. It leaves data that could fill this machine's memory to
// the replicas, which also report faults of the data.
func (d *DataUpload) measureBlocks() {
	const maxBytes = 64 << 20
	if !model.MeasuresBlocks(d.Config) {
		return
	}
	if size, err := d.Size(); err != nil || size > maxBytes && d.Config.Data.Dataset != "npy" {
		return
	}
	if data, _, err := model.ReadRows(d.Config); err == nil {
		model.CompleteBlocks(d.Config, data)
		d.Notes = model.SortedClassesNotes(data)
	}
}

// Upload sends the files that the coordinators do not have, and returns the experiment with their names there.
func (d *DataUpload) Upload(ctx context.Context, c *api.Client) (string, error) {
	cfg := d.Config.Clone()
	if err := d.store(ctx, c, cfg); err != nil {
		return "", err
	}
	text, err := experiment.MarshalStored(cfg)
	return string(text), err
}

// store uploads the data and gives them their names on the cluster in cfg. For large arrays it also notes the checksum of the rows, which
// saves every replica a pass over them at every start.
func (d *DataUpload) store(ctx context.Context, c *api.Client, cfg *experiment.Config) error {
	var data, test *datasets.Dataset
	if cfg.Data.Dataset == "npy" { // other formats could fill this machine's memory
		data, test, _ = model.ReadRows(cfg) // the replicas report faults of the data
	}
	if err := cfg.StoreData(func(f experiment.DataFile) (string, error) { return d.one(ctx, c, f) }); err != nil || data == nil || !data.Mapped() {
		return err
	}
	cfg.SetKnownRows(datasets.Checksum(data, data.Validation, test))
	return cmp.Or(data.Verify(nil), test.Verify(nil))
}

// Size returns the total size of all files in bytes.
func (d *DataUpload) Size() (bytes int64, err error) {
	for _, f := range d.Config.DataFiles() {
		content, err := datafiles.Open(f.At, datasets.IsJunk)
		if err != nil {
			return 0, fmt.Errorf("%s: %w", f.Key, err)
		}
		bytes += content.Bytes
		content.Close()
	}
	return bytes, nil
}

// FetchedBytes returns the size of the data that the coordinators store for an experiment.
func FetchedBytes(ctx context.Context, c *api.Client, name string) (bytes int64, err error) {
	all, err := c.DataFiles(ctx)
	for _, f := range all.Items {
		if slices.Contains(f.NeededBy, name) {
			bytes += int64(f.Bytes)
		}
	}
	return bytes, err
}

// one uploads a file or a folder and returns its hash.
func (d *DataUpload) one(ctx context.Context, c *api.Client, f experiment.DataFile) (string, error) {
	content, err := datafiles.Open(f.At, datasets.IsJunk)
	if err != nil {
		return "", fmt.Errorf("%s: %w", f.Key, err)
	}
	defer content.Close()
	file, err := content.Measure(ctx, 0, nil)
	if err != nil {
		return "", err
	}
	shown := d.Out
	if known, err := c.DataFile(ctx, file.Hash); file.Bytes <= file.PartBytes || err == nil && known.Whole { // it is there already
		shown = nil
	}
	bar := datafiles.NewTransfer(shown, "upload "+filepath.Base(f.At), int64(file.Bytes))
	err = datafiles.Upload(ctx, c, content, file, bar.Add)
	bar.Finish(err)
	return file.Hash, err
}

// PlaceData finds the data of a cluster's experiment on this machine. If they are unchanged at the path from which they were submitted,
// they are used there. Otherwise they are downloaded to the user's cache, whose folder is returned, and kept there while this process runs.
func PlaceData(ctx context.Context, c *api.Client, cfg *experiment.Config, out io.Writer) (cached string, err error) {
	if !cfg.DataStored() {
		return "", nil
	}
	if asSubmitted(ctx, cfg) {
		return "", cfg.PlaceData(func(f experiment.DataFile) (string, error) { return f.Path, nil })
	}
	cache, err := datafiles.UserCache()
	if err != nil {
		return "", err
	}
	return cache.Dir, cfg.PlaceData(func(f experiment.DataFile) (string, error) {
		bar := fetchBar{out: out}
		cache.Told = bar.show
		path, _, err := cache.Get(ctx, c, f.Hash, f.Path)
		bar.finish(err)
		if err != nil {
			return "", fmt.Errorf("%s: %w", f.Key, err)
		}
		return path, nil
	})
}

// fetchBar shows the progress of a download if it takes a moment.
type fetchBar struct {
	out io.Writer

	mu   sync.Mutex
	bar  interface{ Add(n int64) }
	done uint64
	end  func(error)
}

func (b *fetchBar) show(name string, done, total uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.bar == nil && total > uint64(datafiles.PartBytes(0)) {
		bar := datafiles.NewTransfer(b.out, "fetch "+name, int64(total))
		b.bar, b.end = bar, bar.Finish
	}
	if b.bar != nil && done > b.done {
		b.bar.Add(int64(done - b.done))
		b.done = done
	}
}

func (b *fetchBar) finish(err error) {
	if b.end != nil {
		b.end(err)
	}
}

// asSubmitted reports whether all data are unchanged at the paths from which they were submitted.
func asSubmitted(ctx context.Context, cfg *experiment.Config) bool {
	for _, f := range cfg.DataFiles() {
		if hash, err := HashOf(ctx, f.At); err != nil || hash != f.Hash {
			return false
		}
	}
	return true
}

// HashOf returns the SHA-256 that identifies a file or a folder at the coordinators.
func HashOf(ctx context.Context, path string) (string, error) {
	content, err := datafiles.Open(path, datasets.IsJunk)
	if err != nil {
		return "", err
	}
	defer content.Close()
	file, err := content.Measure(ctx, 0, nil)
	return file.Hash, err
}
