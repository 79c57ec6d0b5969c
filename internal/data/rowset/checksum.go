package rowset

import (
	"fmt"
	"strings"
)

// This file writes and compares the text that identifies training data, in checkpoints and between replicas:
//
//	rowset.FormatChecksum(60, sampled, nil)     // 60 rows, checksum 0c3a…
//	rowset.FormatChecksum(50000, sampled, full) // 50000 rows, checksum 9f12…, full checksum 77be…
//
// The first checksum covers all rows of small data, but only evenly spaced rows of large data. These have the second one too, which covers
// every row. Earlier versions stored only the first, so it is kept: their runs can still be checked, as well as it allows.

const fullMark = ", full checksum "

// FormatChecksum returns the text for a number of rows and their SHA-256 hashes. full is nil if sampled covers every row.
func FormatChecksum(rows int, sampled, full []byte) string {
	text := fmt.Sprintf("%d rows, checksum %x", rows, sampled[:8])
	if full != nil {
		text += fmt.Sprintf("%s%x", fullMark, full[:8])
	}
	return text
}

// ChecksumExtends reports whether text is earlier with a full checksum added.
func ChecksumExtends(text, earlier string) bool { return strings.HasPrefix(text, earlier+fullMark) }

// ChecksumsAgree reports whether two texts are equal in all checksums that both have.
func ChecksumsAgree(a, b string) bool {
	return a == b || ChecksumExtends(a, b) || ChecksumExtends(b, a)
}
