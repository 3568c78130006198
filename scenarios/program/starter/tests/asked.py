"""Sends a Python program the requests that the simulator would."""
from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
from typing import Any

MODULES = os.path.join(os.path.dirname(__file__), "..", "python")


class Asked:
    """One process of a program that is given as source text."""

    def __init__(self, text: str, aio: bool = False, **start: Any) -> None:
        self._file = tempfile.NamedTemporaryFile("w", suffix=".py")
        self._file.write(text)
        self._file.flush()
        module = [os.path.join(MODULES, "meshaio.py")] if aio else []
        self._process = subprocess.Popen(
            [sys.executable, *module, self._file.name],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            env={**os.environ, "PYTHONPATH": MODULES, "PYTHONHASHSEED": "0"},
            text=True,
        )
        self.now = 0
        question: dict[str, Any] = {
            "protocol": 1, "id": "b", "mode": "app", "seed": 7,
            "epoch": "2025-01-01T00:00:00Z", "incarnation": 1, "lose": "",
            "max_hops": 8, "state": None,
            "peers": [{"id": "a", "address": "10.0.0.1"}],
            "neighbours": [
                {"id": "a", "latency_ns": 5}, {"id": "c", "latency_ns": 5},
            ],
        }
        self.started = self.ask("start", **{**question, **start})

    def write(self, type: str, **more: Any) -> None:
        question = {"type": type, "now": self.now, "mono": self.now, **more}
        assert self._process.stdin
        self._process.stdin.write(json.dumps(question) + "\n")
        self._process.stdin.flush()

    def ask(self, type: str, after: float = 0, **more: Any) -> dict[str, Any]:
        """Send a request after a delay in seconds; return the response."""
        self.now += round(after * 1e9)
        self.write(type, **more)
        assert self._process.stdout
        answer: dict[str, Any] = json.loads(self._process.stdout.readline())
        return answer

    def deliver(self, type: str = "NOTE", **more: Any) -> dict[str, Any]:
        envelope = {
            "id": "1", "type": type, "origin": "a", "destination": "b",
            "payload": {}, "hops": ["b"], "created_at": "",
        }
        envelope.update((k, more.pop(k)) for k in list(more) if k in envelope)
        question = {"from": "a", "verified": True, "size": 2, **more}
        return self.ask("deliver", envelope=envelope, **question)

    def stop(self) -> tuple[int, str, str]:
        """End the run; return the exit status and any other output."""
        self.write("stop")
        out, err = self._process.communicate(timeout=60)
        self._file.close()
        return self._process.returncode, out, err
