module github.com/kelvin-ebm/kelvin/gomlxexport

go 1.27.0

toolchain go1.27.5

require (
	github.com/gomlx/compute v0.1.45
	github.com/gomlx/gomlx v0.28.52
	github.com/kelvin-ebm/kelvin v0.0.0
)

require (
	github.com/go-logr/logr v1.4.3 // indirect
	github.com/google/uuid v1.6.0 // indirect
	github.com/pkg/errors v0.9.1 // indirect
	golang.org/x/exp v0.0.0-20260908205506-85c1c2202aba // indirect
	k8s.io/klog/v2 v2.140.0 // indirect
)

// Only for the writer of ONNX, which imports nothing of GoMLX.
replace github.com/kelvin-ebm/kelvin => ../
