package remote

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// ClusterCuts is an experiment of the coordinators.
type ClusterCuts struct {
	Client     *api.Client
	Experiment string
	// PlaceData makes the data of the experiment readable on this machine, for Config.
	PlaceData func(context.Context, *experiment.Config) error
}

func (s ClusterCuts) Name() string { return s.Experiment }
func (s ClusterCuts) HowToContinue() string {
	return "`coordinator resume " + s.Experiment + "` continues from it"
}

func (s ClusterCuts) Config(ctx context.Context) (*experiment.Config, error) {
	exp, err := s.Client.Experiment(ctx, s.Experiment)
	if err != nil {
		return nil, err
	}
	cfg, err := s.Parse(exp)
	if err != nil {
		return nil, err
	}
	if err := s.PlaceData(ctx, cfg); err != nil {
		return nil, err
	}
	return cfg, cfg.FetchModel(func(digest string) ([]byte, error) { return s.Blob(ctx, digest) })
}

// Parse returns the experiment as it was submitted, without its data and model files.
func (s ClusterCuts) Parse(exp api.Experiment) (*experiment.Config, error) {
	if _, ok := samplejob.Parse([]byte(exp.YAML)); ok {
		return nil, fmt.Errorf("experiment %s is a sampling, want a training; `coordinator export %[1]s` fetches its samples", s.Experiment)
	}
	return recipes.Parse(filepath.Join(exp.Dir, s.Experiment+".yaml"), []byte(exp.YAML), nil)
}

func (s ClusterCuts) List(ctx context.Context) ([]api.Cut, error) {
	list, err := s.Client.Cuts(ctx, s.Experiment)
	return list.Items, err
}

func (s ClusterCuts) Load(ctx context.Context, step int) (*checkpoint.Cut, error) {
	cut, err := s.find(ctx, step)
	if err != nil {
		return nil, err
	}
	return s.Read(ctx, cut)
}

// keep keeps the blobs of a cut on the coordinators until release is called, since a running experiment replaces them.
func (s ClusterCuts) keep(ctx context.Context, cut api.Cut) (release func()) {
	digests := []string{cut.Manifest}
	for _, p := range cut.Parts {
		digests = append(digests, p.Digest)
	}
	if cut.Experiment != nil {
		for _, d := range ledger.Files([]byte(cut.Experiment.YAML)) {
			digests = append(digests, d.String())
		}
	}
	return s.Client.KeepBlobs(ctx, digests)
}

func (s ClusterCuts) Kept(ctx context.Context) ([]checkpoint.Tensor, error) {
	cut, err := s.Describe(ctx, LastCut)
	if err != nil || cut.Experiment.Phase != api.Completed {
		return nil, err
	}
	best, err := s.attachment(ctx, cut, coordinator.BestPart)
	if best == nil || err != nil {
		return nil, err
	}
	weights, _, err := checkpoint.DecodeSafetensors(bytes.NewReader(best), int64(len(best)))
	return weights, err
}

// Read reads a cut that the coordinators have described, and verifies the hash of every part.
func (s ClusterCuts) Read(ctx context.Context, cut api.Cut) (*checkpoint.Cut, error) {
	defer s.keep(ctx, cut)()
	manifest, err := s.Blob(ctx, cut.Manifest)
	if err != nil {
		return nil, fmt.Errorf("checkpoint of step %d: %s: %w", cut.Step, checkpoint.Manifest, err)
	}
	return checkpoint.FromBlobs(manifest, func(_ string, sum [sha256.Size]byte) ([]byte, error) {
		return s.Blob(ctx, hex.EncodeToString(sum[:]))
	})
}

// attachment returns an additional part of a cut at the coordinators, such as [coordinator.PlatformPart]; nil if there is no such part.
func (s ClusterCuts) attachment(ctx context.Context, cut api.Cut, name string) ([]byte, error) {
	found, err := s.attachments(ctx, cut, name)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	return found[0], nil
}

// attachments returns all such parts whose names begin with a prefix, by their names.
func (s ClusterCuts) attachments(ctx context.Context, cut api.Cut, prefix string) (found [][]byte, err error) {
	digests := attachmentDigests(cut, prefix)
	for _, name := range slices.Sorted(maps.Keys(digests)) {
		data, err := s.Blob(ctx, digests[name])
		if err != nil {
			return nil, err
		}
		found = append(found, data)
	}
	return found, nil
}

// attachmentDigests returns the digests of these parts for [ClusterCuts.Blob], by their names without the prefix.
func attachmentDigests(cut api.Cut, prefix string) map[string]string {
	digests := map[string]string{}
	for _, p := range cut.Parts {
		if name, ok := strings.CutPrefix(p.Name, prefix); ok {
			digests[name] = p.Digest
		}
	}
	return digests
}

// Describe returns what the coordinators know about a cut, always with its experiment. That is completed only if it has ended with this cut.
func (s ClusterCuts) Describe(ctx context.Context, step int) (cut api.Cut, err error) {
	if step == LastCut {
		cut, err = s.Client.LastCut(ctx, s.Experiment)
	} else {
		cut, err = s.Client.Cut(ctx, s.Experiment, uint64(step))
	}
	if refused, is := errors.AsType[*api.Error](err); is && refused.Code == api.NotFound && refused.Next == "" {
		refused.Next = s.adviseList()
	}
	if err == nil && cut.Experiment == nil {
		err = errors.New("the coordinators are too old for this program: stop all of them, and replace them together")
	}
	return cut, err
}

func (s ClusterCuts) adviseList() string { return "see `coordinator cut ls " + s.Experiment + "`" }

// find returns what the coordinators know about a cut, without reading it.
func (s ClusterCuts) find(ctx context.Context, step int) (api.Cut, error) {
	cuts, err := s.List(ctx)
	if err != nil {
		return api.Cut{}, err
	}
	if i := slices.IndexFunc(cuts, func(c api.Cut) bool { return c.Result && int(c.Step) == step }); i >= 0 {
		return cuts[i], nil
	}
	for _, c := range slices.Backward(cuts) {
		if !c.Refused && (step == LastCut || int(c.Step) == step) {
			return c, nil
		}
	}
	message := fmt.Sprintf("experiment %s: no checkpoint of step %d", s.Experiment, step)
	if step == LastCut {
		message = fmt.Sprintf("experiment %s: no checkpoint yet", s.Experiment)
	}
	return api.Cut{}, &api.Error{Code: api.NotFound, Message: message, Next: s.adviseList()}
}

// DamageError is an error about a missing or damaged blob of a cut.
type DamageError struct{ error }

func (d DamageError) Unwrap() error { return d.error }

// Blob reads a blob from the coordinators and verifies it.
func (s ClusterCuts) Blob(ctx context.Context, digest string) ([]byte, error) {
	var b bytes.Buffer
	_, err := s.Client.Blob(ctx, digest, &b)
	if e, is := errors.AsType[*api.Error](err); is && e.Status != 0 && e.Code != api.NoLeader && e.Code != api.Unauthorized && e.Code != api.Forbidden {
		err = DamageError{err}
	}
	return b.Bytes(), err
}

func (s ClusterCuts) Version(ctx context.Context) (uint64, error) {
	exp, err := s.Client.Experiment(ctx, s.Experiment)
	return exp.Version, err
}

func (s ClusterCuts) Replace(ctx context.Context, cut *checkpoint.Cut, version uint64) error {
	put, err := s.Upload(ctx, cut)
	if err != nil {
		return err
	}
	_, err = s.Client.ReplaceCut(ctx, s.Experiment, uint64(cut.Step), put, version)
	return err
}

// Upload checks the conservation laws of a cut, sends its blobs to the coordinators, and returns their names.
func (s ClusterCuts) Upload(ctx context.Context, cut *checkpoint.Cut) (put api.ReplaceCut, err error) {
	conserved, err := runs.CheckCut(cut)
	if err != nil {
		return put, err
	}
	blobs, _, err := cut.Blobs()
	if err != nil {
		return put, err
	}
	put.Conservation = Conservation(conserved)
	contents := map[string][]byte{}
	for _, b := range blobs {
		digest := hex.EncodeToString(b.SHA256[:])
		contents[digest] = b.Data
		if b.Name == checkpoint.Manifest {
			put.Manifest = digest
		} else {
			put.Parts = append(put.Parts, api.Part{Name: b.Name, Digest: digest, Bytes: uint64(len(b.Data))})
		}
	}
	if old, err := s.find(ctx, cut.Step); err == nil { // the cut that it replaces
		for _, part := range old.Parts {
			if coordinator.Attachment(part.Name) {
				put.Parts = append(put.Parts, part)
			}
		}
	}
	return put, s.Client.PutBlobs(ctx, contents)
}

// Conservation converts the sums of a checkpoint for the API.
func Conservation(c ledger.Conservation) api.Conservation {
	return api.Conservation{Ladders: c.Ladders, Rungs: c.Rungs, Labels: c.Labels, Created: c.Created, Retired: c.Retired, Live: c.Live}
}
