// Package nodelegend lists the labels of the nodes that a text mentions by their ids.
package nodelegend

import (
	"fmt"
	"regexp"
	"strings"
)

// maxNodes bounds a legend, since detailed output mentions every node.
const maxNodes = 50

// piece is a word, or any other character but a space. An id such as 10.0.0.1 consists of several.
var piece = regexp.MustCompile(`[\pL\pN_]+|\S`)

// Of returns a legend such as "n7 (Kansas City), n3 (Seattle)", in the order of the text, or "".
// It only reads the text, so a word that happens to equal an id costs one needless entry.
// ids and labels are indexed by node. The caller must escape the result.
func Of(text string, ids, labels []string) string {
	unlisted, longest := map[string]string{}, 0
	for i, label := range labels {
		id := ids[i]
		repeatsID := label == id || "n"+label == id // the node 7 of a file becomes n7
		if label != "" && !repeatsID {
			unlisted[id] = label
			longest = max(longest, len(id))
		}
	}
	if len(unlisted) == 0 {
		return ""
	}
	var entries []string
	pieces := piece.FindAllStringIndex(text, -1)
	for i, first := range pieces {
		for _, last := range pieces[i:] {
			id := text[first[0]:last[1]]
			if len(id) > longest {
				break
			}
			if label, ok := unlisted[id]; ok {
				entries = append(entries, id+" ("+label+")")
				delete(unlisted, id)
			}
		}
	}
	if len(entries) > maxNodes {
		entries = append(entries[:maxNodes], fmt.Sprintf("and %d more", len(entries)-maxNodes))
	}
	return strings.Join(entries, ", ")
}
