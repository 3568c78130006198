package overlay

// go126Edits are the edits that fit only Go 1.26.
var go126Edits = []edit{
	{"runtime/rand.go", 1, "mp.cheaprand = rand()", "mp.cheaprand = bootstrapRand()"},

	// Hashes are fixed, and pointers are hashed by the ids of their objects; see runtimeEdits.
	{"runtime/alg.go", 1, "func alginit() {",
		"$0\nfor i := range hashkey { hashkey[i] = uintptr(simMix(uint64(i + 1))) }\nif true { return }"},
	{"internal/runtime/maps/*.go", 25, ", m.seed)", ", 0)"},
	{"internal/runtime/maps/*.go", 25, "typ.Hasher(", "simHash(typ, "},
}
