package offers

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Offered returns what a replica needs of the experiment.
func Offered(p *model.Model) replica.Experiment {
	programs, held := &engine.Programs{}, &evaluate.Monitor{}
	return replica.Experiment{
		Begin: func(l engine.Learner) error {
			_, err := p.Begin(l, "") // submit has shown the notes
			return err
		},
		Judge: func(ctx context.Context, b *backend.Backend, l engine.Learner) (runlog.Judgement, error) {
			return held.Measure(ctx, p, b, l)
		},
		Surface: report.New(p).Surface, Rows: p.RowsSeen(), Facts: p.SharedFacts,
		Verify:  p.VerifyFiles,
		Backend: p.Config.Backend, Layout: p.Layout(), Averaging: p.Config.Averaging,
		Job:         Helping(p).Replica(),
		SetCooldown: func(span []int) { model.SetCooldown(p, span) },
		Close: func() {
			held.Close()
			programs.Close()
		},
		Member: func(b *backend.Backend, group int, local []uint32, mesh engine.Mesh) (engine.Member, error) {
			return p.Member(b, group, local, mesh, programs)
		},
	}
}

// Replicated builds an experiment for a replica, from its resolved YAML; see [replica.Options].
func Replicated(yaml []byte, dir string) (replica.Experiment, error) {
	return replicatedOffer(replica.Offer{Experiment: yaml, Dir: dir, FitOnce: true})
}

// replicatedOffer is Replicated for an experiment that comes with the files of its model. It also builds the sampling of a fixed energy.
func replicatedOffer(offer replica.Offer) (replica.Experiment, error) {
	if spec, ok := samplejob.Parse(offer.Experiment); ok {
		return spec.Replicated(offer.Files)
	}
	p, err := Parts(offer)
	if err != nil {
		return replica.Experiment{}, err
	}
	return Offered(p), nil
}
