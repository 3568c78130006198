// Package contactmodel has reference models of networks whose links come and go: where moving nodes
// are, when they are in range of each other, and when a message can arrive at the earliest.
//
// The models are naive on purpose. They read the tracks and contacts of a mesh, and their verdicts use
// none of the code in netmodel/mobility and netmodel/earliest. Only cause.go calls it, to locate a fault.
package contactmodel
