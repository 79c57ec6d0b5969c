package runclock

import "time"

// Spacing keeps pauses that recur, such as those for checkpoints, below a twentieth of the time. The zero value has seen no pause.
type Spacing struct{ last, before time.Duration }

// shortPause is a pause that is too short to change a schedule that the user has chosen.
const shortPause = time.Second / 4

// See records a pause.
func (s *Spacing) See(pause time.Duration) { s.last, s.before = pause, s.last }

// Least returns the time that should pass between the starts of two pauses: twenty times the shorter one of the last two, so that a single
// slow one has no effect, or 0 if that was short.
func (s *Spacing) Least() time.Duration {
	if pause := min(s.last, s.before); pause >= shortPause {
		return 20 * pause
	}
	return 0
}
