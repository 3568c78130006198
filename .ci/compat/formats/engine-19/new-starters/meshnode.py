"""Write a meshsim node in Python 3.9 or later, without dependencies.

    from meshnode import Message, Node, run

    class Echo(Node):
        def on_message(self, m: Message) -> None:
            self.send(m.origin, "ECHO", {"was": m.payload})

    run(Echo)

and in the scenario:

    [[node]]
    id = "n3"
    exec = ["python3", "echo.py"]
    mode = "app"

Virtual time does not advance while a method runs, so set a timer instead of
sleeping. print() writes to stderr. To keep runs deterministic, use self.random
for randomness and self.now for time, and sort sets before iterating over them.
"""
from __future__ import annotations

import json
import os
import random
import sys
import traceback
from datetime import datetime
from typing import Any, Iterable, NamedTuple, Optional, Type, Union

SECOND = 1_000_000_000  # the simulator counts in nanoseconds


class Wire:
    """The connection to the simulator: requests on stdin, responses on stdout.

    Creating it redirects all other output to stderr.
    """

    def __init__(self) -> None:
        self._in = os.fdopen(os.dup(0), "rb")
        self._out = os.fdopen(os.dup(1), "wb")
        os.dup2(2, 1)  # covers output from C code too
        nothing = os.open(os.devnull, os.O_RDONLY)
        os.dup2(nothing, 0)
        os.close(nothing)
        sys.stdout = sys.stderr
        self._request: Optional[int] = None

    def ask(self) -> dict[str, Any]:
        """Return the next request. Its type is "stop" when the run ends."""
        line = self._in.readline()
        question: dict[str, Any] = json.loads(line or '{"type": "stop"}')
        self._request = question.get("request")
        return question

    def answer(self, answer: dict[str, Any]) -> None:
        """Respond to the last request, echoing its number."""
        echo = {} if self._request is None else {"request": self._request}
        try:
            text = json.dumps(
                {**echo, **answer}, separators=(",", ":"), allow_nan=False
            )
        except (TypeError, ValueError) as e:
            error = f"this is no JSON: {e}: {answer!r:.300}"
            text = json.dumps({**echo, "error": error})
        self._out.write(text.encode() + b"\n")
        self._out.flush()


class Message:
    """A received message, or one that the scenario's traffic submits here."""

    def __init__(self, question: dict[str, Any]) -> None:
        e = question["envelope"]
        self.id: str = e["id"]
        self.type: str = e["type"]
        self.origin: str = e["origin"]
        self.destination: str = e["destination"]  # "*" for a broadcast
        self.payload: dict[str, Any] = e["payload"]
        self.hops: list[str] = e["hops"]  # visited nodes, without the origin
        self.created_at: str = e["created_at"]
        self.size: int = question["size"]
        self.sender: Optional[str] = question.get("from")  # the last hop
        self.verified: bool = question.get("verified", True)
        # True for a link's duplicate of a datagram, which reaches the socket.
        self.repeat: bool = question.get("repeat", False)
        # In thousandths of a dBm and of a dB; None unless it came by radio.
        self.rssi_mdb: Optional[int] = question.get("rssi_mdb")
        self.snr_mdb: Optional[int] = question.get("snr_mdb")


class Air(NamedTuple):
    """The timing of a frame that is sent to "*" on the radio."""

    offset: int = 0  # slots before each carrier sense
    window: int = 0  # plus a random 0 to window - 1 slots
    repeats: int = 0  # further transmissions
    repeat_after: float = 0  # seconds after the end of each
    delay: float = 0  # seconds until the frame joins the queue


class Node:
    """Subclass this and override the on_ methods that you need.

    Each call takes no virtual time.
    """

    id: str  # this node's id
    app: bool  # True in mode "app", where the built-in node does the routing
    peers: dict[str, str]  # addresses of known nodes, by id
    neighbours: dict[str, int]  # current contacts: mean latency in ns, by id
    max_hops: int  # hop limit
    now: int  # ns since the epoch of the scenario, by this node's clock
    mono: int  # ns since the node last started
    epoch: datetime
    incarnation: int  # 1, plus one for each restart
    saved: Any  # last value passed to save(), or None if none survived
    stored: dict[str, Any]  # values passed to store(), by key; read-only
    params: dict[str, Any]  # this node's params in the scenario
    random: random.Random  # seeded differently after each restart

    types: Optional[Iterable[str]] = None  # types to receive; None for all

    def on_start(self) -> None:
        """Called when the node starts or restarts."""

    def on_message(self, m: Message) -> None:
        """Called when a message for this node arrives."""

    def on_forward(self, m: Message) -> None:
        """Called in mode "node" to route a transit or locally submitted m.

        The default forwards m if its destination is a neighbour.
        """
        if m.destination in self.neighbours:
            self.forward(m, m.destination)

    def on_duplicate(self, m: Message) -> None:
        """Called in mode "node" for each further verified copy of a message.

        The copy is dropped. A relay rule can call cancel(m.id) here.
        """

    def on_timer(self, tag: str) -> None:
        """Called when a timer fires."""

    def on_tell(self, message: Any) -> None:
        """Called for each [[action]] with kind = "tell" at this node."""

    def on_neighbour(self, peer: str, up: bool) -> None:
        """Called when the link to a neighbour comes up or goes down."""

    def on_stop(self) -> None:
        """Called when the run ends. The process is killed a second later."""

    def send(
        self,
        to: str,
        type: str,
        payload: dict[str, Any],
        via: Union[str, Iterable[str], None] = None,
        size: Optional[int] = None,
        traffic: Optional[str] = None,
        air: Optional[Air] = None,
        id: Optional[str] = None,
    ) -> None:
        """Send a message to a node, or broadcast it to "*".

        In mode "node", via names the next hops, as in forward(); it defaults
        to the destination. id is a UUID by which cancel() can find the
        message. size is in bytes, and defaults to the payload's length.
        If traffic names a class, the message counts in the traffic metrics.
        Otherwise it counts as control traffic.
        """
        envelope: dict[str, Any] = {
            "type": type, "destination": to, "payload": payload,
        }
        if size is not None:
            envelope["size"] = size
        if traffic is not None:
            envelope["class"] = traffic
        if id is not None:
            envelope["id"] = id
        sending: dict[str, Any] = {"envelope": envelope, **_timing(air)}
        if not self.app:
            sending["to"] = _names(to if via is None else via)
        self._add("send", _snapshot_if_json(sending))

    def forward(
        self,
        m: Message,
        to: Union[str, Iterable[str]],
        air: Optional[Air] = None,
    ) -> None:
        """Forward a message to one or more neighbours (mode "node").

        "*" sends one frame to all nodes in radio range, timed by air, and
        floods the message over the node's wires.
        """
        self._add("send", {"id": m.id, "to": _names(to), **_timing(air)})

    def cancel(self, id: str) -> None:
        """Remove a message from the radio's queue, and end its repeats."""
        self._add("cancel", id)

    def keep(self) -> None:
        """Hold the current message to forward it later (mode "node")."""
        self._answer["keep"] = True

    def drop(self, reason: str = "program") -> None:
        """Drop the current message, with a reason such as "duplicate"."""
        self._answer["drop"] = reason

    def timer(self, tag: str, seconds: Optional[float]) -> None:
        """Call on_timer(tag) after a delay, or cancel it if seconds is None.

        This replaces any pending timer with the same tag.
        """
        after = None if seconds is None else round(seconds * SECOND)
        self._add("timers", {"tag": tag, "after": after})

    def report(self, name: str, value: float) -> None:
        """Set program('ID').name for expectations and the run's metrics."""
        self._answer.setdefault("report", {})[name] = value + 0  # True is 1

    def event(self, event_type: str, **payload: Any) -> None:
        """Add an event to the trace."""
        self._add("events", {
            "event_type": event_type, "payload": _snapshot_if_json(payload),
        })

    def op_call(self, op: str, *args: Any) -> int:
        """Record a client's call, such as op_call("put", "k", 1).

        The scenario's [history] table checks that the operations are
        linearizable. Pass the returned id to op_return() or op_fail(). Call
        neither after a timeout, since the operation may still take effect.
        """
        self._last_op += 1
        self._add("history", {
            "type": "call", "id": self._last_op, "op": op,
            "args": _snapshot(args),
        })
        return self._last_op

    def op_return(self, id: int, result: Any = None) -> None:
        """Record that an operation took effect, and its result."""
        self._add("history", {
            "type": "return", "id": id, "result": _snapshot(result),
        })

    def op_fail(self, id: int) -> None:
        """Record that an operation did not take effect and never will."""
        self._add("history", {"type": "fail", "id": id})

    def save(self, state: Any) -> None:
        """Save a JSON value, which becomes self.saved after a restart."""
        self._answer["state"] = _snapshot_if_json(state)

    def store(self, key: str, value: Any) -> None:
        """Write a JSON value to self.stored, or delete the key if it is None.

        Unlike self.saved, the store survives a crash with lose = "state".
        """
        if not isinstance(key, str):  # it would be a string after a restart
            raise TypeError(f"the store's keys are strings, not {key!r}")
        self._answer.setdefault("store", {})[key] = _snapshot(value)
        if value is None:
            self.stored.pop(key, None)
        else:
            self.stored[key] = _snapshot(value)

    def fail(self, why: str) -> None:
        """Fail the run with this message."""
        self._answer["error"] = why

    # The rest is private to this class and run().

    _answer: dict[str, Any]
    _seen: set[str]
    _unmet: frozenset[str] = frozenset()  # away ever since the start
    _last_op: int

    def _add(self, key: str, value: Any) -> None:
        self._answer.setdefault(key, []).append(value)

    def _begin(self, q: dict[str, Any]) -> None:
        self.id, self.app = q["id"], q["mode"] == "app"
        self.peers = {p["id"]: p["address"] for p in q["peers"]}
        self.max_hops = q["max_hops"]
        self.epoch = datetime.fromisoformat(q["epoch"].replace("Z", "+00:00"))
        self.incarnation, self.saved = q["incarnation"], q["state"]
        self.stored, self.params = q.get("store", {}), q.get("params", {})
        self.random = random.Random(q["seed"])
        random.seed(q["seed"])  # for code that uses the random module
        self._seen = set()
        # A late reply to an earlier incarnation must not match a new call.
        self._last_op = (self.incarnation - 1) * 1_000_000_000

    def _update_neighbours(self, q: dict[str, Any]) -> None:
        if "neighbours" in q:
            links = q.pop("neighbours")  # stale if q is handled again later
            away = {n["id"] for n in links if n.get("away")}
            self.neighbours = {
                n["id"]: n["latency_ns"] for n in links if n["id"] not in away
            }
            self._unmet = (self._unmet | away).difference(self.neighbours)

    def _handle(self, q: dict[str, Any]) -> None:
        """Dispatch a request to its handler."""
        self.now, self.mono, kind = q["now"], q["mono"], q["type"]
        self._update_neighbours(q)
        if kind == "start":
            self._begin(q)
            if self.types is not None:
                self._answer["types"] = sorted(self.types)
            self.on_start()
        elif kind in ("deliver", "submit"):
            self._take(Message(q), kind == "deliver")
        elif kind == "timer":
            self.on_timer(q["tag"])
        elif kind == "tell":
            self.on_tell(q["message"])
        elif kind == "link_cost" and q["peer"] in self.neighbours:
            self.neighbours[q["peer"]] = q["latency_ns"]
        elif kind in ("neighbour_up", "neighbour_down"):
            if q["peer"] not in self._unmet:
                self.on_neighbour(q["peer"], kind == "neighbour_up")

    def _take(self, m: Message, arrived: bool) -> None:
        if arrived and not self.app:  # no built-in node filters these
            if not m.verified:
                return self.drop("bad_signature")
            echo = m.origin == self.id and m.rssi_mdb is not None
            if (m.id in self._seen and not m.repeat) or echo:
                self.drop("duplicate")
                return self.on_duplicate(m)
        if not self.app:
            self._seen.add(m.id)
        if arrived and (self.app or m.destination in (self.id, "*")):
            self.on_message(m)
        else:
            self.on_forward(m)


def _snapshot(value: Any) -> Any:
    """Copy a JSON value, which may change before the response is written."""
    return json.loads(json.dumps(value))


def _snapshot_if_json(value: Any) -> Any:
    """Like _snapshot, but leave other values for Wire.answer to report."""
    try:
        return _snapshot(value)
    except (TypeError, ValueError):
        return value


def _timing(air: Optional[Air]) -> dict[str, Any]:
    """Return the field "air" of a send entry, if it needs one."""
    if air is None:
        return {}
    return {"air": {
        **air._asdict(),
        "repeat_after": round(air.repeat_after * SECOND),
        "delay": round(air.delay * SECOND),
    }}


def _names(to: Union[str, Iterable[str]]) -> list[str]:
    return [to] if isinstance(to, str) else list(to)


def run(node: Type[Node]) -> None:
    """Run a node until the simulation ends."""
    wire, me = Wire(), node()
    while (q := wire.ask())["type"] != "stop":
        me._answer = {}
        try:
            me._handle(q)
        except Exception:
            me.fail(traceback.format_exc())
        wire.answer(me._answer)
    me.on_stop()
