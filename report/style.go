package report

// Style returns the style sheet of the page, for other pages that belong to it.
func Style() string { return asset("style.css") }
