// Package tojson converts relaxed JSON and YAML to standard JSON. Every value stays on its line, so
// that messages about the JSON have the line numbers of the user's file.
package tojson

import "bytes"

// Relaxed converts the JSON of configuration files and of Python. Comments and trailing commas
// become blanks, and NaN and Infinity become empty strings. It returns nil if data has none of these.
func Relaxed(data []byte) []byte {
	plain := bytes.Clone(data)
	blank := func(from, to int) {
		for i := from; i < to; i++ {
			if plain[i] != '\n' {
				plain[i] = ' '
			}
		}
	}
	comma, changed := -1, false // the last comma, if only blanks have followed
	for i := 0; i < len(data); i++ {
		rest := data[i:]
		end := 0
		switch c := data[i]; {
		case c == '"':
			for i++; i < len(data) && data[i] != '"'; i++ {
				if data[i] == '\\' {
					i++
				}
			}
			comma = -1
			continue
		case bytes.HasPrefix(rest, []byte("//")):
			end = bytes.IndexByte(rest, '\n')
		case bytes.HasPrefix(rest, []byte("/*")):
			end = bytes.Index(rest, []byte("*/")) + len("*/")
		case (c == '}' || c == ']') && comma >= 0:
			blank(comma, comma+1)
			comma, changed = -1, true
			continue
		case c == ',' && comma >= 0: // two are a mistake
			comma = -1
			continue
		case c == ',':
			comma = i
			continue
		case c == ' ' || c == '\t' || c == '\r' || c == '\n':
			continue
		default:
			comma = -1
			for _, word := range []string{"NaN", "Infinity", "-Infinity"} {
				if bytes.HasPrefix(rest, []byte(word)) {
					blank(i, i+len(word))
					plain[i], plain[i+1] = '"', '"'
					i += len(word) - 1
					changed = true
					break
				}
			}
			continue
		}
		if end < len("//") { // up to the end of the text
			end = len(rest)
		}
		blank(i, i+end)
		i += end - 1
		changed = true
	}
	if !changed {
		return nil
	}
	return plain
}
