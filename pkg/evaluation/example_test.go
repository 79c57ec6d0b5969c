package evaluation_test

import (
	"context"
	"fmt"
	"log"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
)

// A training loop of your own.
func ExampleParts_Open() {
	cfg, err := experiment.Parse("moons.yaml", []byte(`
data: {dataset: two_moons}
model: {kind: mlp, hidden: [16]}
loss: {kind: denoising_score_matching}
train: {steps: 100}
backend: go
`), nil)
	if err != nil {
		log.Fatal(err)
	}
	ctx, losses := context.Background(), []float64{}
	parts, err := evaluation.Build(cfg, nil, nil)
	if err != nil {
		log.Fatal(err)
	}
	device, learner, err := parts.Open(ctx, backend.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer device.Close()
	defer learner.Close()
	if err := learner.Start(); err != nil {
		log.Fatal(err)
	}
	for learner.Step() < parts.Steps {
		report, err := learner.TrainStep()
		if err != nil {
			log.Fatal(err)
		}
		losses = append(losses, report.Loss)
	}
	fmt.Println(len(losses), "steps")
	// Output: 100 steps
}
