package datasets

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// csvOf writes a table, and returns its section.
func csvOf(t *testing.T, text string) Config {
	t.Helper()
	path := filepath.Join(t.TempDir(), "rows.csv")
	putFile(t, path, []byte(text))
	return Config{Dataset: "csv", Path: path}
}

// aboutRows describes the rows of a section, as a run that was trained on them does.
func aboutRows(t *testing.T, cfg Config, view View) About {
	t.Helper()
	d, _, err := Open(cfg, 0, "", view)
	if err != nil {
		t.Fatal(err)
	}
	return AboutOf(d, nil)
}

func TestRowsToScoreAsSpreadsheetsSaveThem(t *testing.T) {
	sales := csvOf(t, "day,city,paid,amount\n"+strings.Repeat("2024-03-01,Rome,True,1.5\n2024-03-02,Paris,False,2.5\n", 10))
	sales.Categories = []string{"city", "paid"}
	about := aboutRows(t, sales, View{})
	rome := []float64{19783, 0, 1, 0, 1, 5} // 1 March 2024 is day 19783
	for _, tc := range []struct {
		text string
		want []float64 // the first row
		note string    // a part of the only one
	}{
		{"day,city,paid,amount\n01/03/2024,Rome,TRUE,5\n28/09/2024,Rome,FALSE,5\n", rome, "01/03/2024 is read as 2024-03-01"},
		{"DAY,CITY,PAID,AMOUNT\n2024-03-01,Rome,True,5\n", rome, ""},
		{"day,city,paid,amount\n2024-03-01,ROME,True,5\n2024-03-01,Oslo,True,5\n2024-03-01,,True,5\n", []float64{19783, 0, 0, 0, 1, 5},
			`column city has a value that no training row has in 2 of 3 rows: "ROME" (the training has "Rome"), "Oslo"`},
	} {
		for _, gaps := range []string{"known", gapsToFill} {
			d, err := about.ToScore(csvOf(t, tc.text), 0, "", View{Gaps: gaps})
			if err != nil {
				t.Fatal(err)
			}
			if notes := strings.Join(d.Notes, "\n"); !slices.Equal(d.Row(0), tc.want) || d.Unfit != nil || !strings.Contains(notes, tc.note) || len(d.Notes) != min(1, len(tc.note)) {
				t.Errorf("%q: %v, unfit %v, notes %q; want %v and %q", tc.text, d.Row(0), d.Unfit, notes, tc.want, tc.note)
			}
		}
	}
	about = aboutRows(t, csvOf(t, "day,amount\n"+strings.Repeat("2024-03-01,1.5\n2024-03-02,2.5\n", 10)), View{})
	for text, want := range map[string]string{"date,amount\n2024-03-01,5\n": `no column "day", the file has date, amount`, "day,amount\n01/03/2024,5\n": "the day or the month first"} {
		if _, err := about.ToScore(csvOf(t, text), 0, "", View{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: error %v, want %q", text, err, want)
		}
	}
}

func TestRunsOfEarlierVersionsScoreTheirFiles(t *testing.T) {
	wards := csvOf(t, "member,items,ward\n"+strings.Repeat("yes,3,Ward 1\nno,4,Ward 2\n", 10))
	smokers := csvOf(t, "kids,smoker\n"+strings.Repeat("1,smoker\n2,non-smoker\n", 10))
	smokers.States = "categorical"
	for want, cfg := range map[string]Config{"member,items,ward": wards, "1/2": smokers} {
		about := aboutRows(t, cfg, View{Untyped: true})
		d, err := about.ToScore(cfg, 0, "", View{})
		if err != nil {
			t.Fatal(err)
		}
		if strings.Join(d.Columns, "/") != want || !slices.Contains(d.Notes, earlierNote) {
			t.Errorf("columns %q with the notes %q, want %s", d.Columns, d.Notes, want)
		}
	}
}
