package runjob

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/offers"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// SamplesFile has the samples among the results of a sampling.
const SamplesFile = "samples.npz"

// Request has the settings of a [query.SampleRequest] that a cluster follows. It is the plan of a sampling, in CBOR.
type Request struct {
	Length                 sampling.Length
	Seed                   *uint64
	Label                  *string
	Guidance               *float64
	Trajectory, Raw, Quick bool
}

// EncodeRequest returns the plan for a request without conditions. Its keys belong in [samplejob.Trained].
func EncodeRequest(r query.SampleRequest) ([]byte, error) {
	return cbor.Marshal(Request{Length: r.Length, Seed: r.Seed, Label: r.Product.Label, Guidance: r.Product.Guidance, Trajectory: r.Trajectory, Raw: r.Raw, Quick: r.Quick})
}

// decodeRequest is the inverse of EncodeRequest. A setting of a later version is an error.
func decodeRequest(plan []byte) (query.SampleRequest, error) {
	var r Request
	strict, err := cbor.DecOptions{ExtraReturnErrors: cbor.ExtraDecErrorUnknownField}.DecMode()
	if err == nil {
		err = strict.Unmarshal(plan, &r)
	}
	if err != nil {
		return query.SampleRequest{}, fmt.Errorf("sample.plan: %w: use the version that has submitted the experiment", err)
	}
	return query.SampleRequest{Length: r.Length, Seed: r.Seed, Product: query.Product{Label: r.Label, Guidance: r.Guidance}, Trajectory: r.Trajectory, Raw: r.Raw, Quick: r.Quick}, nil
}

// Describe returns a model of this process for the helpers of a [samplejob.Local], and adds what they need to files. set has other settings
// for sampling it.
func Describe(p *model.Model, set []string, files samplejob.Files) (*samplejob.Trained, error) {
	text, err := experiment.Marshal(p.Config)
	if err != nil {
		return nil, err
	}
	t := &samplejob.Trained{Experiment: string(text), Set: set}
	if t.Dir, err = filepath.Abs(p.Config.Dir); err != nil {
		return nil, err
	}
	maps.Copy(files, p.Config.Files)
	facts, err := p.SharedFacts()
	if facts != nil {
		t.Facts = files.Add(facts)
	}
	return t, err
}

// samplingOf builds the sampling of a trained model for a replica. Without a cut, the replica only helps.
func samplingOf(spec samplejob.Spec, offer replica.Offer) (replica.Experiment, error) {
	t, files := spec.Sample.Trained, samplejob.Files(offer.Files)
	offer.Experiment, offer.Dir = []byte(t.Experiment), t.Dir
	p, err := buildTrained(t, offer)
	if err != nil {
		return replica.Experiment{}, err
	}
	changed, err := p.With(t.Set)
	if err != nil {
		return replica.Experiment{}, err
	}
	job := offers.Helping(changed)
	if t.Manifest == "" {
		return spec.Experiment(job, p.Config.Backend), nil
	}
	request, err := decodeRequest(files[spec.Sample.Plan])
	if err != nil {
		return replica.Experiment{}, err
	}
	request.Set = t.Set
	job.Divide, job.Resume, job.Conclude = true, files[spec.Sample.Resume], conclude
	job.Lead = func(ctx context.Context, l samplejob.Leading) ([]byte, error) {
		cut, err := readCut(t, files)
		if err != nil {
			return nil, err
		}
		evaluated, err := storedFiles(files[t.Evaluation])
		if err != nil {
			return nil, fmt.Errorf("sample.trained.evaluation: %w", err)
		}
		trained, err := withStoredChoices(p, evaluated[runs.EvaluationFile])
		if err != nil {
			return nil, fmt.Errorf("sample.trained.evaluation: %w", err)
		}
		asked := request
		asked.Scan = l.Scan
		return inRun(ctx, trained, l.Backend, cut, files[t.Best], func(run *runs.Run) (Results, error) {
			return withLadders(run.Dir, evaluated[sampling.LaddersFile], func() (Results, error) { return sample(ctx, run, asked) })
		})
	}
	return spec.Experiment(job, p.Config.Backend), nil
}

// withStoredChoices returns a model that knows the blending or the duration of its weights, if the JSON of its evaluation has one. text may be nil.
func withStoredChoices(p *model.Model, text []byte) (*model.Model, error) {
	if text == nil {
		return p, nil
	}
	var ev evaluate.Evaluation
	if err := json.Unmarshal(text, &ev); err != nil || ev.Blend == nil {
		return model.WithDuration(p, ev.Duration), err
	}
	return evaluate.WithBlend(p, ev.Blend)
}

// withLadders calls work while a folder has the ladders of an evaluation, as that of an exported run does. ladders is their file, or nil.
func withLadders(dir string, ladders []byte, work func() (Results, error)) (_ Results, err error) {
	if ladders == nil {
		return work()
	}
	path := filepath.Join(dir, sampling.LaddersFile)
	if err := os.WriteFile(path, ladders, 0o666); err != nil {
		return Results{}, err
	}
	defer func() { err = cmp.Or(err, os.Remove(path)) }()
	return work()
}

// storedFiles returns the results in the cut of an evaluation by their names; nil if there are none.
func storedFiles(encoded []byte) (map[string][]byte, error) {
	if encoded == nil {
		return nil, nil
	}
	cut, err := replica.DecodeCut(encoded)
	if err != nil {
		return nil, err
	}
	_, result, err := samplejob.Contents(cut)
	if err != nil || len(result) == 0 {
		return nil, err
	}
	results, err := DecodeResults(result)
	if err != nil {
		return nil, err
	}
	return results.Files, nil
}

// buildTrained builds a trained model from its facts, without reading its rows if it can.
func buildTrained(t *samplejob.Trained, offer replica.Offer) (*model.Model, error) {
	cfg, err := offers.Config(offer)
	if err != nil {
		return nil, err
	}
	var facts *model.Facts
	switch {
	case t.Facts != "":
		var tensors []checkpoint.Tensor
		if tensors, err = replica.DecodeTensors(offer.Files[t.Facts]); err == nil {
			facts, err = model.DecodeFacts(tensors)
		}
	case t.Manifest != "":
		var cut *checkpoint.Cut
		if cut, err = readCut(t, offer.Files, cuts.FactsFile); err == nil {
			facts, err = model.ReadFacts(cut)
		}
	}
	if err != nil {
		return nil, err
	}
	if facts == nil { // toy data, or a cut of an earlier version
		return model.BuildWith(cfg, model.Own{FitAll: true}, nil)
	}
	return model.BuildFrom(cfg, model.Own{}, facts, false)
}

// readCut returns the cut of a trained model's first group: the files with the given names, or all.
func readCut(t *samplejob.Trained, files samplejob.Files, only ...string) (*checkpoint.Cut, error) {
	index, err := checkpoint.ParseIndex(files[t.Manifest])
	if err == nil {
		index, err = cuts.GroupIndex(index, 0)
	}
	if err != nil {
		return nil, err
	}
	if only != nil {
		index = cuts.Only(index, only...)
	}
	return index.Load(func(f checkpoint.File) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(files[fmt.Sprintf("%s%x", samplejob.BlobPrefix, f.SHA256)])), nil
	}, 1, nil)
}

// sample draws from a run, and writes the samples into its folder, also in the form of its data if that is text.
func sample(ctx context.Context, run *runs.Run, request query.SampleRequest) (Results, error) {
	got, err := query.OfRun(run, runs.OpenOptions{WithoutRows: true}).Sample(ctx, request)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return Results{}, err
	}
	names, data := []string{SamplesFile}, run.Parts.Data
	if data.Letters != "" {
		names = append(names, model.SequencesFile)
	} else if run.Parts.Kind() == model.Table || data.ValueNames != nil || data.Categories != nil || data.Times != nil {
		names = append(names, model.TableFile)
	}
	for _, name := range names {
		if err := got.Run.WriteSamples(filepath.Join(run.Dir, name), got.States); err != nil {
			return Results{}, err
		}
	}
	n := len(got.States.X) / data.Dim
	results := Results{Samples: n, Conclusion: samplejob.Conclusion{Text: cmp.Or(got.Verdict.String(), fmt.Sprintf("%d samples", n))}}
	if t := got.States.Tempering; t != nil {
		return results, t.Write(run.Dir)
	}
	return results, nil
}
