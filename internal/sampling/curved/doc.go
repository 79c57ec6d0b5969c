// Package curved has references for curved posteriors: an autoregressive density for the bulk, and normal distributions along the
// ridge for the tails.
package curved
