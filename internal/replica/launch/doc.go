// Package launch brings together the tasks that a launcher such as srun, mpirun or torchrun has started with the same command.
//
// Task 0 is the [Leader]. It listens on a free port, and writes its addresses, a certificate and a token to a private file in a folder
// that all tasks share. The other tasks read the file and connect with TLS, each as a [Member]:
//
//	place, err := launch.Find(os.Getenv)
//	options := launch.Options{Dir: dir, Place: place, Patience: patience}
//	if place.Rank > 0 {
//		member, err := launch.Join(ctx, options)
//		return member.Work(ctx, work) // until the leader ends
//	}
//	leader, ctx, err := launch.Lead(ctx, options)
//	defer leader.Close()
//	leader.Start(launch.Start{Port: port}) // ctx ends if a task fails, stays missing or gets a signal
//	leader.Begin()                         // once all tasks take part in the work
//
// These connections only carry lines of JSON about the tasks themselves. The package knows nothing about trainings.
package launch
