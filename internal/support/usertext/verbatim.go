package usertext

import (
	"fmt"
	"slices"

	"golang.org/x/text/encoding"
)

// Verbatim decodes a file of a known form to UTF-8 without changing its line ends. encode does the reverse for a changed text, and fails
// for a character that the encoding lacks.
func Verbatim(data []byte, form Form) (text []byte, encode func([]byte) ([]byte, error), err error) {
	var of encoding.Encoding
	var mark []byte
	for _, m := range marks {
		if m.encoding == form.Encoding {
			if of = encoding.Nop; m.decoder != nil {
				of = m.decoder
			}
			if form.Mark {
				mark = m.bytes
			}
		}
	}
	if of == nil {
		if of, _, err = lookup(form.Encoding); err != nil {
			return nil, nil, err
		}
	}
	text, err = of.NewDecoder().Bytes(data[min(len(mark), len(data)):])
	return text, func(text []byte) ([]byte, error) {
		out, err := of.NewEncoder().Bytes(text)
		if err != nil {
			return nil, fmt.Errorf("a character that %s does not have: save the file as UTF-8", form.Encoding)
		}
		return slices.Concat(mark, out), nil
	}, err
}
