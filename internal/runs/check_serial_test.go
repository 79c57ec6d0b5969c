package runs

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// drifting is an energy that is different each time it is built.
type drifting struct {
	models.Network
	energy models.Energy
	built  *int
}

func (d drifting) Energy(x *graph.Node, weights []*graph.Node) *graph.Node {
	*d.built++
	return graph.MulScalar(d.energy.Energy(x, weights), 1+float64(*d.built)/1e5) // too little for the check of gradients
}

// If a training gives other bits the second time, it is refused before anything is written; otherwise it continues.
func TestCheckSerial(t *testing.T) {
	if err := parsedParts(t, small).CheckSerial(context.Background(), backend.Options{NoInstall: true}, "", 2); err != nil {
		t.Errorf("with a ladder: %v", err)
	}
	if err := parsedParts(t, smallField).CheckSerial(context.Background(), backend.Options{NoInstall: true}, "", 2); err != nil {
		t.Errorf("over data alone: %v", err)
	}
	cfg := parse(t, backend.Go, small)
	p, err := model.Build(cfg, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	opts := checked(filepath.Join(t.TempDir(), "run"))
	opts.Network = drifting{p.Network, p.Network.(models.Energy), new(int)}
	_, err = Train(context.Background(), cfg, opts)
	if !errors.Is(err, sampling.ErrSerial) || !strings.Contains(err.Error(), "at step 10 the digests") {
		t.Errorf("an energy that changes: %v, want ErrSerial at step 10", err)
	}
	if _, err := os.Stat(opts.Out); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the run's folder: %v, want none", err)
	}
}

func parsedParts(t *testing.T, text string) *model.Model {
	t.Helper()
	p, err := model.Build(parse(t, backend.Go, text), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func checked(out string) Options {
	o := options(out)
	o.CheckSerial = 2
	return o
}
