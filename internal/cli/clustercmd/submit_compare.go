package clustercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// compareFlag, of the command submit, is for kelvin.submit(resume=True) in Python.
const compareFlag = "compare-with"

// jobDifferences says in clauses how an experiment differs from one that was submitted. Each is "" if nothing does.
type jobDifferences struct {
	Data     string `json:"data"`
	Order    bool   `json:"order"`    // the data are the same, with their columns in another order
	Network  string `json:"network"`  // its export, its terms or the weights of its warm start
	Settings string `json:"settings"` // all other keys
}

// compareWithJob prints how the experiment of a file differs from that of a job, and submits nothing.
func (s *Submission) compareWithJob(cmd *cobra.Command, cluster *Flags, name, file string, sets []string) error {
	now, err := s.readWithParams(cmd, file, sets)
	if err != nil {
		return err
	}
	return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
		source := OpenCuts(c, name)
		exp, err := c.Experiment(ctx, name)
		if err != nil {
			return err
		}
		was, err := source.Parse(exp)
		if err != nil {
			return err
		}
		uploaded := was.DataStored()
		if err := was.FetchModel(func(digest string) ([]byte, error) { return source.Blob(ctx, digest) }); err != nil {
			return err
		}
		if err := placeLike(ctx, c, was, now); err != nil {
			return err
		}
		found, err := compareExperiments(ctx, was, now)
		if err != nil {
			return err
		}
		if !uploaded && found.Data == "" && exp.LastCut != nil { // the files may have changed since the replicas read them
			cut, err := source.Load(ctx, remote.LastCut)
			if err != nil {
				return err
			}
			if found.Data, err = model.ChangedSince(was, cut); err != nil {
				return err
			}
		}
		return console.WriteJSON(cmd.OutOrStdout(), found)
	})
}

// placeLike makes the data of a job readable on this machine. Files of the other experiment with the same hash save the download.
func placeLike(ctx context.Context, c *api.Client, job, other *experiment.Config) error {
	local := map[string]string{}
	for _, f := range other.DataFiles() {
		if hash, err := remote.HashOf(ctx, f.At); err == nil {
			local[hash] = f.At
		}
	}
	if slices.ContainsFunc(job.DataFiles(), func(f experiment.DataFile) bool { return local[f.Hash] == "" }) {
		_, err := remote.PlaceData(ctx, c, job, io.Discard)
		return err
	}
	return job.PlaceData(func(f experiment.DataFile) (string, error) { return filepath.Abs(local[f.Hash]) })
}

// compareExperiments compares an experiment with that of a job, whose files are on this machine.
func compareExperiments(ctx context.Context, was, now *experiment.Config) (found jobDifferences, err error) {
	data, err := model.CompareData(was, now)
	if err != nil {
		return found, err
	}
	if found.Order = data.OnlyOrder; !found.Order {
		found.Data = data.Text
	}
	if found.Network, err = runs.CompareNetworks(ctx, was, now); err != nil {
		return found, err
	}
	found.Settings, err = otherSettings(was, now)
	return found, err
}

// otherSettings names the keys that have other values than in a job, apart from those of files and of the length.
func otherSettings(was, now *experiment.Config) (string, error) {
	now = now.Clone()
	recipes.KeepDefaults(now, was)
	model.KeepColumnOrder(now, was)
	if was.Train.Batch != experiment.AllRows && was.Tempering.Chains != experiment.AllRows && was.Train.Epochs == 0 {
		if err := (&remote.DataUpload{Config: now}).Count(); err != nil {
			return "", err
		}
	}
	if same := model.WithExportsOf(was, now); same != nil {
		now = same
	}
	was = was.Clone()
	if err := errors.Join(was.KeepModel(), now.KeepModel()); err != nil {
		return "", err
	}
	differences, err := experiment.Differences([]*experiment.Config{was, now})
	ignored := []string{"train.params", "train.metadata"}
	for _, f := range now.DataFiles() {
		ignored = append(ignored, f.Key)
	}
	var texts []string
	for _, d := range differences {
		if !slices.Contains(ignored, d.Key) {
			texts = append(texts, fmt.Sprintf("%s is %s instead of %s", d.Key, cmp.Or(d.Values[1], "left out"), cmp.Or(d.Values[0], "left out")))
		}
	}
	return strings.Join(texts, ", "), err
}

// OpenCuts returns the checkpoints of an experiment in a cluster. Missing data only cause a note, since the weights do not need them.
func OpenCuts(c *api.Client, name string) remote.ClusterCuts {
	stderr := usertext.Guard(os.Stderr)
	return remote.ClusterCuts{Client: c, Experiment: name, PlaceData: func(ctx context.Context, cfg *experiment.Config) error {
		if _, err := remote.PlaceData(ctx, c, cfg, stderr); err != nil {
			return console.Printf(stderr, "note: without its data: %v\n", err)
		}
		return nil
	}}
}
