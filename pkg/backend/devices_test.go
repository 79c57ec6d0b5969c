package backend_test

import (
	"slices"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func TestDevicesShareProgramsAndCopyArrays(t *testing.T) {
	devices := backend.NewDevices(backend.CPU, 3)
	open := func(device, threads int) (*backend.Backend, error) {
		return backend.Open(t.Context(), backend.Config{Kind: backend.CPU, Threads: threads}, backend.Options{NoInstall: true, Devices: devices, Device: device})
	}
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	first, err := open(0, 1)
	check(err)
	last, err := open(2, 1)
	check(err)
	if warning := devices.Warning(); warning != "" || !first.SharesPrograms(last) {
		t.Errorf("the devices do not work together: %s", warning)
	}
	if _, err := open(3, 1); err == nil {
		t.Error("a fourth of three devices was opened")
	}
	if _, err := open(1, 2); err == nil {
		t.Error("a client with one thread has served a backend with two")
	}

	x := tensors.FromFlatDataAndDimensions([]float32{1, 2, 3}, 3)
	square, err := backend.Compile(first, "square", []backend.Input{{Name: "x", Shape: x.Shape()}}, func(in []*graph.Node) []*graph.Node {
		return []*graph.Node{graph.Square(in[0])}
	})
	check(err)
	out, err := square.Run(x)
	check(err)
	if _, err := square.On(last).Run(out[0]); err == nil {
		t.Error("a program has read an array of another device")
	}
	copied, err := last.Copy(out[0], first)
	check(err)
	backend.Release(x, out[0])
	check(first.Close()) // the client lives as long as any of its backends
	for range 2 {
		out, err = square.On(last).Run(copied)
		check(err)
		backend.Release(copied)
		copied = out[0]
	}
	got, err := backend.Read[float32](copied)
	if want := []float32{1, 256, 6561}; err != nil || !slices.Equal(got, want) {
		t.Errorf("eighth powers %v, %v, want %v", got, err, want)
	}
	backend.Release(copied)
	square.Close()
	check(last.Close())

	again, err := open(1, 2)
	check(err)
	check(again.Close())
}
