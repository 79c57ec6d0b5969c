// Package aliasing lets XLA write a result over a donated argument (https://openxla.org/xla/aliasing). GoMLX has no way to declare that,
// so the argument's name carries it into the program's text.
package compiled

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

const aliasingMarker = "_aliases_output_"

var aliasingMarked = lazyregexp.New(aliasingMarker + `(\d+): tensor<[^>]*>`)

// Name returns the name for an argument that every call donates, and whose shape the output with this index has.
func AliasingName(name string, output int) string {
	return name + aliasingMarker + strconv.Itoa(output)
}

// Unmarked returns the name that [Name] was given, and any other name as it is.
func Unmarked(name string) string {
	name, _, _ = strings.Cut(name, aliasingMarker)
	return name
}

// Declare adds the attribute that XLA reads to the arguments of a StableHLO text that have such a name.
func AliasingDeclare(program []byte) []byte {
	if !bytes.Contains(program, []byte(aliasingMarker)) {
		return program
	}
	return []byte(aliasingMarked.ReplaceAllString(string(program), "$0 {tf.aliasing_output = $1 : i32}"))
}
