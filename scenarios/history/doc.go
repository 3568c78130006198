// Package history checks that the client operations of a run are linearizable. Nodes record
// them with mesh.Outbox.Call, Return and Fail. A scenario selects a built-in model in its
// [history] table, and Go code passes a custom one to Linearizable. In the built-in models, put returns
// null, and cas returns true or false.
//
// Start reading at check.go, which collects the operations. search.go runs porcupine within a
// budget, and minimise.go reduces a violation to the operations that prove it.
//
// porcupine starts a goroutine, so the check runs after the simulation. It searches one partition
// at a time and without a timeout, which makes the result deterministic.
package history
