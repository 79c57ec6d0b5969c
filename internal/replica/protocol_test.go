package replica

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func TestAnswersKeepTheirNumbers(t *testing.T) {
	answer := Answer{Groups: []GroupAnswer{{Group: 1, Bulk: true,
		Reports: []engine.Report{{Step: 3, Loss: 0.1 + 0.2, Drift: []float64{math.Inf(1), 0.1}, Parts: []engine.Score{{Name: "energy_data", Value: -1}}}},
		Facts:   &Facts{Stats: tempering.Stats{Pairs: []tempering.PairStats{{Attempts: 2, Accepted: 1, AlphaSum: 0.3}}}, Exploration: []float64{math.NaN()}}}},
		Failed: &Failure{Text: "x", NonFinite: &engine.NonFiniteError{Step: 4, Place: "loss", Value: math.NaN()}}}
	got, err := Decode[Answer](Encode(answer))
	if err != nil {
		t.Fatal(err)
	}
	// Printed, because NaN is not equal to itself.
	if a, b := fmt.Sprintf("%x %v", got.Groups[0].Reports, got.Groups[0].Facts), fmt.Sprintf("%x %v", answer.Groups[0].Reports, answer.Groups[0].Facts); a != b {
		t.Errorf("read back %s, want %s", a, b)
	}
	if f := got.Failed; f.NonFinite.Step != 4 || !math.IsNaN(f.NonFinite.Value) {
		t.Errorf("failure %+v", f.NonFinite)
	}
	if _, err := Decode[Command]([]byte{1, 2, 3}); !errors.Is(err, transport.ErrMalformed) {
		t.Errorf("error %v, want a malformed message", err)
	}
}

func someCut() checkpoint.Cut {
	return checkpoint.Cut{Step: 7, Meta: []byte(`{"seed":1}`), Files: map[string][]checkpoint.Tensor{
		"params": {{Name: "w", Shape: []int{2, 1}, Data: []float32{1, 2}}},
		"chains": {{Name: "labels", Shape: []int{3}, Data: []int32{2, 0, 1}}, {Name: "scans", Shape: []int{0}, Data: []uint64{}}},
	}}
}

func TestCutsTravelWhole(t *testing.T) {
	cut := someCut()
	data, err := EncodeCut(cut)
	if err != nil {
		t.Fatal(err)
	}
	got, err := DecodeCut(data)
	if err != nil {
		t.Fatal(err)
	}
	want, err := cut.Sum()
	if err != nil {
		t.Fatal(err)
	}
	if sum, err := got.Sum(); err != nil || sum != want {
		t.Errorf("digest %s, %v of the cut that arrived, want %s", sum, err, want)
	}
	if _, err := DecodeCut(append(data, 0)); !errors.Is(err, transport.ErrMalformed) {
		t.Errorf("a byte too many: error %v", err)
	}
	for n := range data {
		if _, err := DecodeCut(data[:n]); err == nil {
			t.Fatalf("%d of %d bytes were taken for a cut", n, len(data))
		}
	}
}

func FuzzDecodeCut(f *testing.F) {
	data, err := EncodeCut(someCut())
	if err != nil {
		f.Fatal(err)
	}
	f.Add(data)
	f.Fuzz(func(t *testing.T, data []byte) {
		if cut, err := DecodeCut(data); err == nil {
			again, err := EncodeCut(*cut)
			if err != nil {
				return // names that safetensors would not write
			}
			if _, err := DecodeCut(again); err != nil {
				t.Errorf("written again it cannot be read: %v", err)
			}
		}
	})
}

func FuzzDecodeCommand(f *testing.F) {
	f.Add(Encode(Command{Seq: 1, Op: Open, Holders: []string{"a", "b"}}))
	f.Add(Encode(Command{Seq: 9, Op: Update, Bulk: true, Refused: []int{1}}))
	f.Fuzz(func(t *testing.T, data []byte) {
		cmd, err := Decode[Command](data)
		if err != nil && !errors.Is(err, transport.ErrMalformed) {
			t.Errorf("error %v, want a malformed message", err)
		}
		_ = cmd.Op.String()
	})
}

func TestNumbers(t *testing.T) {
	want := []float32{1, float32(math.Inf(-1)), 0}
	got, err := Numbers[float32](engine.Bytes(want))
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%v, %v, want %v", got, err, want)
	}
	if _, err := Numbers[float64](make([]byte, 12)); !errors.Is(err, transport.ErrMalformed) {
		t.Errorf("error %v", err)
	}
	if !bytes.Equal(engine.Bytes([]float64{}), []byte{}) {
		t.Error("nothing is something")
	}
}

func TestExitCodes(t *testing.T) {
	for _, tc := range []struct {
		err  error
		want int
	}{
		{nil, 0}, {errors.New("any"), 1}, {fmt.Errorf("a: %w", ErrConfig), 42}, {errIncompatible, 43}, {ErrTemporary, 75}, {ErrPreempted, 143},
	} {
		if got := ExitCode(tc.err); got != tc.want {
			t.Errorf("%v: %d, want %d", tc.err, got, tc.want)
		}
	}
}

func TestTokensOpenOnePlace(t *testing.T) {
	a, b := Meet("a"), Meet("b")
	if a != Meet("a") || a.Experiment == b.Experiment || a.Subjects == b.Subjects {
		t.Errorf("places %v and %v", a, b)
	}
}

func TestSequence(t *testing.T) {
	var s Sequence
	for i, tc := range []struct {
		what       string
		generation uint64
		cmd        Command
		want       string
	}{
		{"nothing before the first generation", 1, Command{Seq: 1, Op: Run}, "stale"},
		{"a generation", 1, Command{Seq: 2, Op: Open}, "taken"},
		{"the same again", 1, Command{Seq: 2, Op: Open}, "repeated"},
		{"the next", 1, Command{Seq: 3, Op: Start}, "taken"},
		{"one that came late", 1, Command{Seq: 2, Op: Open}, "stale"},
		{"one of a generation to come", 2, Command{Seq: 4, Op: Run}, "stale"},
		{"another leader counts from 1", 2, Command{Seq: 1, Op: Open}, "taken"},
		{"its next", 2, Command{Seq: 2, Op: Restore}, "taken"},
		{"the leader before, with a higher number", 1, Command{Seq: 9, Op: Run}, "stale"},
		{"it opens again what was open", 1, Command{Seq: 10, Op: Open}, "stale"},
	} {
		repeated, err := s.Take(tc.generation, tc.cmd)
		got := "taken"
		if _, stale := errors.AsType[*transport.StaleError](err); stale {
			got = "stale"
		} else if repeated {
			got = "repeated"
		}
		if got != tc.want {
			t.Errorf("%d, %s: %s, want %s", i, tc.what, got, tc.want)
		}
	}
}

func TestAnAnswerWithTooManyGroupsNamesTheKey(t *testing.T) {
	for groups, fits := range map[int]bool{16: true, 4096: false} {
		answer := Answer{Groups: slices.Repeat([]GroupAnswer{{Facts: &Facts{StepSizes: []float64{0.1, 0.2, 0.3}}}}, groups)}
		payload := encodeAnswer(answer)
		got, err := Decode[Answer](payload)
		if err != nil || len(payload) > transport.MaxPayload || (got.Failed == nil) != fits || !fits && !strings.HasPrefix(got.Failed.Text, "averaging.groups: 4096") {
			t.Errorf("%d groups: %d bytes with the failure %+v, %v", groups, len(payload), got.Failed, err)
		}
	}
}
