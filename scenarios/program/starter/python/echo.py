"""Echoes the payload of every message, and counts the messages."""
from meshnode import Message, Node, run


class Echo(Node):
    pings = 0

    def on_message(self, m: Message) -> None:
        self.pings += 1
        self.report("pings", self.pings)
        self.send(m.origin, "ECHO", {"n": self.pings, "was": m.payload})


run(Echo)
