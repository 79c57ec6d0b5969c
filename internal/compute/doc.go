// Package compute is the floor of arithmetic: what runs graphs and arrays, and knows no energy. Its own code is only [Parallel].
//
// Its main type is the backend of package blocks, which runs a graph of GoMLX in Go with the kernels of lanes; pkg/backend chooses between that
// and XLA, whose programs package compiled edits and stores. tape runs small graphs in float64. derivatives and taylor add derivatives that GoMLX
// lacks, and nodes what its interface hides. imported reads ONNX and StableHLO, and onnxwriter writes ONNX. dense, stats, interval, mixing,
// scales and spectral have formulas that several floors share.
//
// The floor belongs to the ground: it may import internal/support, and nothing of pkg.
package compute
