// Package stats has small statistics of numbers on the host: medians, tests of finiteness, sorting, and sums of outer products.
package stats
