package autoconfig

import (
	"reflect"
	"testing"
)

func TestKeysOfFrames(t *testing.T) {
	words, codes := TextColumn{Name: "colour", Words: []string{"red", "blue"}}, TextColumn{Name: "zip", Words: []string{"01067", "80331"}}
	for name, tc := range map[string]struct {
		frame Frame
		want  FrameKeys
	}{
		"words alone":        {Frame{Texts: []TextColumn{words}}, FrameKeys{"jsonl", nil}},
		"words beside dates": {Frame{Texts: []TextColumn{words}, HasDates: true}, FrameKeys{"jsonl", []string{"colour"}}},
		"words beside codes": {Frame{Texts: []TextColumn{words, codes}}, FrameKeys{"jsonl", []string{"zip", "colour"}}},
		"patterns":           {Frame{Texts: []TextColumn{words}, Asked: []string{"COL*", "(*"}}, FrameKeys{"jsonl", []string{"colour", "(*"}}},
		"free text":          {Frame{Texts: []TextColumn{{Name: "note", Words: words.Words, Unique: 90}}, Asked: []string{"*"}}, FrameKeys{"jsonl", nil}},
		"amounts":            {Frame{Texts: []TextColumn{{Name: "price", Words: []string{"$1,200.50", "$3.00", "$7.25"}}}}, FrameKeys{"csv", nil}},
	} {
		tc.frame.Rows, tc.frame.DefaultModel = 100, true
		if got, err := ForFrame(tc.frame, t.TempDir()); err != nil || !reflect.DeepEqual(got, tc.want) {
			t.Errorf("%s: %v, %v, want %v", name, got, err, tc.want)
		}
	}
}
