// Package console prints the lines, rows and tables of the command line, and formats their values.
package console
