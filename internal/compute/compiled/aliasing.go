package compiled

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// This file lets XLA write a result over a donated argument (https://openxla.org/xla/aliasing). GoMLX has no way to declare that,
// so the argument's name carries it into the program's text.

const aliasMarker = "_aliases_output_"

var markedArgument = lazyregexp.New(aliasMarker + `(\d+): tensor<[^>]*>`)

// MarkAlias returns the name for an argument that every call donates, and whose shape the output with this index has.
func MarkAlias(name string, output int) string {
	return name + aliasMarker + strconv.Itoa(output)
}

// unmarkAlias returns the name that [MarkPrecision] was given, and any other name as it is.
func unmarkAlias(name string) string {
	name, _, _ = strings.Cut(name, aliasMarker)
	return name
}

// DeclareAliases adds the attribute that XLA reads to the arguments of a StableHLO text that have such a name.
func DeclareAliases(program []byte) []byte {
	if !bytes.Contains(program, []byte(aliasMarker)) {
		return program
	}
	return []byte(markedArgument.ReplaceAllString(string(program), "$0 {tf.aliasing_output = $1 : i32}"))
}
