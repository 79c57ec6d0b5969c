package model_test

import (
	"os"
	"reflect"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/models"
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
	if want, _ := fitted.Spec().Reference.(*models.NormalMixture); want == nil || !reflect.DeepEqual(stored.Spec().Reference, want) {
		t.Errorf("reference %+v, want the fitted mixture %+v", stored.Spec().Reference, want)
	}
	clamped, err := stored.With([]string{"sampler={kind: langevin, clamp: [-20, 20]}"})
	if err != nil {
		t.Fatal(err)
	}
	spec := clamped.Spec()
	if _, isGaussian := spec.Reference.(*models.Gaussian); !isGaussian || spec.Rungs != 6 {
		t.Errorf("%d rungs from %+v with a clamp, want 6 from the Gaussian", spec.Rungs, spec.Reference)
	}
}
