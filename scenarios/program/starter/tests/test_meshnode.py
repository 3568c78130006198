import unittest
from typing import Any

from asked import Asked

RECORDER = """
from meshnode import Node, run

class Recorder(Node):
    def on_start(self):
        self.report("lives", self.incarnation)
        self.event("start", saved=self.saved, dice=self.random.random())

    def on_message(self, m):
        print("got", m.type)
        self.report("known", m.origin in self.peers)
        self.event("message", of=m.type, sender=m.sender)

    def on_tell(self, message):
        exec(message)

    def on_timer(self, tag):
        self.event("timer", tag=tag)

    def on_neighbour(self, peer, up):
        self.event("neighbour", peer=peer, up=up)

    def on_stop(self):
        print("bye")

run(Recorder)
"""

EDITOR = """
from meshnode import Node, run

class Editor(Node):
    def on_start(self):
        value = {"n": 1}
        self.send("a", "NOTE", value)
        self.save(value)
        value["n"] = 2

run(Editor)
"""

RELAY = """
from meshnode import Air, Node, run

class Relay(Node):
    def on_message(self, m):
        air = Air(-m.rssi_mdb // 1000, m.snr_mdb // 1000, delay=0.5)
        self.forward(m, "*", air)

    def on_duplicate(self, m):
        self.cancel(m.id)

run(Relay)
"""


class MeshnodeTest(unittest.TestCase):
    def test_send_and_save_take_a_snapshot(self) -> None:
        started = Asked(EDITOR).started
        self.assertEqual(started["send"][0]["envelope"]["payload"], {"n": 1})
        self.assertEqual(started["state"], {"n": 1})

    def test_methods_are_called(self) -> None:
        p = Asked(RECORDER, incarnation=2, state={"x": 1})
        self.assertEqual(p.started["report"], {"lives": 2})
        self.assertEqual(p.started["events"][0]["payload"]["saved"], {"x": 1})
        self.assertEqual(p.deliver(), {
            "report": {"known": 1},
            "events": [{
                "event_type": "message",
                "payload": {"of": "NOTE", "sender": "a"},
            }],
        })
        for question, told in (
            (p.ask("timer", tag="x"), {"tag": "x"}),
            (p.ask("neighbour_up", peer="a"), {"peer": "a", "up": True}),
            (p.ask("neighbour_down", peer="a"), {"peer": "a", "up": False}),
        ):
            self.assertEqual(question["events"][0]["payload"], told)
        self.assertEqual(p.ask("link_cost", peer="a", latency_ns=9), {})
        self.assertEqual(p.stop(), (0, "", "got NOTE\nbye\n"))

    def test_neighbours_are_current_contacts(self) -> None:
        a, c = {"id": "a", "latency_ns": 5}, {"id": "c", "latency_ns": 7}
        p = Asked(RECORDER, neighbours=[a, {**c, "away": True}])

        def neighbours() -> Any:
            return p.ask("tell", message="self.save(self.neighbours)")["state"]

        self.assertEqual(p.ask("neighbour_down", peer="c"), {})
        p.ask("link_cost", peer="c", latency_ns=7)
        self.assertIn("events", p.ask("neighbour_down", peer="a"))  # a fault
        self.assertEqual(neighbours(), {"a": 5})
        p.ask("timer", tag="x", neighbours=[c])
        self.assertEqual(neighbours(), {"c": 7})
        gone = p.ask("neighbour_down", peer="c", neighbours=[])
        self.assertIn("events", gone)
        self.assertEqual(neighbours(), {})
        p.stop()

    def test_answers(self) -> None:
        p = Asked(RECORDER)
        for code, answer in {
            "self.send('a', 'X', {'n': None}, size=3, traffic='web')": {
                "send": [{"envelope": {
                    "type": "X", "destination": "a", "payload": {"n": None},
                    "size": 3, "class": "web",
                }}],
            },
            "self.timer('t', 1.5); self.timer('t', None)": {
                "timers": [
                    {"tag": "t", "after": 1500000000},
                    {"tag": "t", "after": None},
                ],
            },
            "self.op_return(self.op_call('get', 'k'), 0); self.op_fail(7)": {
                "history": [
                    {"type": "call", "id": 1, "op": "get", "args": ["k"]},
                    {"type": "return", "id": 1, "result": 0},
                    {"type": "fail", "id": 7},
                ],
            },
            "v = []; self.op_return(self.op_call('put', v), v); v.append(1)": {
                "history": [
                    {"type": "call", "id": 2, "op": "put", "args": [[]]},
                    {"type": "return", "id": 2, "result": []},
                ],
            },
            "v = []; self.store('k', v); v.append(1)": {"store": {"k": []}},
            "self.save([1])": {"state": [1]},
            "self.fail('lost')": {"error": "lost"},
            "pass": {},
        }.items():
            self.assertEqual(p.ask("tell", message=code), answer, code)
        p.stop()

    def test_errors_end_the_run(self) -> None:
        p = Asked(RECORDER)
        error = p.ask("tell", message="{}['x']")["error"]
        self.assertTrue(error.endswith("KeyError: 'x'\n"), error)
        error = p.ask("tell", message="self.save(float('nan'))")["error"]
        self.assertIn("this is no JSON", error)
        error = p.ask("tell", message="self.store(1, 'x')")["error"]
        self.assertIn("keys are strings, not 1", error)
        p.stop()

    def test_chance_follows_from_the_seed(self) -> None:
        dice = []
        for seed in 7, 7, 8:
            p = Asked(RECORDER, seed=seed)
            dice.append(p.started["events"][0]["payload"]["dice"])
            p.stop()
        self.assertEqual(dice[0], dice[1])
        self.assertNotEqual(dice[0], dice[2])

    def test_store_and_params(self) -> None:
        p = Asked(RECORDER, store={"a": 1, "b": 2}, params={"n": 3})
        answer = p.ask("tell", message=(
            "log = [self.params['n']]; self.store('log', log); log.append(4);"
            "self.store('a', None); self.event('now', **self.stored)"
        ))
        self.assertEqual(answer["store"], {"log": [3], "a": None})
        self.assertEqual(answer["events"][0]["payload"], {"b": 2, "log": [3]})
        p.stop()

    def test_mode_node(self) -> None:
        p = Asked(RECORDER, mode="node")
        self.assertEqual(p.deliver(verified=False), {"drop": "bad_signature"})
        self.assertIn("events", p.deliver(id="2"))
        self.assertEqual(p.deliver(id="2"), {"drop": "duplicate"})
        forwarded = {"send": [{"id": "3", "to": ["c"]}]}
        self.assertEqual(p.deliver(id="3", destination="c"), forwarded)
        self.assertEqual(p.deliver(id="4", destination="far"), {})
        for code, send in {
            "self.send('a', 'X', {})": ["a"],
            "self.send('*', 'X', {}, via=self.neighbours)": ["a", "c"],
        }.items():
            answer = p.ask("tell", message=code)
            self.assertEqual(answer["send"][0]["to"], send)
        p.stop()

    def test_radio(self) -> None:
        p = Asked(RELAY, mode="node")

        def hear(id: str, origin: str = "a", verified: bool = True) -> Any:
            return p.ask(
                "deliver", size=2, verified=verified,
                rssi_mdb=-120000, snr_mdb=3000, envelope={
                    "id": id, "type": "X", "origin": origin, "hops": [],
                    "destination": "*", "payload": {}, "created_at": "",
                },
            )

        self.assertEqual(hear("1"), {"send": [{
            "id": "1", "to": ["*"], "air": {
                "offset": 120, "window": 3, "repeats": 0,
                "repeat_after": 0, "delay": 500000000,
            },
        }]})
        self.assertEqual(hear("1", verified=False), {"drop": "bad_signature"})
        self.assertEqual(hear("1"), {"drop": "duplicate", "cancel": ["1"]})
        own = hear("2", origin="b")
        self.assertEqual(own, {"drop": "duplicate", "cancel": ["2"]})
        p.stop()


if __name__ == "__main__":
    unittest.main()
