// Package recipes decides the defaults of an experiment.
package recipes
