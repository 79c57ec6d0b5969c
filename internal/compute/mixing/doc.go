// Package mixing judges whether ladders mix: the time series of a round ([Trace]), and the one rule with its thresholds
// ([Requirement]).
package mixing
