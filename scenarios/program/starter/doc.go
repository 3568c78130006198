// Package starter embeds the templates and examples for programs that run as nodes.
// `meshsim external new` writes them.
package starter
