package experiment

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// This file refuses numbers with some zeros too many, before anything is allocated for them. The limits lie far above real work. Whether
// less than that fits is up to the machine, and is checked there.

// MaxShards limits the shards of all groups together.
const MaxShards = 1 << 14

const (
	maxRows   = 10_000_000 // of a step
	maxScans  = 100_000_000
	maxSteps  = 1_000_000 // of a chain in a scan
	maxWidth  = 1_000_000
	maxLayers = 1000
	maxSide   = 100_000
	maxRungs  = 10_000
	maxGroups = 1 << 12
)

// Limit is the largest value of some keys, and of the flags and options that mean the same. In a list it is that of each number.
type Limit struct {
	Max   int
	Keys  []string // with their sections
	Flags []string // without dashes
}

// Limits returns the limits that the sections do not have themselves.
func Limits() []Limit {
	limit := func(max int, keys, flags string) Limit {
		return Limit{max, strings.Fields(keys), strings.Fields(flags)}
	}
	return []Limit{
		limit(maxLayers, layerKeys, ""),
		limit(maxGroups, "averaging.groups", "groups"),
		limit(maxRungs, "tempering.rungs", "rungs"),
		limit(10_000, "model.num_heads model.head_num_heads model.components loss.n_probes loss.n_projections sampler.slices sampler.independent sampler.solver_steps", "check-serial"),
		limit(MaxShards, "tempering.split train.split", "replicas min-replicas"),
		limit(maxSide, "data.random_shift model.image model.channels", "image channels"),
		limit(maxPerStep, "tempering.scans sampler.leapfrog_steps loss.levels loss.n_langevin_steps loss.coupling.steps", ""),
		limit(maxSteps, "sampler.steps loss.coupling.iterations", "steps thin"),
		limit(maxWidth, "model.hidden model.hidden_dim model.embed_dim model.cond_dim model.head_dim model.time_frequencies model.num_classes", "hidden classes context-dim"),
		limit(maxRows, "train.batch tempering.chains", "batch chains"),
		limit(10_000_000, "buffer.warmup", "repeat rounds sweeps"),
		limit(maxScans, "evaluate.scans evaluate.measure evaluate.check_scans", "scans min-scans adapt-scans measure burn gap"),
		limit(100_000_000, "buffer.size", "dim"),
		limit(500_000_000, "", "params"),
	}
}

// layerKeys are limited in stored experiments too: these layers are built as soon as an experiment is read.
const layerKeys = "model.blocks model.depth model.head_depth"

// FindLimit returns the limit of a key or a flag; false if [Limits] has none.
func FindLimit(name string) (int, bool) {
	for _, l := range Limits() {
		if slices.Contains(l.Keys, name) || slices.Contains(l.Flags, name) {
			return l.Max, true
		}
	}
	return 0, false
}

// CheckCounts returns an error for each number above the limit of its key or flag, which must be one of [Limits].
func CheckCounts(counts map[string]int) error {
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		if limit, _ := FindLimit(name); counts[name] > limit {
			errs = append(errs, aboveLimit(name, counts[name], limit))
		}
	}
	return errors.Join(errs...)
}

func aboveLimit(key string, n, limit int) error {
	return advice.Keyf(key, "%d, want at most %d", n, limit)
}

// CheckLimits returns an error if a new run would exceed a limit. [Config.Validate] spares the numbers of a stored experiment, so that
// the runs of every earlier version open.
func (c *Config) CheckLimits() error {
	if errs := c.findExcess(func(string) bool { return false }); len(errs) > 0 {
		return errors.Join(errs...)
	}
	return c.checkShardCount()
}

// validateLimits is the part of [Config.Validate] for limits.
func (c *Config) validateLimits() error {
	if errs := c.findExcess(c.isSpared); len(errs) > 0 || c.IsStored() {
		return errors.Join(errs...)
	}
	return c.checkShardCount()
}

// isSpared reports whether the value of a key may be that of a stored run.
func (c *Config) isSpared(key string) bool {
	return c.IsStored() && c.origins[key].Flag == "" && !slices.Contains(strings.Fields(layerKeys), key)
}

// findExcess returns an error for each key above its limit, apart from defaults, which follow other keys or the data.
func (c *Config) findExcess(spared func(key string) bool) (errs []error) {
	for _, l := range Limits() {
		for _, key := range l.Keys {
			if n := largest(c.nestedField(key)); n > l.Max && !spared(key) && !c.HasDefault(key) {
				errs = append(errs, aboveLimit(key, n, l.Max))
			}
		}
	}
	return errs
}

// dropExcess turns the numbers above their limits into faults, and leaves their keys to the defaults, which are computed from the others.
func (d *decoder) dropExcess(c *Config, file Origin) {
	for _, err := range c.findExcess(c.isSpared) {
		key := advice.KeyOf(err)
		d.faults = append(d.faults, Fault{At: d.origin(key, file), Path: key, Text: err.Error()})
		d.excused[key] = true
		c.nestedField(key).SetZero()
	}
}

// checkShardCount returns an error if all groups together have too many shards. Each factor must be within its limit.
func (c *Config) checkShardCount() error {
	key, each := "train.split", c.Train.Split
	if c.Loss.Chains() {
		key, each = "tempering.split", c.Tempering.Shards()
	}
	groups := max(1, c.Averaging.Groups)
	switch {
	case groups*each <= MaxShards:
		return nil
	case groups == 1:
		return advice.Keyf(key, "%d on %d rungs gives %d shards, want at most %d", c.Tempering.Split, c.Tempering.Rungs, each, MaxShards)
	}
	return advice.Keyf("averaging.groups", "%d with %d shards each (%s) gives %d shards, want at most %d", groups, each, key, groups*each, MaxShards)
}

// nestedField is [Config.field] also for keys such as loss.coupling.steps.
func (c *Config) nestedField(key string) reflect.Value {
	if keyFields()[key] != nil {
		return c.field(key)
	}
	dot := strings.LastIndex(key, ".")
	outer := c.field(key[:dot])
	_, index := fields(outer.Type())
	return outer.Field(index[key[dot+1:]])
}

// largest returns the value of a whole number or of a pointer to one, or the largest of a list; 0 if there is none.
func largest(v reflect.Value) (n int) {
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.Int:
		return int(v.Int())
	case reflect.Slice:
		for i := range v.Len() {
			n = max(n, largest(v.Index(i)))
		}
	}
	return n
}

// CheckSize returns an error that names the longest key if the stored text of the experiment has more than limit bytes.
func (c *Config) CheckSize(text []byte, limit int) error {
	if len(text) <= limit {
		return nil
	}
	longest := slices.MaxFunc(slices.Sorted(maps.Keys(keyFields())), func(a, b string) int { return len(c.TextOf(a)) - len(c.TextOf(b)) })
	return fmt.Errorf("%s: takes %d of the %d bytes of the experiment with its defaults, want at most %d in all on a cluster: shorten it",
		longest, len(c.TextOf(longest)), len(text), limit)
}
