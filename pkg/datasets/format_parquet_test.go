package datasets

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/parquet-go/parquet-go"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func TestFloat32HasTheValueOfItsShortestText(t *testing.T) {
	check := func(single float32) {
		want, _ := strconv.ParseFloat(strconv.FormatFloat(float64(single), 'g', -1, 32), 64)
		if got := widenShortest(single); math.Float64bits(got) != math.Float64bits(want) && !(math.IsNaN(got) && math.IsNaN(want)) {
			t.Fatalf("%g becomes %v, want %v", single, got, want)
		}
	}
	z := rng.New(1, rng.Sample, 0, 0)
	for signAndExponent := range uint32(512) {
		for k := range uint32(64) { // the ends of each binade, numbers with few bits, which have ties, and any
			for _, fraction := range []uint32{k, 1<<23 - 1 - k, k << 17, uint32(z.Float64() * (1 << 23))} {
				check(math.Float32frombits(signAndExponent<<23 | fraction))
			}
		}
	}
	for i := range 20_000 {
		check(float32(i) / 1000)
	}
}

// Beyond the rows from which the form of a table is found, numbers are not made text. That changes neither rows, notes nor refusals.
func TestParquetNumbersAreThoseOfTheirText(t *testing.T) {
	type record struct {
		Single   *float32           `parquet:"single,optional"`
		Rounded  float32            `parquet:"rounded,dict"`
		Double   float64            `parquet:"double"`
		Signed   int64              `parquet:"signed"`
		Unsigned uint64             `parquet:"unsigned"`
		Small    uint32             `parquet:"small"`
		Cents    int64              `parquet:"cents,decimal(2:18)"`
		Wide     [16]byte           `parquet:"wide,decimal(3:38)"`
		Class    int32              `parquet:"class"`
		Word     string             `parquet:"word,dict"`
		List     []float32          `parquet:"list,list"`
		Map      map[string]float64 `parquet:"map"`
	}
	z, rows := rng.New(2, rng.Sample, 0, 0), make([]record, 5600)
	for i := range rows {
		bits := math.Float64bits(z.Normal()) * 0x9e3779b97f4a7c15
		r := record{Rounded: float32(i%97) / 10, Double: z.Normal(), Signed: int64(bits) >> (i % 64), Unsigned: bits, Small: uint32(bits >> 32), Cents: int64(bits) >> (5 + i%50),
			Class: int32(i % 3), Word: []string{"a", "b"}[i%2], List: []float32{float32(z.Normal()), -0.1}, Map: map[string]float64{"k": z.Normal()}}
		for k := range r.Wide {
			r.Wide[k] = byte(r.Signed >> min(63, 8*(15-k)))
		}
		if i%50 > 0 {
			r.Single = new(float32(z.Normal() * math.Pow10(i%60-30)))
		}
		if i%70 == 0 {
			r.Double, r.Map = math.NaN(), nil
		}
		rows[i] = r
	}
	rows[5590].Double = math.Inf(1)
	path := filepath.Join(t.TempDir(), "rows.parquet")
	if err := os.WriteFile(path, parquetBytes(t, rows, parquet.MaxRowsPerRowGroup(5300)), 0o666); err != nil {
		t.Fatal(err)
	}
	file, err := openParquetFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.close()
	for name, tc := range map[string]struct {
		o         tables.Options
		isRefused bool
	}{
		"infinity":      {tables.Options{}, true},
		"gaps are kept": {tables.Options{Missing: "keep", MissingValues: []string{"+Inf", "0.3"}, Labels: "class", Categories: []string{"word"}}, false},
		"scored":        {tables.Options{Every: true, Categories: []string{"class"}}, false},
	} {
		var read [2]string
		for i := range read {
			cells, err := file.cells()
			if err != nil {
				t.Fatal(err)
			}
			if i > 0 {
				cells.NextValues = nil
			}
			table, err := tables.ReadCells(cells, path, tc.o)
			if (err != nil) != tc.isRefused {
				t.Fatalf("%s: error %v", name, err)
			}
			read[i] = fmt.Sprint(err, table)
		}
		if read[0] != read[1] {
			t.Errorf("%s: %.300s…, but as text %.300s…", name, read[0], read[1])
		}
	}
}
