package programs

import (
	"errors"
	"slices"
	"sync"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func TestProgramsCompileOnceForAll(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	programs, compiled, failure := &Cache{}, 0, error(nil)
	same := Program{"identity", "", []Input{Brought[float32]("x", nil, 1)}, func(n Nodes) []*Node {
		if compiled++; failure != nil { // protected by the lock of its name; otherwise the race detector reports it
			panic(failure)
		}
		return []*Node{Identity(n["x"])}
	}}
	failure = errors.New("no memory")
	if _, _, err := On(b, programs).compiled(same); !errors.Is(err, failure) {
		t.Fatalf("error %v, want %v", err, failure)
	}
	failure, compiled = nil, 0
	got := make([]*backend.Program, 8)
	all := func() {
		var wait sync.WaitGroup
		for i := range got {
			wait.Go(func() {
				var err error
				if got[i], _, err = On(b, programs).compiled(same); err != nil {
					t.Error(err)
				}
			})
		}
		wait.Wait()
	}
	all()
	for i, p := range got {
		if p == nil || p != got[0] {
			t.Errorf("asker %d got program %p, want %p as the first", i, p, got[0])
		}
	}
	if compiled != 1 {
		t.Errorf("%d compilations behind one that failed, want 1", compiled)
	}
	programs.Close()
	all()
	if compiled != 2 {
		t.Errorf("%d compilations after Close, want 2", compiled)
	}
	programs.Close()
}

// The numbers of a distribution may change while a program for distributions of its kind is built in the background. The race detector
// checks this.
func TestDistributionMovesBesideABuild(t *testing.T) {
	distribution := NewDistribution("q", &models.Gaussian{Mean: []float64{0}, Std: []float64{1}})
	defer distribution.Close()
	var build sync.WaitGroup
	build.Go(func() {
		if _, known := distribution.In(Nodes{}).(models.Packed); !known {
			t.Error("another kind of distribution")
		}
	})
	distribution.Set(&models.Gaussian{Mean: []float64{2}, Std: []float64{3}})
	build.Wait()
}

// A program joined from two has their common inputs only once (as a state if one of them replaces it), and runs both in order.
func TestJoinedProgramsDoWhatTheirPartsDo(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		d := On(b, &Cache{})
		defer d.cache.Close()
		run := func(join bool) (after, read []float32) {
			x := tensors.FromValue([]float32{1, 2})
			defer func() { backend.Release(x) }()
			double := Program{"double", "", []Input{Kept("x", &x), Brought("a", []float32{10}, 1)}, func(n Nodes) []*Node {
				return []*Node{Add(MulScalar(n["x"], 2), n["a"])}
			}}
			next := Program{"next", "", []Input{State("x", &x), Brought("a", []float32{10}, 1)}, func(n Nodes) []*Node {
				n["x"] = Add(n["x"], n["a"])
				return []*Node{Neg(n["x"])}
			}}
			programs := []Program{double, next}
			if join {
				programs = []Program{Joined(programs...)}
				if in := programs[0].In; len(in) != 2 || !in[0].state {
					t.Errorf("inputs %+v, want the state x and a", in)
				}
			}
			for _, p := range programs {
				got, err := d.Read(p)
				if err != nil {
					t.Fatal(err)
				}
				read = append(read, got...)
			}
			after, err := backend.Read[float32](x)
			if err != nil {
				t.Fatal(err)
			}
			return after, read
		}
		for _, join := range []bool{false, true} {
			if after, read := run(join); !slices.Equal(after, []float32{11, 12}) || !slices.Equal(read, []float32{12, 14, -11, -12}) {
				t.Errorf("joined %t: state %v, read %v, want 11, 12 and 12, 14, −11, −12", join, after, read)
			}
		}
	})
}

// A watchdog must see a compilation, and must not take the use of a compiled program for one.
func TestOnlyCompilationsAreTracked(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	device, seen := On(b, &Cache{}), false
	identity := Program{"identity", "", []Input{Brought[float32]("x", nil, 1)}, func(n Nodes) []*Node {
		seen, _ = b.Compilations().State()
		return []*Node{Identity(n["x"])}
	}}
	_, _, first := device.compiled(identity)
	_, ended := b.Compilations().State()
	_, _, second := device.compiled(identity)
	if err := errors.Join(first, second); err != nil {
		t.Fatal(err)
	}
	if running, changed := b.Compilations().State(); !seen || running || !changed.Equal(ended) {
		t.Errorf("running %v within and %v after, changed at %v, want true, false and %v", seen, running, changed, ended)
	}
}
