"""A node that sends each note from a "tell" action to its peers.

Edit this class; meshnode.py documents the API. To run it:

    meshsim run node.toml
"""
from __future__ import annotations

from typing import Any

from meshnode import Message, Node, run


class Notes(Node):
    notes: list[str]

    def on_start(self) -> None:
        self.notes = self.saved or []  # None if no state survived
        self.report("notes", len(self.notes))

    def on_tell(self, message: Any) -> None:
        self.learn(message)
        for peer in self.peers:
            self.send(peer, "NOTE", {"text": message})

    def on_message(self, m: Message) -> None:
        if m.type == "NOTE":
            self.learn(m.payload["text"])

    def learn(self, note: str) -> None:
        if note not in self.notes:
            self.notes.append(note)
            self.save(self.notes)
            self.report("notes", len(self.notes))


if __name__ == "__main__":
    run(Notes)
