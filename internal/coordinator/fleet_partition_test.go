package coordinator

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica"
)

// allReachable are members that all answer the leader.
type allReachable struct{ members }

func (allReachable) reachable(string, uint64) bool { return true }
func (allReachable) pause()                        {}

func TestAReplicaThatOthersCannotReachStandsBy(t *testing.T) {
	f, _ := sixShards(t)
	var now time.Time
	f.members.(*natsMembers).now = func() time.Time { return now }
	f.members = allReachable{f.members}
	misses := func(id string) replica.Answer { return replica.Answer{Failed: &replica.Failure{Lost: id}} }
	answers := []replica.Answer{misses("r1"), misses("r0"), misses("r0"), {}}
	for _, lasts := range []time.Duration{firstExclusion, 2 * firstExclusion} {
		f.idle = 0
		for failures := 1; failures <= partitionAfter; failures++ {
			broken, _ := errors.AsType[*brokenError](f.verdict([]string{"r0", "r1", "r2", "r3"}, answers, make([]error, len(answers))))
			if err := f.dropLost(broken); err != nil {
				t.Fatal(err)
			}
			if _, err := f.placeShards(); err != nil || slices.Contains(f.holders, "r0") != (failures < partitionAfter) {
				t.Fatalf("holders %v after %d failures, error %v", f.holders, failures, err)
			}
		}
		for _, returns := range []bool{false, true} {
			now = now.Add(lasts / 2)
			if f.unbalanced() != returns {
				t.Errorf("an exclusion of %v: r0 returns: %t, want %t", lasts, !returns, returns)
			}
		}
	}
}
