// Package starter embeds the templates and examples for programs that run as nodes.
// `meshsim external new` writes them.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package starter
