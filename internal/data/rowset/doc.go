// Package rowset describes a set of rows without knowing its format: its files, its checksum, the rows that fits use, and named
// arrays.
package rowset
