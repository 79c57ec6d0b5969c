package replica

import (
	"errors"
	"io"
	"maps"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// cut executes the command Cut for a group. Members send their part to the lead, which offers the group's cut file by file: it only copies
// the state from the device, and hashes and sends it while the training continues.
func (w *worker) cut(mesh *Mesh, cmd Command, m *member, a *GroupAnswer) error {
	cut, err := m.Cut()
	switch {
	case errors.Is(err, engine.ErrNotLead):
		return nil
	case err != nil:
		return err
	}
	if m.side != nil {
		if residual := m.side.Residual(); residual != nil {
			cut.Files[AveragingFile] = []checkpoint.Tensor{{Name: "residual", Shape: []int{len(residual)}, Data: residual}}
		}
	}
	a.Files = true
	return cutfiles.Offer(w.blobs.PutSource, BulkKey(mesh.generation, cmd.Seq, m.group), len(cut.Files), func() (cutfiles.Local, error) { return cutfiles.Of(cut) })
}

// leadOnly has the files of a cut that only the lead of a group reads, since it makes the optimizer steps and contributes to rounds.
var leadOnly = map[string]bool{"optimizer": true, "ema": true, cuts.FactsFile: true, AveragingFile: true}

// pullCuts fetches what each group of this replica needs of the cut of the command Restore. Files that several groups have are pulled once.
func (w *worker) pullCuts(mesh *Mesh, cmd Command, from transport.Token) (map[int]*checkpoint.Cut, error) {
	out := map[int]*checkpoint.Cut{}
	stream := func(key transport.Key) (io.ReadCloser, error) {
		content, _, err := w.conn.Stream(mesh.ctx, w.bulk(from, key))
		if err != nil {
			return nil, bulkError(mesh, err)
		}
		return cutfiles.Explained(content, func(err error) error { return bulkError(mesh, err) }), nil
	}
	var sources []cutfiles.Source
	var indexes []checkpoint.Index
	for _, m := range w.groups {
		source, err := cutfiles.Pull(BulkKey(mesh.generation, cmd.Seq, m.group), stream)
		if err != nil {
			return nil, err
		}
		maps.DeleteFunc(source.Files, func(name string, _ checkpoint.File) bool {
			return (leadOnly[name] || cutfiles.LeadOnly(name)) && !m.Lead()
		})
		sources, indexes = append(sources, source), append(indexes, source.Index)
	}
	if len(indexes) == 0 {
		return out, nil
	}
	index, err := cuts.MergeIndexes(indexes)
	if err != nil {
		return nil, err
	}
	all, err := index.Load(cutfiles.Join(sources...), cutfiles.Parallel, nil)
	if err != nil {
		return nil, err
	}
	for i, m := range w.groups {
		cut, err := cuts.GroupCut(all, i)
		if err == nil && len(indexes) > 1 { // each group came with the parameters of the averaging
			cut, err = cuts.GroupCut(cut, 0)
		}
		if err != nil {
			return nil, err
		}
		out[m.group] = cut
	}
	return out, nil
}
