// Package property has only tests. They run generated scenarios, and compare the results with
// independent calculations, conservation laws and queueing theory.
package property
