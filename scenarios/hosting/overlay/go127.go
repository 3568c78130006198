package overlay

// go127Edits are the edits that fit only Go 1.27.
var go127Edits = []edit{
	{"runtime/rand.go", 1, "mp.cheaprand = uint32(rand())", "mp.cheaprand = uint32(bootstrapRand())"},
	{"runtime/rand.go", 1, "mp.cheaprand64 = rand()", "mp.cheaprand64 = bootstrapRand()"},

	// Libraries get a virtual monoTime; see linknameEdits. The entropy source of FIPS mode needs the jitter of the real one.
	{"runtime/time.go", 1, " crypto/internal/fips140deps/time.monoTime", " runtime.realMonoTime"},
	{"crypto/internal/fips140deps/time/*.go", 1, "//go:linkname monoTime", "$0 runtime.realMonoTime"},
	{"runtime/time.go", 1, "",
		"//go:linkname simMonoTime crypto/internal/fips140deps/time.monoTime\nfunc simMonoTime() int64 { return simNanotime() }"},

	// Hashes are fixed, and pointers are hashed by the ids of their objects; see runtimeEdits.
	{"internal/runtime/maps/runtime_alg.go", 1, "func AlgInit() {",
		"$0\nfor i := range hashkey { hashkey[i] = uintptr(simMix(uint64(i + 1))) }\nif true { return }"},
	{"internal/runtime/maps/runtime_alg.go", 1, "", "//go:linkname simMix runtime.simMix\nfunc simMix(uint64) uint64"},
	{"internal/runtime/maps/*.go", 24, ", m.seed)", ", 0)"},
	{"internal/runtime/maps/runtime_faststr.go", 6, ", m.seed, ", ", 0, "},
	{"internal/runtime/maps/*.go", 12, "typ.Hasher(", "simHash(typ, "},

	// The fast paths hash a key as a number, although it may be a pointer.
	{"internal/runtime/maps/runtime_fast64.go", 2, "hash = memHash64Fallback(key, 0)",
		"k := key\nhash = simHash(typ, abi.NoEscape(unsafe.Pointer(&k)), 0)"},
	{"internal/runtime/maps/runtime_fast64.go", 1, "hash = memHash64Fallback(uint64((uintptr)(key)), 0)",
		"k := key\nhash = simHash(typ, abi.NoEscape(unsafe.Pointer(&k)), 0)"},
	{"internal/runtime/maps/runtime_fast32.go", 2, "hash = memHash32Fallback(key, 0)",
		"k := key\nhash = simHash(typ, abi.NoEscape(unsafe.Pointer(&k)), 0)"},
	{"internal/runtime/maps/runtime_fast32.go", 1, "hash = memHash32Fallback(uint32((uintptr)(key)), 0)",
		"k := key\nhash = simHash(typ, abi.NoEscape(unsafe.Pointer(&k)), 0)"},
}
