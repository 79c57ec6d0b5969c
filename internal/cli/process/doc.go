// Package process sets up the process of a command: its signals, its log, its garbage collector, and the warning about a repeated flag.
package process
