package tables

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// BenchmarkRead reads 100,000 rows of 10 numbers; MB/s is of text.
func BenchmarkRead(b *testing.B) {
	var text strings.Builder
	text.WriteString("a,b,c,d,e,f,g,h,i,j\n")
	s := rng.New(1, rng.Dataset, 0, 0)
	for range 100_000 {
		for j := range 10 {
			fmt.Fprintf(&text, "%s%.6f", []string{",", ""}[1-min(j, 1)], 2*s.Float64()-1)
		}
		text.WriteByte('\n')
	}
	b.SetBytes(int64(text.Len()))
	b.ReportAllocs()
	for b.Loop() {
		if _, err := Read(strings.NewReader(text.String()), "x.csv", int64(text.Len()), Options{}); err != nil {
			b.Fatal(err)
		}
	}
}
