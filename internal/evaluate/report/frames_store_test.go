package report

import (
	"reflect"
	"testing"
)

// A FrameStore has the same content as a folder of frames, divided into pages. Only the last page is written repeatedly.
func TestFrameStoreFillsPages(t *testing.T) {
	pages, written := map[int][]byte{}, map[int]int{}
	store := FrameStore{Keep: func(first int, page []byte) { pages[first] = page; written[first]++ }}
	var want []*Landscape
	for i := range framesPerPage + 3 {
		frame := &Landscape{Step: 10 * i, X0: -1, X1: 2, Y0: 0.1, Y1: 3, N: 2, Energy: []float64{1, 2, float64(i), 4}}
		surface, err := packFrames([]*Landscape{frame})
		if err != nil {
			t.Fatal(err)
		}
		if err := store.Add(surface, []float32{0.5, float32(i)}); err != nil {
			t.Fatal(err)
		}
		frame.Points = []float64{0.5, float64(i)}
		want = append(want, frame)
	}
	second := 10 * framesPerPage
	if wrote := map[int]int{0: framesPerPage, second: 3}; !reflect.DeepEqual(written, wrote) {
		t.Errorf("pages by their first step, and how often they were written: %v, want %v", written, wrote)
	}
	dir := t.TempDir()
	for _, page := range pages {
		frames, err := UnpackFrames(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range frames {
			if err := f.Save(dir); err != nil {
				t.Fatal(err)
			}
		}
	}
	if got, err := Frames(dir, 0); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%d frames in the folder (%v), want the %d of the store as they were", len(got), err, len(want))
	}
	if _, err := UnpackFrames(pages[0][:100]); err == nil {
		t.Error("a page that was cut short is read")
	}
}
