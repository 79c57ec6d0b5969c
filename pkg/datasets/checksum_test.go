package datasets

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
)

// earlierChecksum is the checksum of unlabelled rows of two numbers as earlier versions stored it, of which looked are read.
func earlierChecksum(x []float64, looked int) string {
	n := len(x) / 2
	text := fmt.Appendf(nil, "%d rows of 2, []\n", n)
	for i := range looked {
		for _, v := range x[i*n/looked*2:][:2] {
			text = binary.LittleEndian.AppendUint64(text, math.Float64bits(v))
		}
	}
	inner := sha256.Sum256(text)
	outer := sha256.Sum256(inner[:])
	return fmt.Sprintf("%d rows, checksum %x", n, outer[:8])
}

func TestChecksumNoticesEveryNumber(t *testing.T) {
	defer func(most, was int) { maxSampledNumbers, held = most, was }(maxSampledNumbers, held)
	const n = 10
	x, bytes, y := make([]float64, 2*n), make([]uint8, 2*n), make([]int64, n)
	for i := range x {
		x[i], bytes[i], y[i/2] = float64(i), uint8(i), int64(i/2%2)
	}
	sum := func(descr string, x any, y []int64) string {
		t.Helper()
		arrays := []any{"x", npyBytes(header(descr, "False", "(10, 2)"), x)}
		if y != nil {
			arrays = append(arrays, "y", npyBytes(header("<i8", "False", "(10,)"), y))
		}
		d, _, err := Open(Config{Dataset: "npz", Path: "x.npz", TestFraction: new(0.0)}, 1, folder(t, map[string][]byte{"x.npz": npzBytes(arrays...)}), View{})
		if err != nil {
			t.Fatal(err)
		}
		return Checksum(d)
	}
	if got, want := sum("<f8", x, nil), earlierChecksum(x, n); got != want {
		t.Errorf("small data: %s, want %s as before, since the digest of a checkpoint covers it", got, want)
	}
	maxSampledNumbers = 6
	for _, held = range []int{0, 100} { // rows in the type of the file, and as float64
		was := sum("<f8", x, nil)
		if earlier := earlierChecksum(x, 3); !strings.HasPrefix(was, earlier) || !rowset.ChecksumsAgree(was, earlier) {
			t.Errorf("%s does not agree with the earlier %s", was, earlier)
		}
		if got := sum("|u1", bytes, nil); got != was {
			t.Errorf("the same numbers as bytes: %s, want %s", got, was)
		}
		for i := range x {
			for _, by := range []float64{1, 0.5, 256, 1e-12} {
				other := slices.Clone(x)
				if other[i] += by; rowset.ChecksumsAgree(sum("<f8", other, nil), was) {
					t.Errorf("number %d has changed by %g, and the checksum has not", i, by)
				}
			}
			other := slices.Clone(bytes)
			if other[i] ^= 1; rowset.ChecksumsAgree(sum("|u1", other, nil), was) {
				t.Errorf("byte %d has changed, and the checksum has not", i)
			}
		}
		was = sum("<f8", x, y)
		for i := range y {
			other := slices.Clone(y)
			if other[i] ^= 1; rowset.ChecksumsAgree(sum("<f8", x, other), was) {
				t.Errorf("label %d has changed, and the checksum has not", i)
			}
		}
	}
}
