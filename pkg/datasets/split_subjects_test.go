package datasets

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
)

// visitLines returns shuffled lines for subjects with so many rows each. line gets numbers that are the subject's own.
func visitLines(subjects, each int, line func(subject int, own []float64, random *rand.Rand) string) []string {
	random := rand.New(rand.NewPCG(3, 4))
	var lines []string
	for subject := range subjects {
		own := []float64{random.NormFloat64(), random.NormFloat64(), random.NormFloat64(), random.NormFloat64()}
		for range each {
			lines = append(lines, line(subject, own, random))
		}
	}
	random.Shuffle(len(lines), func(i, k int) { lines[i], lines[k] = lines[k], lines[i] })
	return lines
}

// tableWithSubjects writes a table, and returns the keys of a new run for it.
func tableWithSubjects(t *testing.T, names string, lines []string) Config {
	path := filepath.Join(t.TempDir(), "x.csv")
	if err := os.WriteFile(path, []byte(names+"\n"+strings.Join(lines, "\n")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return Config{Dataset: "csv", Path: path, Subject: dependence.SubjectAuto, Copies: dependence.CopiesAuto, BlockRows: new(dependence.Auto), ValidationFraction: new(0.1)}
}

func TestSubjectsAreFoundAndHeldOutWhole(t *testing.T) {
	// The last column tells the subject.
	visit := func(format string) func(int, []float64, *rand.Rand) string {
		return func(subject int, own []float64, r *rand.Rand) string {
			return fmt.Sprintf(format+",%.3f,%.9f", 1000+2*subject, r.NormFloat64(), own[0])
		}
	}
	for _, tc := range []struct {
		name, names, want string
		lines             []string
		leaveOut          []string
	}{
		{"numbers", "chick,pulse,age", "chick", visitLines(200, 3, visit("%d")), nil},
		{"numbers that are left out", "chick,pulse,age", "chick", visitLines(200, 3, visit("%d")), []string{"chick"}},
		{"words", "mrn,pulse,age", "mrn", visitLines(200, 3, visit("P%d")), nil},
		{"identifiers", "case_id,pulse,age", "case_id", visitLines(200, 3, visit("P%d")), nil},
		{"few with their name", "Subject,pulse,age", "Subject", visitLines(18, 30, visit("%d")), nil},
		{"a join", "e,a,b,c", "", visitLines(200, 4, func(_ int, own []float64, r *rand.Rand) string {
			return fmt.Sprintf("%.4f,%.4f,%.4f,%.9f", r.NormFloat64(), own[1], own[2], own[0])
		}), nil},
	} {
		t.Run(tc.name, func(t *testing.T) {
			cfg := tableWithSubjects(t, tc.names, tc.lines)
			cfg.LeaveOut = tc.leaveOut
			train, test, err := Open(cfg, 1, "", View{})
			if err != nil {
				t.Fatal(err)
			}
			if found := train.Split.Subject; found == "" || tc.want != "" && found != tc.want {
				t.Errorf("the subject is %q, want %q", found, tc.want)
			}
			setOf, rows := map[float64]*Dataset{}, 0
			for _, d := range []*Dataset{train, train.Validation, test} {
				for i := range d.N() {
					own := d.Row(i)[d.Dim-1]
					if other := setOf[own]; other != nil && other != d {
						t.Fatalf("the subject %g is in two sets", own)
					}
					setOf[own] = d
					rows++
				}
			}
			if share := float64(test.N()) / float64(rows); rows != len(tc.lines) || math.Abs(share-0.2) > 0.03 || !test.Blocks.HasRelatives() {
				t.Errorf("%d rows with the test share %g, want %d with 0.2, and blocks", rows, share, len(tc.lines))
			}
			cfg.Subject, cfg.BlockRows, cfg.Copies = train.Split.Subject, nil, ""
			stored, storedTest, err := Open(cfg, 1, "", View{})
			if err != nil || Checksum(stored, stored.Validation, storedTest) != Checksum(train, train.Validation, test) {
				t.Errorf("the stored keys give other rows: %v", err)
			}
		})
	}
}

func TestSubjectsNeedNoConstantColumn(t *testing.T) {
	cfg := tableWithSubjects(t, "pid,weight,pulse", visitLines(150, 5, func(subject int, own []float64, r *rand.Rand) string {
		return fmt.Sprintf("%d,%.3f,%.3f", subject, 3*own[0]+r.NormFloat64(), r.NormFloat64())
	}))
	if train, _, err := Open(cfg, 1, "", View{}); err != nil || train.Split.Subject != "pid" {
		t.Errorf("%v, want the subject pid", err)
	}
}

func TestRepeatedValuesAloneAreNoSubjects(t *testing.T) {
	walk := 0.0
	series := make([]string, 2000)
	for i, r := 0, rand.New(rand.NewPCG(5, 6)); i < len(series); i++ {
		walk += r.NormFloat64()
		series[i] = fmt.Sprintf("%.0f,%.3f,%.3f", 10*walk, walk+r.NormFloat64(), float64(i)+r.Float64())
	}
	for name, lines := range map[string][]string{
		"a few shops": visitLines(12, 80, func(shop int, own []float64, r *rand.Rand) string {
			return fmt.Sprintf("%d,%.3f,%.2f", shop, own[0], r.NormFloat64())
		}),
		"other units": visitLines(2000, 1, func(_ int, own []float64, r *rand.Rand) string {
			return fmt.Sprintf("%.0f,%.1f,%.2f", 100*own[0], 1.8*math.Round(100*own[0])+32, r.NormFloat64())
		}),
		"a formula of rounded numbers": visitLines(4000, 1, func(_ int, own []float64, _ *rand.Rand) string {
			height, weight := math.Round(170+8*own[0]), math.Round(75+6*own[0]+8*own[1])
			return fmt.Sprintf("%g,%g,%.4f", height, weight, 1e4*weight/height/height)
		}),
		"a series with rounded values": series,
	} {
		names := "a,b,c"
		if strings.Contains(name, "series") {
			names = "user,b,c" // a share of the processor's time
		}
		if train, _, err := Open(tableWithSubjects(t, names, lines), 1, "", View{}); err != nil || train.Split.Subject != "" {
			t.Errorf("%s: %v, notes %q, want no subject", name, err, train.Notes)
		}
	}
}

func TestTheKeyOfSubjectsDecides(t *testing.T) {
	visit := func(subject int, own []float64, r *rand.Rand) string {
		return fmt.Sprintf("%d,%d,%.3f,%.3f", subject, subject%2, own[0], r.NormFloat64())
	}
	cfg := tableWithSubjects(t, "patient,arm,age,pulse", visitLines(40, 3, visit))
	open := func(change func(*Config)) (*Dataset, *Dataset, error) {
		changed := cfg
		change(&changed)
		return Open(changed, 1, "", View{})
	}
	for name, change := range map[string]func(*Config){
		"none": func(c *Config) { c.Subject = dependence.SubjectNone }, "a stored run": func(c *Config) { c.Subject = "" }, "single rows": func(c *Config) { c.BlockRows = new(1) },
	} {
		if train, _, err := open(change); err != nil || train.Blocks != nil {
			t.Errorf("%s: %v, want independent rows", name, err)
		}
	}
	for column, want := range map[string]string{"ward": `data.subject: no column "ward"`, "arm": "column arm has 2 different values"} {
		if _, _, err := open(func(c *Config) { c.Subject = column }); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", column, err, want)
		}
	}
	later := func(first int) string {
		return tableWithSubjects(t, "patient,arm,age,pulse", visitLines(20, 2, func(k int, own []float64, r *rand.Rand) string { return visit(first+k, own[1:], r) })).Path
	}
	if _, test, err := open(func(c *Config) { c.TestPath = later(30) }); err != nil || test.N() != 20 {
		t.Errorf("%v, want the 20 test rows of the 10 new patients", err)
	}
	if train, _, err := open(func(c *Config) { c.TestPath = later(0) }); err != nil || !strings.Contains(train.Split.Withheld, "data.subject: none") {
		t.Errorf("%v, want the test figures of known patients withheld", err)
	}
}

func TestACategoryOfSubjectsHasOneValue(t *testing.T) {
	cfg := tableWithSubjects(t, "patient,age,pulse", visitLines(40, 3, func(subject int, own []float64, r *rand.Rand) string {
		return fmt.Sprintf("P%d,%.3f,%.3f", subject, own[0], r.NormFloat64())
	}))
	cfg.Categories = []string{"*"}
	train, _, err := Open(cfg, 1, "", View{})
	shown, failed := Whole(cfg, 1, "")
	if err != nil || failed != nil {
		t.Fatal(err, failed)
	}
	if want := "[patient=(subject) age pulse]"; fmt.Sprint(train.Columns) != want || fmt.Sprint(shown.Columns) != want {
		t.Errorf("a training has %v, and all rows have %v, want %s", train.Columns, shown.Columns, want)
	}
}
