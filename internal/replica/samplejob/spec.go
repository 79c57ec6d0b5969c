package samplejob

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// MaxShards is the largest number of replicas of a sampling.
const MaxShards = 1024

// Spec is an experiment without data. Its text is JSON, and so also YAML.
type Spec struct {
	Name   string    `json:"name"`
	Sample *Sampling `json:"sample"`
}

// Sampling says what is sampled, and how. Model, Params, Plan and Resume are names in [Files].
type Sampling struct {
	Command string `json:"command"` // for people

	Energy   string         `json:"energy"` // the kind of an analytic one, or the name that the file of Model had
	Model    string         `json:"model,omitempty"`
	Params   string         `json:"params,omitempty"`
	Dim      int            `json:"dim,omitempty"`
	Settings map[string]any `json:"settings,omitempty"`

	// Trained replaces the keys above, except Energy, which has its name. Plan is then a request of package runjob.
	Trained *Trained `json:"trained,omitempty"`

	Plan     string  `json:"plan"`             // see [sampling.EncodeOptions]
	Resume   string  `json:"resume,omitempty"` // a [sampling.Checkpoint] to begin with
	Backend  string  `json:"backend,omitempty"`
	Shards   int     `json:"shards"`    // replicas that can take part
	CutEvery float64 `json:"cut_every"` // seconds
}

// Trained is the model of a training. All but Experiment, Dir and Set are names in [Files].
type Trained struct {
	Experiment string   `json:"experiment"` // resolved, in YAML
	Dir        string   `json:"dir,omitempty"`
	Set        []string `json:"set,omitempty"` // other settings for sampling it, each key=value

	// Manifest and Parts are its last cut, and Best the weights that early stopping has kept. The helpers of a [Local] get only Facts.
	Manifest string   `json:"manifest,omitempty"`
	Parts    []string `json:"parts,omitempty"`
	Best     string   `json:"best,omitempty"`
	Facts    string   `json:"facts,omitempty"`
	// Evaluation is the last cut of its evaluation, whose ladders the sampling continues; "" for none.
	Evaluation string `json:"evaluation,omitempty"`
}

// Files has the contents of files, by the names under which a cluster keeps them for an experiment.
type Files map[string][]byte

// BlobPrefix begins a name in [Files]. The SHA-256 of the content follows.
const BlobPrefix = replica.BlobPrefix

// Add adds a file, and returns its name.
func (f Files) Add(content []byte) string {
	name := fmt.Sprintf("%s%x", BlobPrefix, sha256.Sum256(content))
	f[name] = content
	return name
}

// Parse reads the text of an experiment. ok is false if it is not that of a sampling.
func Parse(text []byte) (s Spec, ok bool) {
	err := json.Unmarshal(text, &s)
	return s, err == nil && s.Sample != nil
}

// Text is the inverse of [Parse].
func (s Spec) Text() ([]byte, error) { return json.MarshalIndent(s, "", "  ") }

// Validate reports the first fault that shows without the files.
func (s Spec) Validate() error {
	const maxCutEvery = 24 * 60 * 60
	switch c := s.Sample; {
	case c.Energy == "" || !strings.HasPrefix(c.Plan, BlobPrefix):
		return errors.New("sample: no energy or no plan, want the experiment that `coordinator submit -- sample` makes")
	case c.Trained != nil && !strings.HasPrefix(c.Trained.Manifest, BlobPrefix):
		return errors.New("sample.trained: no checkpoint, want the experiment that `coordinator submit -- sample --run` makes")
	case c.Shards < 1 || c.Shards > MaxShards:
		return fmt.Errorf("sample.shards: %d, want 1 to %d", c.Shards, MaxShards)
	case c.CutEvery <= 0 || c.CutEvery > maxCutEvery:
		return fmt.Errorf("sample.cut_every: %g seconds, want more than 0 and at most a day", c.CutEvery)
	}
	return s.backend(backend.DefaultConfig()).Validate()
}

// CutInterval returns the time between two checkpoints.
func (s Spec) CutInterval() time.Duration {
	return time.Duration(s.Sample.CutEvery * float64(time.Second))
}

// Layout returns the shards, which only count the replicas: no chain belongs to one.
func (s Spec) Layout() engine.Layout {
	return engine.Layout{Placement: "ladder", Split: s.Sample.Shards, Chains: s.Sample.Shards, Rungs: 1, Groups: 1}
}

// Averaging returns that of a single group.
func (Spec) Averaging() averaging.Config { return averaging.Config{Groups: 1}.WithDefaults() }

// Experiment returns the experiment of the replicas that do a job. cfg is the backend unless the sampling names a kind.
func (s Spec) Experiment(job Job, cfg backend.Config) replica.Experiment {
	job.Every = s.CutInterval()
	work := job.Replica()
	return replica.Experiment{
		Backend: s.backend(cfg), Layout: s.Layout(), Averaging: s.Averaging(), Job: work, Surface: work.Progress,
		Member: func(b *backend.Backend, _ int, local []uint32, mesh engine.Mesh) (engine.Member, error) {
			return work.Member(b, s.Sample.Shards, local, mesh)
		},
	}
}

// Replicated builds the sampling of a fixed energy for a replica.
func (s Spec) Replicated(files Files) (replica.Experiment, error) {
	if s.Sample.Trained != nil {
		return replica.Experiment{}, errors.New("sample.trained: this program samples only fixed energies, want Kelvin's program replica")
	}
	energy, options, err := s.Open(files)
	if err != nil {
		return replica.Experiment{}, err
	}
	job := Job{
		Resume: files[s.Sample.Resume], Divide: s.Sample.Shards > 1,
		Help: func(ctx context.Context, b *backend.Backend) (sampling.Helper, error) {
			return sampling.EnergyHelper(ctx, b, energy, options)
		},
		Lead: func(ctx context.Context, l Leading) ([]byte, error) {
			o := options
			o.Scan = l.Scan
			samples, err := sampling.SampleEnergy(ctx, l.Backend, energy, o)
			if err = cmp.Or(err, ctx.Err()); err != nil {
				return nil, err
			}
			return sampling.EncodeSamples(samples)
		},
		Conclude: func(result []byte) (Conclusion, error) {
			samples, err := sampling.DecodeSamples(result)
			if err != nil {
				return Conclusion{}, err
			}
			return Conclusion{Text: ladder.Restate(advice.Caller{Language: advice.Command, Task: advice.SampleEnergy}, samples.Verdict(), samples.Round)}, nil
		},
	}
	return s.Experiment(job, backend.DefaultConfig()), nil
}

func (s Spec) backend(cfg backend.Config) backend.Config {
	cfg.Kind = cmp.Or(s.Sample.Backend, cfg.Kind)
	return cfg
}

// Open returns the energy and the options of the sampling.
func (s Spec) Open(files Files) (e models.Energy, o sampling.SampleOptions, err error) {
	c := s.Sample
	if o, err = sampling.DecodeOptions(files[c.Plan]); err != nil {
		return nil, o, fmt.Errorf("sample.plan: %w: use the version that has submitted the experiment", err)
	}
	if c.Model == "" {
		e, err = sampling.AnalyticEnergy(c.Energy, c.Dim, c.Settings)
	} else {
		e, err = c.readModel(files)
	}
	return e, o, err
}

// readModel goes through temporary files, since the readers of arrays need a path.
func (c *Sampling) readModel(files Files) (models.Energy, error) {
	dir, err := os.MkdirTemp("", "kelvin-energy-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "energy"+filepath.Ext(c.Energy))
	if err := os.WriteFile(path, files[c.Model], 0o600); err != nil {
		return nil, err
	}
	o := sampling.EnergyFileOptions{Dim: c.Dim, Settings: c.Settings}
	if c.Params != "" {
		o.Weights = filepath.Join(dir, "params.safetensors")
		if err := os.WriteFile(o.Weights, files[c.Params], 0o600); err != nil {
			return nil, err
		}
	}
	file, err := sampling.ReadEnergy(path, o)
	if err != nil {
		return nil, err
	}
	return file.Energy, nil
}
