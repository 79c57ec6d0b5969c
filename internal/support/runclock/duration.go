package runclock

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// This file reads lengths of time as people write them: 90, 90s, 1m30s, "10 min", 500ms, 1.5h, 2 days. A number alone is seconds.
// [Spacing] says how long to work between pauses.

// WantDuration describes what Parse accepts, for messages.
const WantDuration = "seconds, or a duration such as 30s, 10m or 1h30m"

var (
	part  = lazyregexp.New(`^([0-9]+(?:\.[0-9]*)?|\.[0-9]+)\s*(\p{L}+)\s*`)
	units = map[string]time.Duration{}
)

func init() {
	for unit, names := range map[time.Duration]string{
		time.Nanosecond: "ns", time.Microsecond: "us µs μs", time.Millisecond: "ms msec millisecond milliseconds",
		time.Second: "s sec secs second seconds", time.Minute: "m min mins minute minutes",
		time.Hour: "h hr hrs hour hours", 24 * time.Hour: "d day days",
	} {
		for _, name := range strings.Fields(names) {
			units[name] = unit
		}
	}
}

// ParseDuration reads a length of time, to the nanosecond.
func ParseDuration(text string) (time.Duration, error) {
	text = strings.TrimSpace(text)
	rest, sign := text, 1.0
	if rest != "" && strings.ContainsRune("+-", rune(rest[0])) {
		if rest[0] == '-' {
			sign = -1
		}
		rest = rest[1:]
	}
	wrong := fmt.Errorf("%q, want %s", text, WantDuration)
	if n, err := strconv.ParseFloat(rest, 64); err == nil && strings.Trim(rest, "0123456789.eE+-") == "" && !strings.ContainsAny(rest[:1], "+-") {
		return of(sign*n*float64(time.Second), text)
	}
	if d, err := time.ParseDuration(text); err == nil {
		return d, nil // whole parts are exact
	}
	var sum float64 // nanoseconds
	for more := true; more; more = rest != "" {
		m := part.FindStringSubmatch(rest)
		if m == nil {
			return 0, wrong
		}
		unit, known := units[m[2]]
		if !known && len(m[2]) > 1 { // M alone may be a month
			unit, known = units[strings.ToLower(m[2])]
		}
		n, err := strconv.ParseFloat(m[1], 64)
		if !known || err != nil {
			return 0, wrong
		}
		sum, rest = sum+n*float64(unit), rest[len(m[0]):]
	}
	return of(sign*sum, text)
}

func of(nanoseconds float64, text string) (time.Duration, error) {
	if !(math.Abs(nanoseconds) < math.MaxInt64) {
		return 0, fmt.Errorf("%q, want at most 292 years", text)
	}
	return time.Duration(math.Round(nanoseconds)), nil
}

// DurationFlag is a length of time on the command line, for the function Var of the packages flag and pflag.
type DurationFlag time.Duration

// DurationVar makes a flag of a duration, which starts at value.
func DurationVar(into *time.Duration, value time.Duration) *DurationFlag {
	*into = value
	return (*DurationFlag)(into)
}

// Set implements flag.Value.
func (f *DurationFlag) Set(text string) error {
	d, err := ParseDuration(text)
	if err == nil {
		*f = DurationFlag(d)
	}
	return err
}

func (f *DurationFlag) String() string {
	if *f == 0 {
		return "0" // the help does not show such a default
	}
	return time.Duration(*f).String()
}

// Type implements pflag.Value; help shows it next to the flag.
func (f *DurationFlag) Type() string { return "duration" }
