package report

import (
	"bytes"
	"context"
	"errors"
	"runtime"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// oneHelper is a job with a second replica, which may be lost during its task.
type oneHelper struct {
	lost     bool
	answered int
}

func (*oneHelper) Size() int { return 2 }

func (h *oneHelper) Borrow(_ context.Context, stage *sampling.Stage, _ int, work func(sampling.Worker, bool) error) error {
	worker, free, err := Helper(nil)(stage.Setup)
	if err != nil {
		return err
	}
	defer free()
	if h.lost {
		worker = func(context.Context, []byte) ([]byte, error) { return nil, errors.New("lost") }
	}
	if work(worker, true) != nil {
		return work(nil, false)
	}
	h.answered++
	return nil
}

func TestAHelperDrawsFiguresInOneTask(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	page := func(replicas sampling.Replicas) []byte {
		var figures []plots.ReportFigure
		for i := range 3 {
			f, err := plots.Matrix([][]float64{{0, 1}, {2, float64(i)}}, plots.MatrixOptions{Title: "matrix"})
			if err != nil {
				t.Fatal(err)
			}
			figures = append(figures, plots.ReportFigure{Figure: f, Title: "matrix"})
		}
		shareFigures(sampling.WithJob(t.Context(), sampling.Job{Replicas: replicas}), figures)
		var out bytes.Buffer
		if err := plots.WriteReport(&out, plots.ReportData{Name: "run", Figures: figures}); err != nil {
			t.Fatal(err)
		}
		return out.Bytes()
	}
	want := page(nil)
	for helper, tasks := range map[*oneHelper]int{{}: 1, {lost: true}: 0} {
		if same := bytes.Equal(page(helper), want); !same || helper.answered != tasks {
			t.Errorf("%+v, the same page: %t; want that after %d tasks", *helper, same, tasks)
		}
	}
}
