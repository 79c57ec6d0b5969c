package tables

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// columnsOf returns the names of all columns of a text.
func columnsOf(text string, o Options) ([]string, error) {
	o.Discrete, o.Words = true, true
	table, err := Read(strings.NewReader(text), "x.csv", 0, o)
	if err != nil {
		return nil, err
	}
	return table.Columns, nil
}

func TestTheSeparatorDividesTheHeader(t *testing.T) {
	for _, tc := range []struct{ name, head, row, want string }{
		{"a number after a word", "member,items,city,ward", "yes,3,Rome,Ward 3", "member/items/city/ward"},
		{"a name with a space", "member,items,city,ward no", "yes,3,Rome,Ward 3", "member/items/city/ward no"},
		{"a title of two words", "Hospital report\nmember,items,city,ward", "yes,3,Rome,Ward 3", "member/items/city/ward"},
		{"groups above the names", "Details,Values,,\nmember,items,city,ward", "yes,3,Rome,Ward 3", "member/items/city/ward"},
		{"a number before a word", "rooms,street address", "3,12 Main", "rooms/street address"},
		{"spaces after the commas", "n, m, ward no", "1, 2, Ward 3", "n/m/ward no"},
		{"a decimal comma among words", "name;city;weight", "Ann;Rome;70,5", "name/city/weight"},
		{"a name with a comma", "name;city;weight, kg", "Ann;Rome;70,5", "name/city/weight, kg"},
		{"a pipe within a code", "name,n,code", "Ann,3,A|3", "name/n/code"},
		{"a count and a price", "quantity,price", "3,5 €", "quantity/price"},
		{"a price with a comma in its name", "price, net", "3,5 €", "price, net"},
		{"spaces and decimal commas", "name weight", "Ann 70,5", "name/weight"},
		{"spaces and lists", "tags x y", "a,b 1.5 2.5", "tags/x/y"},
		{"spaces and names with units", "mass,kg length,m", "1,5 2,5", "mass,kg/length,m"},
	} {
		got, err := columnsOf(tc.head+strings.Repeat("\n"+tc.row, 30), Options{})
		if strings.Join(got, "/") != tc.want {
			t.Errorf("%s: %q (%v), want %s", tc.name, got, err, tc.want)
		}
	}
	for text, want := range map[string]int{"yes,3,small,Rome,Ward 3\n": 5, "a,b 1.5 2.5\n": 3} {
		if got, err := columnsOf(strings.Repeat(text, 30), Options{Header: new(false)}); len(got) != want {
			t.Errorf("%q without a header: %q (%v), want %d columns", text, got, err, want)
		}
	}
}

// Cells may have the other separators, as long as the header does not.
func TestAnyTableKeepsItsColumns(t *testing.T) {
	forms := []string{"%d", "Ward %d", "%d Main St", "Bed %d of 9", "A|%d", "B;%d", "C,%d", "%d,5", "word%d"}
	rapid.Check(t, func(t *rapid.T) {
		comma := rapid.SampledFrom([]string{",", ";", "\t", "|"}).Draw(t, "separator")
		usable := slices.DeleteFunc(slices.Clone(forms), func(form string) bool { return strings.Contains(form, comma) })
		columns := rapid.SliceOfN(rapid.SampledFrom(usable), 2, 5).Draw(t, "columns")
		names := []string{"aa", "bb", "cc", "dd", "ee"}[:len(columns)]
		text := strings.Join(names, comma)
		for row := range rapid.IntRange(3, 40).Draw(t, "rows") {
			text += "\n" + strings.ReplaceAll(strings.Join(columns, comma), "%d", fmt.Sprint(2+row%3))
		}
		if got, err := columnsOf(text, Options{}); !slices.Equal(got, names) {
			t.Fatalf("%q (%v) in\n%s", got, err, text)
		}
	})
}

func TestANameMayBeAValueOfItsColumn(t *testing.T) {
	for _, tc := range []struct {
		text string
		o    Options
		want string
	}{
		{"age,weight,smoker\n30,70.5,smoker\n41,80,non-smoker\n52,65,smoker\n", Options{}, `age weight | 30 70.5 =1 | 41 80 =0 | 52 65 =1 ["non-smoker" "smoker"]`},
		{",male,age\n0,male,30\n1,female,41\n2,male,52\n", Options{}, `age | 30 =1 | 41 =0 | 52 =1 ["female" "male"]`},
		{"T,rain\n1.5,rain\n2.5,snow\n3.5,rain\n4.5,rain\n", Options{MissingValues: []string{"T"}}, `1 | 1.5 =0 | 2.5 =1 | 3.5 =0 | 4.5 =0 ["rain" "snow"]`},
	} {
		got, err := Read(strings.NewReader(tc.text), "x.csv", 0, tc.o)
		if err != nil {
			t.Errorf("%q: %v", tc.text, err)
		} else if summary(got) != tc.want {
			t.Errorf("%q: %s, want %s", tc.text, summary(got), tc.want)
		}
	}
}

func TestATotalIsNoCategory(t *testing.T) {
	for text, want := range map[string]string{
		"kind,x\na,1\nb,2\na,4\nTotal,7\n":           "kind x | 0 1 | 1 2 | 0 4",
		"kind,x\npart,1\ntotal,2\npart,4\ntotal,5\n": "kind x | 0 1 | 1 2 | 0 4 | 1 5",
	} {
		got, err := Read(strings.NewReader(text), "x.csv", 0, Options{Categories: []string{"kind"}})
		if err != nil {
			t.Errorf("%q: %v", text, err)
		} else if summary(got) != want {
			t.Errorf("%q: %s, want %s", text, summary(got), want)
		}
	}
}

func TestAdviceForAMarkKeepsRowsWithGaps(t *testing.T) {
	text := "rain,snow\n" + strings.Repeat("0.5,1\nT,2\n1.5,T\n2.5,0\nT,3\n", 10)
	read := func(k Keys) error {
		_, err := Read(strings.NewReader(text), "x.csv", 0, Options{Missing: "keep"}.With(k))
		return err
	}
	err := Advise(read(Keys{}), read)
	if want := `x.csv:3:1: "T", want a number; data.missing_values: [T] reads such cells as missing values, and keeps their rows`; err == nil || err.Error() != want {
		t.Errorf("got  %v\nwant %s", err, want)
	}
}
