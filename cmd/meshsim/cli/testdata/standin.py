"""Stands in for the hosts of the guide and the starter in tests of recipes.

It exchanges a heartbeat with its peers every second, and reports values with
the same names as those hosts.
"""
from __future__ import annotations

from meshnode import Message, Node, run


class StandIn(Node):
    def on_start(self) -> None:
        self.alive = self.answers = self.idle = 0
        self.timer("beat", 1)

    def on_timer(self, tag: str) -> None:
        self.answers = self.answers + 1 if self.alive else 0
        self.idle = 0 if self.alive else self.idle + 1
        self.report("alive", self.alive)
        self.report("answers", self.answers)
        self.report("idle", self.idle)
        self.report("silence", self.idle)
        self.alive = 0
        for peer in self.peers:
            self.send(peer, "BEAT", {})
        self.timer("beat", 1)

    def on_message(self, m: Message) -> None:
        if m.type == "BEAT":
            self.alive += 1


run(StandIn)
