package runclock

import (
	"testing"
	"time"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"2": 2 * time.Second, "0": 0, "0.5": 500 * time.Millisecond, ".5": 500 * time.Millisecond, "1e3": 1000 * time.Second, "-3": -3 * time.Second,
		"2s": 2 * time.Second, "1m30s": 90 * time.Second, "500ms": 500 * time.Millisecond, "1.5h": 90 * time.Minute, "-2s": -2 * time.Second,
		" 10 min ": 10 * time.Minute, "2 Minutes": 2 * time.Minute, "1 day 2 hours": 26 * time.Hour, "1d12h": 36 * time.Hour, "1 sec": time.Second,
		"2540400h10m10.000000001s": 2540400*time.Hour + 10*time.Minute + 10*time.Second + 1,
	} {
		if got, err := ParseDuration(text); err != nil || got != want {
			t.Errorf("%q is %v, %v, want %v", text, got, err, want)
		}
	}
	for _, text := range []string{"", "s", "ten", "1:30", "2,5s", "5M", "3 weeks", "1h30", "1e30", "300y", "nan", "inf", "0x10", "--3", "1 000s", "1000000000d"} {
		if got, err := ParseDuration(text); err == nil {
			t.Errorf("%q is %v, want a fault", text, got)
		}
	}
}

// FuzzParse: what is read is written by Go such that it reads back the same.
func FuzzParse(f *testing.F) {
	for _, s := range []string{"2", "1m30s", "10 min", "1e3", "-.5 h", "9e9d"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		d, err := ParseDuration(text)
		if err != nil {
			return
		}
		if again, err := ParseDuration(d.String()); err != nil || again != d {
			t.Errorf("%q is %v, which reads as %v, %v", text, d, again, err)
		}
	})
}
