package usertext

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// latin has the spelling in ASCII of letters that do not consist of another letter and an accent.
var latin = strings.NewReplacer("ß", "ss", "ẞ", "SS", "æ", "ae", "Æ", "AE", "œ", "oe", "Œ", "OE", "ø", "o", "Ø", "O", "ł", "l", "Ł", "L", "đ", "d", "Đ", "D", "ð", "d", "Ð", "D", "þ", "th", "Þ", "Th", "ı", "i")

// Name turns any text into a name of at most `maxLength` ASCII letters, digits, dots, dashes and underscores: "two moons (copy)" gives
// two-moons-copy, "größe" gives grosse. The name of a text in another script has a number computed from the text. The same text always
// gives the same name.
func Name(text string, maxLength int) string {
	var b strings.Builder
	lost := false
	for _, r := range norm.NFKD.String(latin.Replace(text)) {
		switch {
		case r < unicode.MaxASCII && (unicode.IsLetter(r) || unicode.IsDigit(r) || r == '.' || r == '_'):
			b.WriteRune(r)
		case unicode.Is(unicode.Mn, r): // the mark of the letter before it
		default:
			lost = lost || unicode.IsLetter(r) || unicode.IsDigit(r)
			if s := b.String(); s != "" && !strings.HasSuffix(s, "-") {
				b.WriteByte('-')
			}
		}
	}
	name := strings.Trim(b.String(), "-.")
	if lost || name == "" || len(name) > maxLength {
		number := fmt.Sprintf("%x", sha256.Sum256([]byte(text)))[:8]
		name = strings.Trim(name[:min(len(name), maxLength-len(number)-1)]+"-"+number, "-.")
	}
	return name
}
