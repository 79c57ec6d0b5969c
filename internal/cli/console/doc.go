// Package console has what the commands of one machine and those of a cluster share, so that all read and answer alike.
//
// A [Call] is a command, or a request of a session. For its input there are common flags, the checks of file names, and [Loading], which
// turns an argument into an experiment. An [OutputFlag] prints an object as a [Sheet] for people, or as JSON or YAML for programs, and
// [PrintNotes] sends notes to both. A mistake of the user is a [UsageError], and [ExitCode] gives every error its code.
package console
