// Package testwait lets a test wait for what happens in the background. It imports nothing of Kelvin, so that any test can use it.
package testwait

import (
	"testing"
	"time"
)

// Until is [Within] a minute, which only ends tests that hang.
func Until(t testing.TB, what string, holds func() bool) {
	t.Helper()
	Within(t, time.Minute, what, holds)
}

// Within polls a condition until it holds, and ends the test if it does not within the limit. what names the condition in that message.
func Within(t testing.TB, limit time.Duration, what string, holds func() bool) {
	t.Helper()
	for began := time.Now(); !holds(); {
		waited := time.Since(began)
		if waited > limit {
			t.Fatalf("not within %v: %s", limit, what)
		}
		time.Sleep(min(time.Millisecond+waited/10, 10*time.Millisecond))
	}
}
