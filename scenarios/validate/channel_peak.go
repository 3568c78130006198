package validate

// ChannelPeak returns the highest load that is offered to the channel at any node. Only tests call it,
// but in a test file it would make Go compile this package and its importers again.
func (v *Survey) ChannelPeak() float64 {
	c := newChannel(v.Builder, v.demands)
	most, _, _ := c.peak(c.loads())
	return most
}
