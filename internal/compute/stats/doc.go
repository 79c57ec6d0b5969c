// Package stats has small statistics of numbers on the host: sorting, and sums of outer products.
package stats
