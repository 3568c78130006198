"""A probe that uses meshnode, in either mode."""
from meshnode import SECOND, Node, run
from observer import PERIOD, Observer


class Probe(Node):
    def on_start(self):
        self.observer = Observer(self.now / SECOND, self.report)
        self.timer("tick", PERIOD)

    def on_timer(self, tag):
        text = self.observer.tick(self.now / SECOND)
        for peer in sorted({"n0", "n1", "n2"} - {self.id}):
            self.send(peer, "PROBE", {"text": text})
        self.timer("tick", PERIOD)

    def on_message(self, m):
        self.observer.receive(self.now / SECOND, m.origin, m.payload["text"])

    on_duplicate = on_message


run(Probe)
