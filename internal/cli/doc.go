// Package cli has the commands of the program coordinator. It is the top floor: a command reads flags, calls the floors below, and prints.
// [Main] runs a command line, and main.go lists all commands in the groups of the help.
//
// This package has the commands of one machine, and those that take either a run's folder or an experiment of a cluster, such as cut,
// export and sweep. Each has a file with its name, which has its flags and texts; aliases.go has those that call another.
// `go doc ./internal/runs` follows a training from the command to a step.
//
// The commands sample --run, energies, fill, mutants, contacts and evaluate ask a model: they turn flags into a request of internal/runs/query,
// and write its result. A session, which serves Python, fills the same flags from JSON; see operations in session.go.
//
// The packages of this floor:
//
//	clustercmd  the commands that serve a cluster or talk to one
//	console     what all commands share: flags, tables, notes, usage errors and exit codes
//	bench       the measurements of coordinator bench
//	reference   the generated pages of the manual
//	process     interrupts and repeated flags, also for the program replica
//	hugepages   huge pages for the memory of XLA
//
// The floor may import every other one, and only cmd imports it. Within it, cli imports clustercmd, and both import console.
package cli
