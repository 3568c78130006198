// Package meshtest tests routing policies, protocols and nodes of one's own on drawn
// meshes.
//
// Check runs a property on scenarios that rapid draws. If one fails, rapid makes the draws
// small, Check makes the scenario itself small, says why it failed, and leaves it as a file
// that the program's own `run`, `replay` and `explain` take:
//
//	func TestArrives(t *testing.T) {
//		o := scenarios.Options{NewPolicy: mine.New}
//		meshtest.Check(t, o, func(t *rapid.T) *scenarios.Scenario {
//			s := meshtest.Scenarios(meshtest.Limits{Nodes: 12, Faults: 3}).Draw(t, "scenario")
//			s.Expects = []schema.Expect{{AtEnd: "traffic.delivery_ratio > 0.99"}}
//			return s
//		}, nil)
//	}
//
// Scenarios puts together what Topologies, Links and Faults draw; each also stands alone.
// SameTwice finds nodes that are not deterministic. Fuzz searches the seeds and faults of one
// scenario file.
package meshtest
