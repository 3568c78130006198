"""Routes to n0 with sequence numbers. params.mistake plants a bug."""
from meshnode import Node, run


class Vector(Node):
    def on_start(self):
        self.mistake = self.params.get("mistake")
        self.via, self.seqno = None, 0
        self.timer("tick", 0.1)

    def on_timer(self, tag):
        if self.id == "n0":
            self.seqno += 1
        if self.id == "n0" or self.via:
            for peer in self.neighbours:
                self.send(peer, "VECTOR", {"seqno": self.seqno})
        self.timer("tick", 1)

    def on_message(self, m):
        if m.type != "VECTOR" or self.id == "n0":
            return
        takes_any = self.mistake == "stale" and not self.via
        if m.payload["seqno"] > self.seqno or takes_any:
            self.seqno = m.payload["seqno"]
            self.choose(m.origin)

    def on_neighbour(self, peer, up):
        if peer == self.via and not up:
            self.choose(None)

    def choose(self, via):
        self.via = via
        if self.mistake != "silent":
            self.event(
                "route_changed", destination="n0", next=via, seqno=self.seqno)

    def on_forward(self, m):
        if self.via:
            self.forward(m, self.via)
        else:
            self.drop("no_route")


run(Vector)
