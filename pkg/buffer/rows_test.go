package buffer

import (
	"slices"
	"testing"
)

func TestSlotsFor(t *testing.T) {
	for _, tc := range []struct{ rows, live, parts, limit, want int }{
		{8000, 128, 1, 65536, 8000}, {8001, 128, 4, 65536, 8004}, {100, 128, 1, 65536, 200}, {1, 128, 4, 65536, 128}, {80_000, 128, 4, 1001, 1000}, {100, 128, 1, 128, 128},
	} {
		got := SlotsFor(tc.rows, tc.live, tc.parts, tc.limit)
		if again := SlotsFor(tc.rows, tc.live, tc.parts, got); got != tc.want || again != got {
			t.Errorf("%+v: %d slots, and with that limit %d", tc, got, again)
		}
	}
}

// Every batch has different slots, each in its part; all rows are used about equally often; and a slot restarts only when it changes hands.
func TestRowSchedules(t *testing.T) {
	for _, tc := range []struct{ rows, slots, live, parts int }{{100, 100, 16, 4}, {5, 20, 16, 2}, {100, 60, 12, 3}, {101, 16, 16, 1}, {1, 4, 4, 1}} {
		settings := Settings{Slots: tc.slots, Live: tc.live, Parts: tc.parts, Seed: 3}
		schedule, err := NewRowSchedule(tc.rows, settings)
		if err != nil {
			t.Fatal(err)
		}
		b, err := New(settings)
		if err != nil {
			t.Fatal(err)
		}
		const batches = 4000
		owners, uses, fresh := slices.Repeat([]int32{-1}, tc.slots), make([]int, tc.rows), 0
		for n := range batches {
			slots, rows := schedule.Batch(n)
			plan := b.RowPlan(uint64(n), slots, rows, owners)
			if err := b.Commit(uint64(n), plan, nil); err != nil {
				t.Fatalf("%+v: %v", tc, err)
			}
			for j, slot := range slots {
				if int(slot)/(tc.slots/tc.parts) != j/(tc.live/tc.parts) {
					t.Fatalf("%+v: batch %d has slot %d at %d, in another part", tc, n, slot, j)
				}
				uses[rows[j]]++
				if plan.Fresh[j] {
					fresh++
				}
			}
		}
		if low, high := slices.Min(uses), slices.Max(uses); float64(high) > 1.1*float64(low) {
			t.Errorf("%+v: rows are used %d to %d times", tc, low, high)
		}
		want := tc.slots
		if tc.slots < tc.rows {
			want = batches * tc.live / Visits
		}
		if fresh < want || fresh > want+tc.slots*min(1, tc.rows/(tc.slots+1)) {
			t.Errorf("%+v: %d fresh starts, want %d", tc, fresh, want)
		}
		if again, _ := NewRowSchedule(tc.rows, settings); !slices.Equal(again.Indices(77), schedule.Indices(77)) {
			t.Errorf("%+v: a batch depends on those that were asked for before", tc)
		}
	}
}
