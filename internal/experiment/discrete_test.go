package experiment

import (
	"fmt"
	"strings"
	"testing"
)

// Values that do not fit real or discrete states are refused, and the error names the right value.
func TestStatesDecideWhatFits(t *testing.T) {
	const bits, real = "data: {dataset: npy, path: x.npy, states: binary}\ntrain: {steps: 1}\n", "data: {dataset: two_moons}\ntrain: {steps: 1}\n"
	for _, tc := range []struct{ text, set, want string }{
		{bits, "loss.kind=score_matching", "loss.kind: score_matching follows the slope of a density, and data.states: binary have none: want parallel_tempering_cd, persistent_cd or contrastive_divergence"},
		{bits, "loss.kind=flow_matching", "loss.kind: flow_matching moves real numbers from noise to data, and data.states: binary has none: want parallel_tempering_cd, persistent_cd or contrastive_divergence"},
		{bits, "model.kind=time_mlp", "model.kind: time_mlp is a vector field, and loss.kind: parallel_tempering_cd learns an energy"},
		{bits, "sampler.kind=hmc", "sampler.kind: hmc moves real numbers, and data.states: binary: use gibbs, dmala or metropolis"},
		{bits, "sampler.kind=gibbs", "sampler.kind: gibbs needs the distribution of a site given the others, which model.kind: mlp does not have: use dmala"},
		{bits + "model: {kind: rbm, hidden_units: 2, hidden_kind: gaussian}\n", "sampler.kind=gibbs", "sampler.kind: gibbs draws hidden bits, and model.hidden_kind: gaussian: use dmala"},
		{bits, "sampler.box=[0, 1]", "sampler.box: for real states, leave it out under data.states: binary"},
		{bits, "data.dequantise=uniform", "data.dequantise: uniform turns whole numbers into real ones, leave it out under data.states: binary"},
		{bits, "data.standardise=true", "data.standardise: true makes real numbers of whole ones, want false under data.states: binary"},
		{bits, "model.base=gaussian", "model.base: gaussian under data.states: binary, want sites or none"},
		{bits, "tempering.reference_scale=3", "tempering.reference_scale: independent sites have no width, leave it out"},
		{bits, "tempering.reference=variational", "tempering.reference: variational under data.states: binary: a model that has learnt has the frequencies of the data"},
		{bits, "tempering.reference=gaussian", "tempering.reference: gaussian under data.states: binary, use sites or uniform"},
		{bits, "buffer.init=normal", "buffer.init: normal under data.states: binary, want reference or data"},
		{bits, "buffer={init: point, point: [1, 0, 0.5]}", "buffer.point: number 3 is 0.5, want 0 or 1"},
		{real, "sampler.kind=dmala", "sampler.kind: dmala moves bits and categories, use mala, or data.states: binary"},
		{real, "model.kind=pairwise", "model.kind: pairwise has bits and categories, want mlp or another network, or data.states: binary"},
		{real, "model.base=sites", "model.base: sites under data.states: real, want gaussian or none"},
	} {
		_, err := Parse("x.yaml", []byte(tc.text), []string{tc.set})
		if err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", tc.set, err, tc.want)
		}
	}
}

// A network on bits needs no other key than data.states.
func TestDefaultsOfDiscreteStates(t *testing.T) {
	for _, tc := range []struct{ sets, sampler, base string }{
		{"", "dmala", "sites"},
		{"model.kind=pairwise", "gibbs", "none"},
		{"model={kind: rbm, hidden_units: 3}", "gibbs", "none"},
		{"model={kind: rbm, hidden_units: 3, hidden_kind: gaussian}", "dmala", "none"},
	} {
		var sets []string
		if tc.sets != "" {
			sets = []string{tc.sets}
		}
		c, err := Parse("x.yaml", []byte("data: {dataset: npy, path: x.npy, states: binary}\ntrain: {steps: 1}\n"), sets)
		if err != nil {
			t.Errorf("%s: %v", tc.sets, err)
			continue
		}
		if c.Sampler.Kind != tc.sampler || c.Model.Base != tc.base || c.Tempering.Reference != "sites" || c.Buffer.Init != "reference" {
			t.Errorf("%s: sampler %s, base %s, reference %s, init %s", tc.sets, c.Sampler.Kind, c.Model.Base, c.Tempering.Reference, c.Buffer.Init)
		}
	}
}

// `batch: all` stays a word until the rows are counted; with contrastive divergence there are as many chains as rows.
func TestBatchOfAllRows(t *testing.T) {
	const text = "data: {dataset: npy, path: x.npy, states: binary}\ntrain: {epochs: 3, batch: all}\n"
	for kind, chains := range map[string]int{"persistent_cd": 128, "contrastive_divergence": 77} {
		c, err := Parse("x.yaml", []byte(text), []string{"loss.kind=" + kind})
		if err != nil {
			t.Fatal(err)
		}
		written, err := Marshal(c)
		if err != nil || !strings.Contains(string(written), "\n  batch: all\n") {
			t.Errorf("%s: written as %s, %v", kind, written, err)
		}
		if _, err := Parse("x.yaml", written, nil); err != nil {
			t.Errorf("%s: what was written does not load: %v", kind, err)
		}
		if CompleteLength(c, 77); c.Train.Batch != 77 || c.Tempering.Chains != chains || c.TotalSteps(77) != 3 {
			t.Errorf("%s: batches of %d, %d chains, %d steps, want 77, %d, 3", kind, c.Train.Batch, c.Tempering.Chains, c.TotalSteps(77), chains)
		}
	}
	for _, batch := range []string{"-1", "0", "some"} {
		if _, err := Parse("x.yaml", []byte(text), []string{"train.batch=" + batch}); err == nil {
			t.Errorf("batch: %s was taken", batch)
		}
	}
}

// Only an energy with Markov chains can learn discrete states. Every other combination of kinds is refused when the file is read.
func TestDiscreteStatesNeedChainsOfAnEnergy(t *testing.T) {
	for _, data := range []string{"{dataset: csv, path: x.csv, states: binary}", "{dataset: fasta, path: x.fasta}"} {
		for _, loss := range namesOf("loss") {
			for _, model := range append(fieldKinds(), "mlp", "noise_mlp", "pairwise") {
				for _, sampler := range []string{"", "kind: flow", "kind: langevin", "kind: dmala"} {
					text := fmt.Sprintf("data: %s\nloss: {kind: %s}\nmodel: {kind: %s}\nsampler: {%s}\ntrain: {steps: 1}\n", data, loss, model, sampler)
					c, err := Parse("x.yaml", []byte(text), nil)
					if err == nil && (!c.Loss.Chains() || c.Model.IsField() || !c.Sampler.Discrete()) {
						t.Errorf("accepted:\n%s", text)
					}
				}
			}
		}
	}
}
