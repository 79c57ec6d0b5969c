package cli

import (
	"cmp"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// exportPotts writes the Potts model of a checkpoint in the format of adabmDCA or plmc, by the name of the file.
func exportPotts(cfg *experiment.Config, cut *checkpoint.Cut, params []checkpoint.Tensor, path string) error {
	if !cfg.Data.Aligned() || cfg.Model.Kind != "pairwise" || cfg.Model.Base == "sites" {
		return console.FlagErrorf("--out", "%s is for a pairwise model of aligned sequences without a base, want a name that ends in .safetensors", path)
	}
	facts, err := model.ReadFacts(cut)
	if err != nil {
		return err
	}
	plmc := residues.DetectPottsFormat(path) == residues.PLMC
	var parts *model.Model
	if facts == nil {
		parts, err = model.Build(cfg, nil, nil)
	} else {
		parts, err = model.BuildFrom(cfg, model.Own{}, facts, plmc)
	}
	if err != nil {
		return err
	}
	data := parts.Data
	if data.Space.Binary() {
		return console.FlagErrorf("--out", "%s is for at least three letters, want a name that ends in .safetensors", path)
	}
	theta, err := checkpoint.FlatParams[float32](parts.Network, params)
	if err != nil {
		return err
	}
	m := residues.Potts{Sites: data.Space.Sites, Letters: data.Letters, Fields: theta[:data.Dim], Couplings: theta[data.Dim:]}
	if !plmc {
		return files.StreamAtomic(path, 0o666, m.WriteADABM)
	}
	if parts.Missing != nil || parts.Changed != "" {
		return advice.Flagf("--out", "plmc's format has the frequencies of the training rows, and .dat needs none: %s", parts.RowsNote())
	}
	training := residues.PLMCTraining{Rows: data.States(), Weights: data.Weights, Identity: cmp.Or(*cfg.Data.Reweight, 1), L2: parts.Config.Loss.L2,
		Steps: cut.Step, Reference: data.Layout.Reference}
	return files.StreamAtomic(path, 0o666, func(w io.Writer) error { return m.WritePLMC(w, training) })
}
