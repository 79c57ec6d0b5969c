package bench

import (
	"syscall"
	"time"
)

// processorTime returns the processor time of all threads of this process so far.
func processorTime() time.Duration {
	self, err := syscall.GetCurrentProcess()
	if err != nil {
		return 0
	}
	var created, ended, kernel, user syscall.Filetime
	if err := syscall.GetProcessTimes(self, &created, &ended, &kernel, &user); err != nil {
		return 0
	}
	spent := func(t syscall.Filetime) int64 { return int64(t.HighDateTime)<<32 | int64(t.LowDateTime) } // in 100 ns
	return time.Duration(100 * (spent(kernel) + spent(user)))
}
