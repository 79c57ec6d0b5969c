// Package remote moves a training between this machine and a cluster: it uploads the data of an experiment, and fetches its run.
package remote

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// ExportRun makes the folder of a run from a cut, with the experiment to which that belongs, and returns the cut as [ClusterCuts.Describe]
// does. version is that of this program, and out gets notes and the progress of downloads.
func ExportRun(ctx context.Context, c *api.Client, name string, step int, dir, version string, out io.Writer) (api.Cut, error) {
	source := ClusterCuts{Client: c, Experiment: name}
	found, err := source.Describe(ctx, step)
	if err != nil {
		return found, err
	}
	defer source.keep(ctx, found)()
	return found, writeRun(ctx, source, found, dir, version, out)
}

// writeRun downloads a described cut and what belongs to it into a new folder.
func writeRun(ctx context.Context, source ClusterCuts, found api.Cut, dir, version string, out io.Writer) error {
	c, exp := source.Client, *found.Experiment
	cut, err := source.Read(ctx, found)
	if err != nil {
		return err
	}
	platform, err := source.attachment(ctx, found, coordinator.PlatformPart)
	if err != nil {
		return err
	}
	best, err := source.attachment(ctx, found, coordinator.BestPart)
	if err != nil {
		return err
	}
	frames, err := source.attachments(ctx, found, coordinator.FramesPart)
	if err != nil {
		return err
	}
	past := attachmentDigests(found, coordinator.TrajectoryPart)
	info := runlog.RunInfo{Version: version, Backend: "unknown", Fingerprint: "unknown", Replicas: max(1, int(exp.LiveReplicas)), StepsWanted: int(exp.Steps),
		StepsRedone: int(exp.StepsRedone), Generations: int(exp.Generation), Started: exp.Created}
	info.Ended, info.Why, info.Finished = endedAs(exp)
	for _, change := range found.Changes {
		info.Changes = append(info.Changes, runlog.Change{Step: int(change.Step), Key: change.Key, Was: change.Was, Is: change.Is})
	}
	if made, fingerprint, ok := strings.Cut(string(platform), " on "); ok {
		info.Version, info.Fingerprint = made, fingerprint
		info.Backend, _, _ = strings.Cut(fingerprint, ", ")
	}
	lines, seconds, err := metricsUpTo(ctx, c, exp.Name, cut.Step)
	if err != nil {
		return err
	}
	info.Seconds = seconds
	cfg, err := source.Parse(exp)
	if err != nil {
		return err
	}
	cached, err := PlaceData(ctx, c, cfg, out)
	if err != nil { // the run works without them
		if _, err := fmt.Fprintf(out, "note: without its data: %v\n", err); err != nil {
			return err
		}
	}
	text, err := experiment.Marshal(cfg)
	if err != nil {
		return err
	}
	return runs.Export{
		Experiment: text, Dir: exp.Dir, Info: info, Best: best, Frames: frames, Trajectory: past, Cached: cached,
		Blob: func(digest string) ([]byte, error) { return source.Blob(ctx, digest) },
		Cut: func(store checkpoint.Store) error {
			_, err := store.Save(*cut)
			return err
		},
		Metrics: func(w io.Writer) error {
			for _, line := range lines {
				if _, err := fmt.Fprintf(w, "%s\n", line); err != nil {
					return err
				}
			}
			return nil
		},
	}.Write(dir)
}

// endedAs returns what run.json says about the end of an experiment; empty for one that continues.
func endedAs(exp api.Experiment) (ended, why string, at time.Time) {
	switch exp.Phase {
	case api.Completed:
		if messages.Stopped.Begins(exp.Message) { // by train.patience
			return runlog.Stopped, exp.Message, exp.Changed
		}
		return runlog.Finished, "", exp.Changed
	case api.Failed:
		return runlog.Failed, exp.Message, time.Time{}
	case api.Cancelled:
		return runlog.Interrupted, cmp.Or(exp.Message, "the experiment was cancelled"), time.Time{}
	}
	return "", "", time.Time{}
}

// metricsUpTo returns the records up to a step, and the seconds of the last one.
func metricsUpTo(ctx context.Context, c *api.Client, name string, step int) (lines []json.RawMessage, seconds float64, err error) {
	for m, err := range c.Metrics(ctx, name, -1, false) {
		if err != nil {
			return nil, 0, err
		}
		if m.Step > uint64(step) {
			break
		}
		var at struct{ Seconds float64 }
		if err := json.Unmarshal(m.Line, &at); err != nil {
			return nil, 0, fmt.Errorf("metrics of %s: %w", name, err)
		}
		lines, seconds = append(lines, m.Line), at.Seconds
	}
	return lines, seconds, nil
}

// StoredResults returns what the replicas have made at the last cut of a training; nil if they have not evaluated it.
func StoredResults(ctx context.Context, from ClusterCuts, last api.Cut) (*runjob.Results, error) {
	data, err := from.attachment(ctx, last, coordinator.JobPart)
	if data == nil || err != nil {
		return nil, err
	}
	cut, err := replica.DecodeCut(data)
	if err != nil {
		return nil, err
	}
	_, result, err := samplejob.Contents(cut)
	if len(result) == 0 || err != nil {
		return nil, err
	}
	return runjob.DecodeResults(result)
}
