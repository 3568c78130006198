// Package payload writes, seals and reads the JSON payloads of the built-in protocols.
package payload
