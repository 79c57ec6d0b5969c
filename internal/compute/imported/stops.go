package imported

import (
	"bytes"
	"slices"
)

// StopsGradients reports whether a file of either format has a detach() or a stop_gradient.
func StopsGradients(content []byte) bool {
	f, err := parseONNX(content)
	if err != nil || len(f.graph.nodes) == 0 {
		return bytes.Contains(content, []byte("@stop_gradient_impl"))
	}
	return slices.ContainsFunc(f.graph.nodes, func(n *onnxNode) bool { return slices.ContainsFunc(n.out, torchDetach.MatchString) })
}
