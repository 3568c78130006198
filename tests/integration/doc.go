// Package integration has only tests. They check radios, stores, histories, the builder and the
// schema by loading and running scenarios.
//
// They are not beside the code that they test, because Go would then compile every package between
// that code and package scenarios once more for each of them.
package integration
