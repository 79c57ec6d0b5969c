// Package bench has the measurements behind `coordinator bench`. Each type holds the settings of one benchmark and, after Run, its
// results; its JSON is what the command prints and the scripts in benchmarks/ read.
package bench
