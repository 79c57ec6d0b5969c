// Package notice passes lines about slow work, such as fitting a mixture, from libraries to the program that shows them:
//
//	notice.Listen(func(line string) { fmt.Fprintln(os.Stderr, line) })
//	notice.Say("fitting a mixture")
package notice

import "sync/atomic"

var listener atomic.Pointer[func(line string)]

// Listen sets the function that gets the lines. nil, the default, drops them.
func Listen(listen func(line string)) { listener.Store(&listen) }

// Say passes a line to the listener.
func Say(line string) {
	if listen := listener.Load(); listen != nil && *listen != nil {
		(*listen)(line)
	}
}
