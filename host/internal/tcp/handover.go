package tcp

// SetSend replaces Config.Send, which is lost when a Conn is copied to another program image.
func (c *Conn) SetSend(send func(Segment)) { c.cfg.Send = send }
