package compiled

import (
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// This file reads the StableHLO text that go-xla writes.

// argument matches the name and the type of a function's argument.
var argument = lazyregexp.New(`(%\w+): (tensor<[^>]*>)`)

// A statement is an operation as go-xla writes it: %2 = "stablehlo.add"(%0, %1) {attributes} : (types) -> type.
type statement struct {
	results, operands []string
	kind              string
	rest              string // the attributes and the types; incomplete if the operation has a body
}

func (s statement) isProduct() bool { return s.kind == "dot_general" || s.kind == "convolution" }

func (s statement) resultType() string {
	return s.rest[strings.LastIndexByte(s.rest, ' ')+1:]
}

// repeatsOneNumberInEachRow reports whether a broadcast enlarges a scalar, or an array with one number for each row of the result.
func (s statement) repeatsOneNumberInEachRow() bool {
	dimsOf := func(types string) []int { return numbers(types[strings.LastIndexByte(types, '<')+1:], "x") }
	operand, result, _ := strings.Cut(s.rest, ") -> ")
	from := size(dimsOf(operand))
	to := dimsOf(result)
	return from < size(to) && (from == 1 || from == to[0])
}

// readStatements returns the operations that have results, in their order. Each begins a line.
func readStatements(program string) (statements []statement) {
	continues := false // the line belongs to the last statement
	for line := range strings.Lines(program) {
		line = strings.TrimSpace(line)
		results, call, isStatement := strings.Cut(line, ` = "`)
		if isStatement && strings.HasPrefix(results, "%") {
			kind, call, _ := strings.Cut(call, `"(`)
			operands, rest, _ := strings.Cut(call, ")")
			s := statement{results: strings.Split(results, ", "), kind: strings.TrimPrefix(kind, "stablehlo."), rest: rest}
			if operands != "" {
				s.operands = strings.Split(operands, ", ")
			}
			statements = append(statements, s)
		} else if continues {
			statements[len(statements)-1].rest += " " + line
		} else {
			continue
		}
		continues = !strings.Contains(line, ") -> ")
	}
	return statements
}
