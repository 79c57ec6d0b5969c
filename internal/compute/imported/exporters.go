package imported

import (
	"bytes"
	"strings"
)

// The marks of Kelvin's exporters. [Strip] removes those of Python, so that a run's file has the name that it had without them.
const (
	goProducer      = "kelvin-go"          // the producer of ONNX from Go
	exporterKey     = "kelvin.exporter"    // a key in the metadata of ONNX from Python
	exporterComment = "// kelvin.exporter" // the last line of StableHLO
)

// ByKelvin reports whether one of Kelvin's exporters has written a model's file. Only these keep which weights are frozen, and where the
// gradients stop. It is false for a damaged file.
func ByKelvin(content []byte) bool {
	if strings.HasPrefix(foreign(content), "a text of MLIR") {
		return bytes.Contains(content, []byte("\n"+exporterComment))
	}
	f, err := parseONNX(content)
	return err == nil && f.byKelvin
}
