// Package msgtype declares the message types of all built-in protocols.
//
// A protocol returns Of(its name) from its Types method. Validation, the metrics, the
// reference and the JSON Schema read the same table. It is separate from package mesh so that
// a protocol in any package can have rows, without registering them at start-up.
//
// The table is the same in every run. A type in it is reserved: a node that does not run its
// protocol drops it as unknown_type. All other types belong to applications.
package msgtype
