package rowset

import "testing"

func TestSamples(t *testing.T) {
	for _, tc := range []struct {
		n, dim int
		all    bool
		want   int
	}{{60_000, 784, false, 60_000}, {1 << 16, 1 << 10, false, 1 << 16}, {1<<16 + 1, 1 << 10, false, 1 << 14}, {400_000, 3072, true, 400_000}, {5000, 1 << 20, false, 1000}, {900, 1 << 20, false, 900}} {
		rows := ChooseForFit(tc.n, tc.dim, tc.all)
		if len(rows) != tc.want {
			t.Fatalf("%+v: %d rows", tc, len(rows))
		}
		odd := 0
		for i, row := range rows {
			if odd += row % 2; row < i*tc.n/tc.want || row >= (i+1)*tc.n/tc.want {
				t.Fatalf("%+v: row %d of the sample is %d, outside its stretch", tc, i, row)
			}
		}
		if share := float64(odd) / float64(tc.want); share < 0.43 || share > 0.57 { // four standard errors for 1000 rows
			t.Errorf("%+v: %.2f of the rows are odd, want half: classes may alternate", tc, share)
		}
	}
}
