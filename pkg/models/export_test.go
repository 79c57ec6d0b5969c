package models

// SpectralNorm is the estimate of the largest singular value, by which spectral_norm divides.
var SpectralNorm = spectralNorm

// TimeFrequencies are the frequencies of a timestep embedder.
var TimeFrequencies = timeFrequencies

// SplitLast cuts the last axis into equal parts.
var SplitLast = splitLast

// ConvConfig is the argument of NewConv.
type ConvConfig = convConfig

// Energies that programs reach only through a Config.
var (
	NewConv        = newConv
	NewGaussianRBM = newGaussianRBM
)
