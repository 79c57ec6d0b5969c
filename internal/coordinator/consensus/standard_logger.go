package consensus

import (
	"fmt"
	"log"
	"os"
)

// raft-wal imports capnslog, whose init redirects the standard logger of the whole program, and with it the default one of log/slog.
func init() {
	if fmt.Sprintf("%T", log.Writer()) == "capnslog.packageWriter" {
		log.SetOutput(os.Stderr)
		log.SetFlags(log.LstdFlags)
	}
}
