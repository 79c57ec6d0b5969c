// Package subset selects and reads rows of a dataset for statistics and figures, in bounded memory and independently of the machine.
package subset
