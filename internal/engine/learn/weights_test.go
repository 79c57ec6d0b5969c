package learn

import "testing"

func TestOnlyABorrowedStateSharesMemory(t *testing.T) {
	d := &Descent{Config: Config{Optimizer: OptimizerConfig{Kind: "adam", EMA: 0.9}}, Size: 2}
	if err := d.Load(d.Begin([]float32{1, 2}), true); err != nil {
		t.Fatal(err)
	}
	defer d.free()
	check := func(shared bool) error {
		a, err := d.State()
		if err != nil {
			return err
		}
		b, err := d.State()
		if err != nil {
			return err
		}
		for name, pair := range map[string][2][]float32{"parameters": {a.Theta, b.Theta}, "average": {a.EMA, b.EMA}, "moment": {a.Moments[1], b.Moments[1]}} {
			if got := &pair[0][0] == &pair[1][0]; got != shared {
				t.Errorf("%s: shared memory is %v, want %v", name, got, shared)
			}
		}
		return nil
	}
	if err := d.Borrow(func() error { return check(true) }); err != nil {
		t.Fatal(err)
	}
	if err := check(false); err != nil {
		t.Fatal(err)
	}
}
