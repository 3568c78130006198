// Package starter has the files that an author of a node begins with, and examples.
// `meshsim external new` writes them.
package starter
