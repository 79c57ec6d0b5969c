package runclock

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestWorkThatOverlapsCountsOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var a Activity
		pass := func(n time.Duration) { time.Sleep(n * time.Millisecond) }
		first := a.Begin()
		pass(2)
		second := a.Begin()
		pass(3)
		first()
		pass(5)
		second()
		pass(7) // idle
		third := a.Begin()
		pass(11)
		third()
		if got, want := a.Busy(), 21*time.Millisecond; got != want {
			t.Errorf("busy for %v, want %v", got, want)
		}
	})
}
