// Package sources passes embedded files from the module's root package to the overlay, without adding to the public API.
package sources

import "embed"

// Guest has the packages that the overlay copies into a command. Importing the root package sets it.
var Guest embed.FS
