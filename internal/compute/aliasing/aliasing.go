// Package aliasing lets XLA write a result over a donated argument (https://openxla.org/xla/aliasing). GoMLX has no way to declare that,
// so the argument's name carries it into the program's text.
package aliasing

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

const marker = "_aliases_output_"

var marked = lazyregexp.New(marker + `(\d+): tensor<[^>]*>`)

// Name returns the name for an argument that every call donates, and whose shape the output with this index has.
func Name(name string, output int) string { return name + marker + strconv.Itoa(output) }

// Unmarked returns the name that [Name] was given, and any other name as it is.
func Unmarked(name string) string {
	name, _, _ = strings.Cut(name, marker)
	return name
}

// Declare adds the attribute that XLA reads to the arguments of a StableHLO text that have such a name.
func Declare(program []byte) []byte {
	if !bytes.Contains(program, []byte(marker)) {
		return program
	}
	return []byte(marked.ReplaceAllString(string(program), "$0 {tf.aliasing_output = $1 : i32}"))
}
