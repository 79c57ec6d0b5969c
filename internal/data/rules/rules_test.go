package rules

import (
	"encoding/json"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

var nan = math.NaN()

// orders returns a table with a rule of each kind, and two columns without any.
func orders(n int) (columns []Column, rows [][]float64) {
	columns = []Column{{Name: "start", Step: 1, Unit: 86400}, {Name: "end", Step: 1, Unit: 86400}, {Name: "month", Step: 1},
		{Name: "net", Step: 0.01}, {Name: "fee", Step: 0.01}, {Name: "total", Step: 0.01}, {Name: "tax (7 %)", Step: 0.01},
		{Name: "items", Step: 1}, {Name: "amount", Step: 0.01}, {Name: "city", Values: []string{"Rome", "New York", "Oslo"}}, {Name: "zone", Step: 1},
		{Name: "in"}, {Name: "out"}, {Name: "lost", Step: 1}, {Name: "cause", Values: []string{"fire", "theft"}}, {Name: "a"}, {Name: "b"}}
	for j := range columns {
		columns[j].Std = 10
	}
	z := rand.New(rand.NewPCG(1, 2))
	cents := func(v float64) float64 { return math.Round(100*v) / 100 }
	for range n {
		start, net, fee, items, city := 19000+z.IntN(700), cents(1000+100*z.Float64()), cents(200+50*z.Float64()), float64(20+z.IntN(9)), z.IntN(3)
		month := time.Unix(int64(start)*86400, 0).UTC().Month()
		row := []float64{float64(start), float64(start + z.IntN(4)), float64(month), net, fee, cents(net + fee), cents(0.07 * net), items, cents(items * fee),
			float64(city), []float64{501, 495, 501}[city], 0, 0, float64(z.IntN(2)), nan, -5 - z.Float64(), -5 - z.Float64()}
		row[11+z.IntN(2)] = z.Float64()
		if row[13] == 1 {
			row[14] = float64(z.IntN(2))
		}
		rows = append(rows, row)
	}
	return columns, rows
}

var ordersRules = []string{"month = month(start)", `"tax (7 %)" = 0.07 * net`, "total = net + fee", "amount = fee * items", "city determines zone",
	"start <= end", "if in = 0 then out != 0", "if in != 0 then out = 0", "if lost = 0 then cause is empty"}

func TestEachKindIsFoundAndReadAgain(t *testing.T) {
	columns, rows := orders(400)
	set := Find(columns, rows)
	if got := set.Texts(); !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(ordersRules))) {
		t.Fatalf("found %q, want %q", got, ordersRules)
	}
	read := &Set{Columns: columns}
	if err := read.Edit(set.Texts(), rows); err != nil {
		t.Fatal(err)
	}
	for i := range read.Rules {
		read.Rules[i].Given = false
	}
	text, _ := json.Marshal(set)
	var stored Set
	if err := json.Unmarshal(text, &stored); err != nil || stored.Validate(20) != nil || !reflect.DeepEqual(read, set) || !reflect.DeepEqual(&stored, set) {
		t.Errorf("%v: the rules differ after reading:\n%+v\n%+v\n%+v", err, set.Rules, read.Rules, stored.Rules)
	}
	if few := Find(columns, rows[:15]); few.Rules != nil {
		t.Errorf("15 rows give %q", few.Texts())
	}
	rows[0][1] = rows[0][0] - 1
	if set.Confirm(rows[0]); slices.Contains(set.Texts(), "start <= end") || len(set.Rules) != len(ordersRules)-1 {
		t.Errorf("after a row that ends before it starts: %q", set.Texts())
	}
}

func TestRowsAreCompleted(t *testing.T) {
	columns, rows := orders(400)
	set, row := Find(columns, rows), rows[slices.IndexFunc(rows, func(row []float64) bool { return row[13] == 1 })]
	without := func(gaps ...int) []float64 {
		out := slices.Clone(row)
		for _, j := range gaps {
			out[j] = nan
		}
		return out
	}
	derived := without(2, 5, 6, 8, 10)
	if set.Derive(derived); !slices.Equal(derived, row) {
		t.Errorf("derived %v, want %v", derived, row)
	}
	if solved, _ := set.Solved(without(3, 7)); !slices.Equal(solved, row) {
		t.Errorf("solved %v, want %v", solved, row)
	}
	// A draw of the terms that misses their sum by 10 cents is moved, and weighs one cent against the 40 of the kernel.
	drawn := slices.Clone(row)
	drawn[4] += 0.1
	if w, _ := set.Complete(drawn, without(3, 4, 6, 8)); math.Abs(w-math.Log(1.0/40)) > 1e-9 || math.Abs(drawn[4]-row[4]) > 1e-9 {
		t.Errorf("the weight %g for %v", w, drawn)
	}
	drawn[13] = 0
	if w, by := set.Complete(drawn, without(13)); !math.IsInf(w, -1) || by.Kind != Empty {
		t.Errorf("a row with a cause was not lost: the weight %g", w)
	}
	if got := set.LogFactor(drawn); got != -BreachCost {
		t.Errorf("the factor of one broken rule is %g", got)
	}
}

func TestWrongEntries(t *testing.T) {
	columns, rows := orders(50)
	for entry, want := range map[string]string{"": "want a rule", "a <= c": `no column "c"`, "a <= city": "has categories", "a <= a": "twice", "a = 3": "want a rule",
		"not a <= b": "no such rule", "a = month(b)": "no dates", "a <= start": "different units", "if city = Bonn then a = 0": `no value "Bonn"`,
		`"a <= b`: "not closed", "a <= b b": "want a rule", "if a = x then b is empty": "has numbers"} {
		if err := (&Set{Columns: columns}).Edit([]string{entry}, rows); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", entry, err, want)
		}
	}
}

// The text of a rule that was read gives the same text again.
func FuzzParse(f *testing.F) {
	columns, _ := orders(0)
	for _, text := range append(ordersRules, "a = -b - 2 * net + 1.5", `if city != "New York" then a = -1`, "b > a") {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		s := &Set{Columns: columns}
		r, err := s.parse(text)
		if err != nil || math.IsInf(r.Offset, 0) {
			return
		}
		if again, err := s.parse(s.text(&r)); err != nil || s.text(&again) != s.text(&r) {
			t.Errorf("%q is %q, which gives %+v, %v", text, s.text(&r), again, err)
		}
	})
}

func TestTheTermsOfASumKeepTheirOrder(t *testing.T) {
	var rows [][]float64
	for i := range 300 {
		low, gap := float64(i*7%50), float64(i*11%31)
		rows = append(rows, []float64{low, low + gap, 2*low + gap})
	}
	set := Find([]Column{{Name: "low", Step: 1, Std: 14}, {Name: "high", At: 1, Step: 1, Std: 17}, {Name: "total", At: 2, Step: 1, Std: 30}}, rows)
	if got, want := set.Texts(), []string{"total = low + high", "low <= high"}; !slices.Equal(got, want) {
		t.Errorf("found %q, want %q", got, want)
	}
}
