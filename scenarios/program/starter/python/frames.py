"""A node that shares notes over WebSockets, with built-in nodes too.

This is an ordinary asyncio program that could run on a real network. Only the
last line of learn() uses meshsim. Usage: frames.py ID PEER…
"""
from __future__ import annotations

import asyncio
import json
import sys
import uuid
from typing import Any

import websockets
from meshaio import mesh

PORT = 8765


class Notes:
    def __init__(self, id: str) -> None:
        self.id = id
        self.notes: dict[str, Any] = {}
        self.connections: list[Any] = []

    async def run(self, peers: list[str]) -> None:
        async with websockets.serve(self.talk, "0.0.0.0", PORT):
            await asyncio.gather(self.write(), *map(self.stay_in_touch, peers))

    async def write(self) -> None:
        """Publish five notes, then keep polling the peers for theirs."""
        for n in range(5):
            await asyncio.sleep(3)
            note = {"id": str(uuid.uuid4()), "text": str(n), "author": self.id}
            self.learn([note])
            self.tell_all("PUSH_REFLECTION", note)
        while True:
            await asyncio.sleep(3)
            self.tell_all("SYNC_GRAPH_REQUEST", {"since": None, "limit": 100})

    async def stay_in_touch(self, peer: str) -> None:
        async for connection in websockets.connect(f"ws://{peer}:{PORT}"):
            await self.talk(connection)

    async def talk(self, connection: Any) -> None:
        self.connections.append(connection)
        try:
            async for text in connection:
                frame = json.loads(text)
                if frame["message_type"] == "PUSH_REFLECTION":
                    self.learn([frame["payload"]])
                elif frame["message_type"] == "SYNC_GRAPH_CHUNK":
                    self.learn(frame["payload"]["chunk"])
                elif frame["message_type"] == "SYNC_GRAPH_REQUEST":
                    notes = {"chunk": list(self.notes.values())}
                    reply = self.frame("SYNC_GRAPH_CHUNK", notes)
                    await connection.send(reply)
        except websockets.ConnectionClosed as e:
            print("lost a connection:", e)
        finally:
            self.connections.remove(connection)

    def tell_all(self, type: str, payload: dict[str, Any]) -> None:
        websockets.broadcast(self.connections, self.frame(type, payload))

    def frame(self, type: str, payload: dict[str, Any]) -> str:
        return json.dumps(
            {"message_type": type, "origin": self.id, "payload": payload}
        )

    def learn(self, notes: list[dict[str, Any]]) -> None:
        self.notes.update((note["id"], note) for note in notes)
        mesh.report("notes", len(self.notes))


asyncio.run(Notes(sys.argv[1]).run(sys.argv[2:]))
