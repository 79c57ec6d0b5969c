package tables

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

// linesOf returns n lines from a generator with a fixed seed.
func linesOf(n int, line func(random *rand.Rand, i int) string) string {
	var text strings.Builder
	random := rand.New(rand.NewPCG(1, 2))
	for i := range n {
		text.WriteString(line(random, i) + "\n")
	}
	return text.String()
}

var (
	wordLines = linesOf(60, func(r *rand.Rand, _ int) string {
		return []string{"small", "large", "huge"}[r.IntN(3)] + "," + []string{"red", "blue", "green"}[r.IntN(3)]
	})
	numberLines = linesOf(60, func(r *rand.Rand, _ int) string {
		return fmt.Sprintf("%.2f,%.2f", 20+r.NormFloat64(), 5+r.NormFloat64())
	})
	cityLines = linesOf(60, func(r *rand.Rand, _ int) string {
		return fmt.Sprintf("%s,%.2f", []string{"Rome", "Oslo"}[r.IntN(2)], r.NormFloat64())
	})
	asWords = Options{Discrete: true, Words: true}
)

func readString(text string, o Options) (*Table, error) {
	return Read(strings.NewReader(text), "x.csv", 0, o)
}

func wantSameTable(t *testing.T, text string, o Options, clean string, ofClean Options) {
	t.Helper()
	got, err := readString(text, o)
	want, failed := readString(clean, ofClean)
	if err := errors.Join(err, failed); err != nil {
		t.Fatal(err)
	}
	if fmt.Sprint(summary(got), got.Values) != fmt.Sprint(summary(want), want.Values) {
		t.Errorf("got  %.200s %v\nwant %.200s %v", summary(got), got.Values, summary(want), want.Values)
	}
}

func TestTheAdviceForADoubtfulLineGivesTheCleanTable(t *testing.T) {
	for _, tc := range []struct {
		name, above, clean, advice string
		o                          Options
	}{
		{"a title above words", "Shirts,spring\n", "size,colour\n" + wordLines, "data.skip: 1", asWords},
		{"a short title above words", "Shirts\n", "size,colour\n" + wordLines, "data.skip: 1", asWords},
		{"a title with a year above words", "Shirts,2024\n", "size,colour\n" + wordLines, "data.skip: 1", asWords},
		{"a title with a comma", "Weather in Springfield, Ohio\n", "temp,rain\n" + numberLines, "data.skip: 1", Options{}},
		{"names that look like units, below an empty line", "Weather, Ohio\n\n", "t,h\n" + numberLines, "data.skip: 2", Options{}},
		{"letters below a title", "Weather in Springfield, Ohio\n", "t,y\n" + numberLines, "data.skip: 1", Options{}},
		{"two titles", "Weather, Ohio\nSpringfield, north\n", "temp,rain\n" + numberLines, "data.skip: 2", Options{}},
		{"facts of a station", "Station,4711\nHeight,320\n", "temp,rain\n" + numberLines, "data.skip: 2", Options{}},
		{"these despite marks for missing values", "Station,4711\nHeight,320\n", "temp,rain\n" + numberLines, "data.skip: 2", Options{MissingValues: []string{"Height", "temp", "rain"}}},
		{"facts that look like rows", "Station,4711\nHeight,320\n", "city,temp\n" + cityLines, "data.skip: 2", Options{}},
		{"a word and a fact", "Station,Springfield\nHeight,320\n", "city,temp\n" + cityLines, "data.skip: 2", Options{}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, err := readString(tc.above+tc.clean, tc.o)
			refused, ok := errors.AsType[*refusal](err)
			if !ok || refused.Way.String() != tc.advice {
				t.Fatalf("%v, want the advice %s", err, tc.advice)
			}
			wantSameTable(t, tc.above+tc.clean, tc.o.With(refused.Way), tc.clean, tc.o)
		})
	}
}

func TestAKeyReadsEachMeaningOfALine(t *testing.T) {
	named := "temp,rain\n" + numberLines
	wordsWithout := Options{Discrete: true, Words: true, Header: new(false)}
	for _, tc := range []struct {
		name, text, advice, clean string
		keys, ofClean             Options
	}{
		{"descriptions", "temp,rain\nbefore noon,since yesterday\n" + numberLines, "data.header: true", named, Options{Header: new(true)}, Options{}},
		{"the first of two comments", "# temp,rain\n# Smith,Jones\n" + numberLines, "data.header: true", named, Options{Header: new(true)}, Options{}},
		{"the last of two comments", "# Smith,Jones\n# temp,rain\n" + numberLines, "data.skip: 1", named, Options{Skip: 1}, Options{}},
		{"names between spaces", "# temp rain\n" + numberLines, "data.header: true", named, Options{Header: new(true)}, Options{}},
		{"a remark of two words", "# sensor data\n" + numberLines, "data.header: false", numberLines, Options{Header: new(false)}, Options{}},
		{"words without names", wordLines, "data.header: false", "1,2\n" + wordLines, wordsWithout, Options{Discrete: true, Words: true, Header: new(true)}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if _, err := readString(tc.text, Options{Discrete: tc.keys.Words, Words: tc.keys.Words}); err == nil || !strings.Contains(err.Error(), tc.advice) {
				t.Errorf("%v, want %s in it", err, tc.advice)
			}
			wantSameTable(t, tc.text, tc.keys, tc.clean, tc.ofClean)
		})
	}
}

func TestHeadsAmongTheRowsAndCommentsAboveThemAreNoRows(t *testing.T) {
	words, numbers := "size,colour\n"+wordLines, "temp,rain\n"+numberLines
	for _, tc := range []struct {
		name, text, clean string
		o                 Options
	}{
		{"joined words", words + words, words + wordLines, asWords},
		{"joined words in another case", words + "Size,Colour\n" + wordLines, words + wordLines, asWords},
		{"joined years", strings.Repeat("city,2024\n"+cityLines, 2), "city,2024\n" + cityLines + cityLines, Options{Header: new(true)}},
		{"joined units", strings.Repeat("temp,rain\n°C,mm\n"+numberLines, 2), numbers + numberLines, Options{}},
		{"joined titles", strings.Repeat("Shirts,spring\n"+words, 2), "Title\n" + words + wordLines, Options{Discrete: true, Words: true, Skip: 1}},
		{"units in a second comment", "# temp,rain\n# K,mm\n" + numberLines, numbers, Options{}},
		{"a remark in a second comment", "# temp,rain\n# calibrated yearly\n" + numberLines, numbers, Options{}},
		{"both", "# temp,rain\n# K,mm\n# calibrated yearly\n" + numberLines, numbers, Options{}},
		{"commented names of words", "# size,colour\n" + wordLines, words, asWords},
	} {
		t.Run(tc.name, func(t *testing.T) { wantSameTable(t, tc.text, tc.o, tc.clean, tc.o) })
	}
}

func TestALineOfWordsIsNeverOfferedAsMissingValues(t *testing.T) {
	for name, text := range map[string]string{
		"another order":          "temp,rain\n" + numberLines + "rain,temp\n" + numberLines,
		"another order of words": "size,colour\n" + wordLines + "colour,size\n" + wordLines,
		"other names":            "temp,rain\n" + numberLines + "wind,snow\n" + numberLines,
		"another station":        "Station,4711\ntemp,rain\n" + numberLines + "Station,4712\ntemp,rain\n" + numberLines,
	} {
		o := Options{Skip: strings.Count(text[:8], "Station"), Discrete: strings.HasPrefix(text, "size"), Words: strings.HasPrefix(text, "size")}
		_, err := readString(text, o)
		if err == nil || strings.Contains(err.Error(), "missing_values") || !strings.Contains(err.Error(), fmt.Sprintf("x.csv:%d:", 62+o.Skip)) {
			t.Errorf("%s: %v, want a refusal of that line without missing_values", name, err)
		}
	}
}

func TestWordsThatBeginWithADigitKeepTheRowsWithAMark(t *testing.T) {
	for _, cells := range [][]string{{"2B", "4H", "2B", "4H", "2B", "#2"}, {"10 Elm St", "12 Oak St", "14 Elm St", "3 Oak St", "5 Ash St", "#4 12 Elm St"}} {
		text := "what,price\n" + linesOf(60, func(r *rand.Rand, i int) string { return fmt.Sprintf("%s,%.2f", cells[i%len(cells)], r.Float64()) })
		got, err := readString(text, Options{Columns: []string{"price"}})
		if err != nil || len(got.Data) != 60 {
			t.Errorf("%q: %v, %v, want 60 rows", cells, got, err)
		}
	}
}

func TestMultilineDecidesOnACellWhoseLinesLookLikeRows(t *testing.T) {
	text := "size,colour,note\n" + strings.ReplaceAll(wordLines, "\n", ",fine\n") + "small,red,\"stained\nat collar, cuff, hem\"\n"
	for _, multiline := range []*bool{nil, new(false)} {
		if _, err := readString(text, Options{Discrete: true, Words: true, Multiline: multiline}); err == nil || !strings.Contains(err.Error(), "data.multiline") {
			t.Errorf("%v, want the key", err)
		}
	}
	got, err := readString(text, Options{Discrete: true, Words: true, Multiline: new(true)})
	if err != nil || len(got.Data) != 3*61 || got.Values[2][1] != "stained\nat collar, cuff, hem" {
		t.Errorf("%v, %v, want 61 rows with that cell", got, err)
	}
}

func TestEarlierGuessesKeepTheRowsOfStoredRuns(t *testing.T) {
	for text, want := range map[string]string{
		"Weather, Ohio\ntemp,rain\n" + numberLines:   "Weather Ohio, 60 rows",
		"# temp,rain\n# K,mm\n" + numberLines:        "K mm, 60 rows",
		strings.Repeat("size,colour\n"+wordLines, 2): "size colour, 121 rows",
	} {
		isWords := strings.HasPrefix(text, "size")
		got, err := readString(text, Options{Discrete: isWords, Words: isWords, EarlierGuesses: true})
		if err != nil || fmt.Sprintf("%s, %d rows", strings.Join(got.Columns, " "), len(got.Data)/2) != want {
			t.Errorf("%v, %v, want %s", got, err, want)
		}
	}
}
