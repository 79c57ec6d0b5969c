package compiled

import (
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
)

// This file follows the values of a program from its arguments, to find the products of hidden layers. It looks at no sizes of states and
// at no kinds of networks, so a product that it does not understand stays exact.

// Weights is the name of the argument that has all parameters of a network in one vector. Each parameter is a slice of it.
const Weights = "theta"

// An exposure says how a value contains the other arguments: states, contexts, noise, and the numbers of a reference.
type exposure int

const (
	unexposed exposure = iota // not at all, or only through a layer
	asFactor                  // as a mask, or as one number for each row, by which activations may be multiplied
	exposed
)

// A value is what is known about an argument or the result of an operation.
type value struct {
	learned  bool // it depends on the weights
	varies   bool // it depends on other arguments
	exposure exposure
	isVector bool // it is the vector of all weights, before or after a step of the optimizer
	// origins has the parameters that a function of the weights alone is made of. Other values are their own origin, in any layout.
	origins []string
}

func (v value) isWeights() bool { return v.learned && !v.varies }

// isInternal reports whether v is weights, or activations or their gradients behind a first layer.
func (v value) isInternal() bool { return v.learned && v.exposure == unexposed }

// findHiddenProducts returns the results, such as "%7", of the products that have only weights and activations as factors. A factor that is
// multiplied with states somewhere belongs to a first layer, and so do all its products, such as that for the gradient of the states.
func findHiddenProducts(program string) map[string]bool {
	values, vectorType := readArguments(program)
	products := map[string][]value{}
	ofFirstLayer := map[string]bool{}
	for _, s := range readStatements(program) {
		operands := make([]value, len(s.operands))
		for i, name := range s.operands {
			operands[i] = values[name]
		}
		for _, name := range s.results {
			values[name] = s.derive(name, operands, vectorType)
		}
		if !s.isProduct() {
			continue
		}
		products[s.results[0]] = operands
		for i, factor := range operands {
			if factor.exposure != unexposed {
				for _, origin := range operands[1-i].origins {
					ofFirstLayer[origin] = true
				}
			}
		}
	}
	isHidden := func(factor value) bool {
		return factor.isInternal() && !slices.ContainsFunc(factor.origins, func(origin string) bool { return ofFirstLayer[origin] })
	}
	hidden := map[string]bool{}
	for name, factors := range products {
		hidden[name] = isHidden(factors[0]) && isHidden(factors[1]) && (factors[0].varies || factors[1].varies)
	}
	return hidden
}

// derive returns what is known about a result of the statement.
func (s statement) derive(name string, operands []value, vectorType string) (out value) {
	if slices.ContainsFunc(operands, func(v value) bool { return v.isVector }) {
		if s.resultType() == vectorType {
			return value{learned: true, isVector: true}
		}
		if s.kind == "slice" { // Its bounds identify the parameter in every pass through the network.
			return value{learned: true, origins: []string{s.rest}}
		}
	}
	for _, v := range operands {
		out.learned = out.learned || v.learned
		out.varies = out.varies || v.varies
	}
	out.exposure = s.deriveExposure(operands)
	if !out.isWeights() && s.kind != "reshape" && s.kind != "transpose" {
		out.origins = []string{name}
		return out
	}
	for _, v := range operands {
		out.origins = append(out.origins, v.origins...)
	}
	slices.Sort(out.origins)
	out.origins = slices.Compact(out.origins)
	return out
}

// deriveExposure passes on the exposure of the operands, except through a layer. So it survives sums, concatenations, standardisation and
// products with fixed matrices.
func (s statement) deriveExposure(operands []value) (out exposure) {
	for i, v := range operands {
		if isIndex := i == 1 && (s.kind == "gather" || s.kind == "scatter"); isIndex {
			v.exposure = min(v.exposure, asFactor)
		}
		out = max(out, v.exposure)
	}
	switch s.kind {
	case "dot_general", "convolution":
		if slices.ContainsFunc(operands, value.isWeights) {
			return unexposed
		}
	case "compare":
		return min(out, asFactor)
	case "broadcast_in_dim":
		if s.repeatsOneNumberInEachRow() {
			return min(out, asFactor)
		}
	case "multiply", "divide", "select", "gather", "scatter":
		if out == asFactor && slices.ContainsFunc(operands, value.isInternal) {
			return unexposed
		}
	}
	return out
}

// readArguments returns the arguments of a program, and the type of [Weights].
func readArguments(program string) (values map[string]value, vectorType string) {
	values = map[string]value{}
	_, signature, _ := strings.Cut(program, "func.func @main(")
	signature, _, _ = strings.Cut(signature, ") -> ")
	for _, found := range argument.FindAllStringSubmatch(signature, -1) {
		name := found[1]
		values[name] = value{varies: true, exposure: exposed, origins: []string{name}}
		if fixed.IsArrayName(strings.TrimPrefix(name, "%")) { // It counts as the constant that a smaller array is.
			values[name] = value{origins: []string{name}}
		}
		if unmarkAlias(name) == "%"+Weights {
			values[name] = value{learned: true, isVector: true}
			vectorType = found[2]
		}
	}
	return values, vectorType
}
