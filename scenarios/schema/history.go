package schema

// History is the table [history].
type History struct {
	Model string `toml:"model" required:"true" enum:"kv register" doc:"the specification: register has get(), put(value) and cas(old, new), and starts as null; kv has one register per key, and takes the key as the first argument"`
}
