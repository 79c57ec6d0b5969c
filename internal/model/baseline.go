package model

import (
	"cmp"
	"fmt"
	"math"
	"sync"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the two Student mixtures of a plain energy. The large one is its baseline and a part of its blend. Under
// model.base: student_mixture it is the base too. The other has one component, whose energy is added to the network under model.base: student.
// internal/model/DESIGN.md has the reasons.

const (
	flatBase    = "flat"
	studentBase = "student"
	largeBase   = "student_mixture"
)

// studentState has the two.
type studentState struct {
	base  *students.Mixture                 // nil for other bases
	large func(em.Device) *students.Mixture // see [studentMixtures.largeMixture]; the device may be nil
	known *blendMemos
}

// studentMixtures fits them to the training rows of a model.
type studentMixtures struct {
	*studentState
	model *Model
}

func (m *Model) studentMixtures() studentMixtures { return studentMixtures{&m.students, m} }

// HasStudentBase reports whether a model has model.base: student or student_mixture.
func HasStudentBase(m *Model) bool { return m.students.base != nil }

// setLarge takes the large mixture of a trained model. A new one that may become a blend fits it when it is first needed.
func (st studentMixtures) setLarge() {
	m := st.model
	st.known = &blendMemos{}
	if IsCorrection(m) {
		st.large = func(em.Device) *students.Mixture { return st.base }
		return
	}
	if m.facts != nil {
		st.large = func(em.Device) *students.Mixture { return m.facts.large }
		return
	}
	var once sync.Once
	var large *students.Mixture
	st.large = func(device em.Device) *students.Mixture {
		once.Do(func() {
			if cmp.Or(m.Data.Validation, m.Test).N() > 0 && WhyNoBlend(m) == "" {
				large, _ = st.fitLarge(m.Config.Loss.DataNoise, device) // The fit of the reference has reported the faults of the rows.
			}
		})
		return large
	}
}

// FitOnDevice fits the large mixture of a new model now, if the backend does that faster than the host would at its first use. The mixture is
// the same.
func FitOnDevice(m *Model, b *backend.Backend) {
	rank := m.Data.Dim - m.coordinates.Constraints()
	if m.students.large == nil || !students.IsWorthScreening(b, rank) {
		return
	}
	screen := students.NewScreen(b, rank)
	defer screen.Close()
	m.students.large(screen.Squares)
}

// largeMixture returns that of the blend; nil for a model that cannot have one, and for one of an earlier version.
func (st studentMixtures) largeMixture() *students.Mixture {
	if st.large == nil {
		return nil
	}
	return st.large(nil)
}

// hasLargeBaseline reports whether the model is compared with the large mixture. That does not depend on whether its chains use a mixture:
// a weaker baseline would hide what it costs to do without one, as the default base of a program's own loop does. Images have baselines of
// their own, and toy distributions their true density.
func (st studentMixtures) hasLargeBaseline() bool {
	m := st.model
	if m.Kind() != Plain && m.Kind() != Flow || m.molecule != nil {
		return false
	}
	_, _, _, isImage := m.Data.Image()
	return m.fittedMixture() != nil || (m.Kind() == Flow || m.Config.Recipe().Level >= experiment.RecipeAllowsMixture) && !isImage && m.Data.Law == nil
}

// CompareMixtures returns by how many nats the large mixture makes each of some states [n·dim] more likely than the small one does, [n]; nil
// if the model lacks one of them.
func CompareMixtures(m *Model, states []float64) []float64 {
	small := m.fittedMixture()
	if small == nil || m.studentMixtures().largeMixture() == nil {
		return nil
	}
	leads := EvaluateMixtureOfBlend(m, states)
	floats.Sub(leads, normals.Prepare(small)(m.coordinates.Select(states)))
	floats.AddConst(m.coordinates.LogVolume(), leads)
	return leads
}

// FitBaseline returns the large mixture of the training rows without noise, normalised within the model's domain; nil if the model is not
// compared with it. It is only fitted, once, if the model has not stored it.
func FitBaseline(m *Model) (*students.Mixture, error) {
	if !m.studentMixtures().hasLargeBaseline() {
		return nil, nil
	}
	isOfOtherRows := IsCorrection(m) && m.Config.Train.WarmBase == keepBase
	if large := m.studentMixtures().largeMixture(); large != nil && m.Config.Loss.DataNoise == 0 && !isOfOtherRows {
		return large, nil
	}
	return m.students.known.baseline.Of(nil, "", func() (*students.Mixture, error) {
		withRows, err := WithRows(m)
		if err != nil {
			return nil, fmt.Errorf("the mixture is fitted to the training rows, which cannot be read: %w", err)
		}
		return withRows.studentMixtures().fitLarge(0, nil)
	})
}

// planLarge returns the most components that the large mixture of a new training has, and the most bytes that its fit takes on the
// host; 0 if it gets none.
func (st studentMixtures) planLarge() (components, bytes int) {
	if !st.hasLargeBaseline() {
		return 0, 0
	}
	rank := st.model.Data.Dim - st.model.coordinates.Constraints()
	return mixturefit.PlanStudents(min(st.model.TrainingRows(), countLargeRows(rank)), rank)
}

// countLargeRows limits the rows of that fit, whose time grows with their number and with the square of their length.
func countLargeRows(rank int) int {
	const maxRows, maxNumbers = 100_000, 1 << 23
	return max(1, min(maxRows, maxNumbers/rank))
}

// findSmallMixture returns the mixture of the training rows at which a fit with Student tails begins. It fits one if the model has none.
func (st studentMixtures) findSmallMixture() (*models.NormalMixture, error) {
	m := st.model
	if m.Mixture != nil && m.Config.Train.WarmBase == keepBase { // That one describes other rows.
		return m.fitBaseMixture()
	}
	if small := m.fittedMixture(); small != nil {
		return small, nil
	}
	return m.searchMixture(m.Data, models.NumParams(m.Network))
}

// fitLarge fits it to the training rows with normal noise of a standard deviation. device may be nil.
func (st studentMixtures) fitLarge(noise float64, device em.Device) (*students.Mixture, error) {
	m := st.model
	small, err := st.findSmallMixture()
	if err != nil {
		return nil, fmt.Errorf("the large mixture: %w", err)
	}
	rows, o := m.selectMixtureRows(m.Data, countLargeRows(small.Dim()))
	o.Noise, o.Device = noise, device
	large, err := mixturefit.FitStudents(rows, small.Dim(), small, o)
	if err != nil {
		return nil, fmt.Errorf("the large mixture: %w", err)
	}
	large = st.ofStates(large)
	inside := 1.0
	if m.bounds().HasBounds() {
		states, _ := m.drawInside(large, rng.New(m.Config.Seed, rng.Evaluate, blendStream, 0), domain.CountedDraws)
		inside = float64(max(1, len(states)/m.Data.Dim)) / domain.CountedDraws
	}
	return large.Scale(-math.Log(inside) - m.coordinates.LogVolume()), nil
}

// ofStates returns a mixture of the model's coordinates as one of its states.
func (st studentMixtures) ofStates(q *students.Mixture) *students.Mixture {
	p := q.Parameters
	p.Dim, p.Columns = st.model.Data.Dim, st.model.coordinates.Columns(st.model.Data.Dim)
	return students.New(p)
}

// setStudentBase adds the energy of one Student distribution, or of the large mixture, to the network of the chains, if the model has such a
// base. stored has the constants of a trained model, or is nil.
func (m plainRecipe) setStudentBase(spec *engine.Spec, stored *Constants) (err error) {
	switch {
	case stored != nil:
		m.model.students.base = stored.student
	case m.model.Config.Model.Base == largeBase:
		if m.model.students.base, err = m.model.studentMixtures().fitLarge(m.model.Config.Loss.DataNoise, nil); err != nil {
			return advice.Keyf("model.base", "student_mixture: %w; use flat", err)
		}
	case m.model.Config.Model.Base == studentBase:
		if m.model.students.base, err = m.model.studentMixtures().fitBase(); err != nil {
			return advice.Keyf("model.base", "student: %w; use flat", err)
		}
	}
	if m.model.students.base != nil {
		spec.Network = models.WithDensity(spec.Network, m.model.students.base)
	}
	return nil
}

// fitBase returns the Student distribution of the training rows, with a factor that makes its energy about 0 at these. An energy penalty
// would otherwise see its normalisation.
func (st studentMixtures) fitBase() (*students.Mixture, error) {
	const maxRows = 20_000
	small, err := st.findSmallMixture()
	if err != nil {
		return nil, err
	}
	rows, o := st.model.selectMixtureRows(st.model.Data, min(maxRows, countLargeRows(small.Dim())))
	q, err := mixturefit.FitStudent(rows, small.Dim(), small, o)
	if err != nil {
		return nil, err
	}
	logs := q.LogDensities(rows)
	return st.ofStates(q).Scale(-floats.Sum(logs) / float64(len(logs))), nil
}
