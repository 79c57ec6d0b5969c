package console

import (
	"os"
	"os/exec"
	"runtime"
)

// Browse opens a page in the browser if there is a desktop. The link is printed in any case.
func Browse(url string) {
	var open *exec.Cmd
	switch {
	case runtime.GOOS == "darwin":
		open = exec.Command("open", url)
	case runtime.GOOS == "windows":
		open = exec.Command("rundll32", "url.dll,FileProtocolHandler", url)
	case os.Getenv("DISPLAY") != "" || os.Getenv("WAYLAND_DISPLAY") != "":
		open = exec.Command("xdg-open", url)
	default:
		return
	}
	if open.Start() == nil {
		go func() { _ = open.Wait() }() // ignore errors
	}
}
