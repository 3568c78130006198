// Package contactmodel has reference models of networks whose links come and go: where moving nodes
// are, when they are in range of each other, and when a message can arrive at the earliest.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// The models are naive on purpose. They read the tracks and contacts of a mesh, and use
// none of the code in netmodel/mobility and netmodel/earliest.
package contactmodel
