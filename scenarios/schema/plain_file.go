package schema

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// packedPrefix is zstd's magic number in base64. A packed file has several lines only if someone wrapped it.
const packedPrefix = "KLUv/"

// IsPlainFile reports whether an embedded file is plain text, rather than packed.
func IsPlainFile(embedded string) bool {
	return strings.Contains(embedded, "\n") && !strings.HasPrefix(strings.TrimSpace(embedded), packedPrefix)
}

// IsEditableFile reports whether an embedded file is plain text that a multi-line literal string of TOML can hold.
func IsEditableFile(embedded string) bool {
	isControl := func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }
	fitsLiteral := utf8.ValidString(embedded) && !strings.ContainsFunc(embedded, isControl) && !strings.Contains(embedded, "'''")
	return IsPlainFile(embedded) && fitsLiteral
}

// NormaliseLineEnds replaces CRLF with LF. Editors and git convert a scenario's line ends, which must not change its files.
func NormaliseLineEnds(text string) string { return strings.ReplaceAll(text, "\r\n", "\n") }
