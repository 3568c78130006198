// Package features has only tests. Each file checks one feature, such as sessions or adversaries,
// by running scenarios that were written for it.
package features
