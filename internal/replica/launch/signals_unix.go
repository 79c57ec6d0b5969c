//go:build unix

package launch

import (
	"os"
	"syscall"
)

var warnings = []os.Signal{syscall.SIGUSR1, syscall.SIGUSR2}
