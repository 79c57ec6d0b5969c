package model_test

import (
	"os"
	"reflect"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
)

func TestARunKeepsItsMixtureReferenceWithoutItsRows(t *testing.T) {
	file, load := modeltest.WriteTwoModes(t)
	fitted, err := model.Build(load(), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	tensors, err := fitted.FactsFile()
	if err != nil {
		t.Fatal(err)
	}
	facts, err := model.DecodeFacts(tensors)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	stored, err := model.BuildFrom(fitted.Config, model.Own{}, facts, false)
	if err != nil {
		t.Fatal(err)
	}
	if want := fitted.Spec().Mixture; want == nil || !reflect.DeepEqual(stored.Spec().Mixture, want) {
		t.Errorf("reference %+v, want the fitted mixture %+v", stored.Spec().Mixture, want)
	}
	clamped, err := stored.With([]string{"sampler={kind: langevin, clamp: [-20, 20]}"})
	if err != nil {
		t.Fatal(err)
	}
	if spec := clamped.Spec(); spec.Mixture != nil || spec.Rungs != 6 {
		t.Errorf("%d rungs from %+v with a clamp, want 6 from the Gaussian", spec.Rungs, spec.Mixture)
	}
}
