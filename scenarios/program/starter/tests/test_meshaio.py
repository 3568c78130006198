import unittest
from typing import Any

from asked import Asked


def told(answer: dict[str, Any]) -> list[Any]:
    """Return what the program said with mesh.event("said", it=…)."""
    return [e["payload"].get("it") for e in answer.get("events", [])]


HEAD = """
import asyncio, datetime, os, random, secrets, threading, time, uuid
from meshaio import mesh

def say(it):
    mesh.event("said", it=it)
"""


class MeshaioTest(unittest.TestCase):
    def run_program(self, body: str, **start: Any) -> Asked:
        p = Asked(HEAD + body, aio=True, **start)
        self.addCleanup(p.stop)
        return p

    def test_clocks_are_virtual(self) -> None:
        p = self.run_program("""
def clocks():
    say([time.time(), time.monotonic(), time.perf_counter_ns(),
         str(datetime.datetime.now(datetime.timezone.utc)),
         time.strftime("%H:%M:%S", time.gmtime())])

async def main():
    clocks()
    await asyncio.sleep(90)
    clocks()

asyncio.run(main())
""")
        date = "2025-01-01 00:0"
        self.assertEqual(told(p.started), [
            [1735689600.0, 0.0, 0, date + "0:00+00:00", "00:00:00"],
        ])
        wake = [{"tag": "wake", "after": 90 * 10**9}]
        self.assertEqual(p.started["timers"], wake)
        self.assertEqual(told(p.ask("timer", after=90, tag="wake")), [
            [1735689690.0, 90.0, 90 * 10**9, date + "1:30+00:00", "00:01:30"],
        ])

    def test_everything_random_follows_from_the_seed(self) -> None:
        said = [
            told(self.run_program("""
say([random.random(), random.Random().random(), str(uuid.uuid4()),
     str(uuid.uuid1()), os.urandom(4).hex(), secrets.token_hex()])
""", seed=seed).started)[0] for seed in (7, 7, 8)
        ]
        self.assertEqual(said[0], said[1])
        for one, other in zip(said[0], said[2]):
            self.assertNotEqual(one, other)

    def test_messages_and_time_outs(self) -> None:
        p = self.run_program("""
async def main():
    while True:
        try:
            m = await asyncio.wait_for(mesh.receive(), 2)
            say(m.type)
        except asyncio.TimeoutError:
            say("nothing")

asyncio.run(main())
""")
        self.assertEqual(told(p.deliver("X")), ["X"])
        answer = p.ask("timer", after=2, tag="wake")
        self.assertEqual(told(answer), ["nothing"])

    def test_time_sleep_lets_messages_wait(self) -> None:
        p = self.run_program("""
async def main():
    time.sleep(3)
    say((await mesh.receive()).type)
    say(time.monotonic())

asyncio.run(main())
""")
        self.assertEqual(told(p.deliver("X")), [])
        self.assertEqual(told(p.ask("timer", after=3, tag="wake")), ["X", 3.0])

    def test_time_sleep_refuses_and_forwards_at_once(self) -> None:
        p = self.run_program("""
async def main():
    time.sleep(3)
    say((await mesh.receive()).id)

asyncio.run(main())
""", mode="node")
        self.assertEqual(p.deliver(id="1"), {})
        self.assertEqual(p.deliver(id="1"), {"drop": "duplicate"})
        onward = {"send": [{"id": "2", "to": ["c"]}]}
        self.assertEqual(p.deliver(id="2", destination="c"), onward)
        answer = p.ask("timer", after=3, tag="wake")
        self.assertEqual(told(answer), ["1"])
        self.assertEqual(sorted(answer), ["events", "report"])

    def test_datagrams(self) -> None:
        p = self.run_program("""
class Echo(asyncio.DatagramProtocol):
    def connection_made(self, transport):
        self.transport = transport

    def datagram_received(self, data, addr):
        self.transport.sendto(data + b"!", addr)

async def main():
    loop = asyncio.get_running_loop()
    await loop.create_datagram_endpoint(Echo, local_addr=("0.0.0.0", 7))
    await asyncio.Event().wait()

asyncio.run(main())
""")
        payload = {"port": 7, "from": 9, "data": "aGk="}
        sent = p.deliver("DATAGRAM", payload=payload)["send"][0]["envelope"]
        self.assertEqual(sent["destination"], "a")
        answer = {"port": 9, "from": 7, "data": "aGkh"}
        self.assertEqual(sent["payload"], answer)
        payload["port"] = 8  # nobody listens there
        self.assertEqual(p.deliver("DATAGRAM", payload=payload), {})

    def test_a_datagram_after_the_end(self) -> None:
        p = self.run_program("""
async def main():
    loop = asyncio.get_running_loop()
    await loop.create_datagram_endpoint(
        asyncio.DatagramProtocol, local_addr=("0.0.0.0", 7)
    )

asyncio.run(main())
""")
        payload = {"port": 7, "from": 9, "data": "aGk="}
        self.assertEqual(p.deliver("DATAGRAM", payload=payload), {})

    def test_what_does_not_know_virtual_time_is_refused(self) -> None:
        for body, what in {
            "threading.Thread(target=print).start()": "a thread",
            "import socket; socket.socket()": "a real socket",
            "asyncio.run(asyncio.to_thread(print))": "run_in_executor",
            "asyncio.run(asyncio.open_connection('a', 1))": "a TCP connection",
            "import socket; socket.getaddrinfo('127.0.0.1', 1)": "a name",
        }.items():
            error = self.run_program(body).started["error"]
            self.assertIn(what, error)
            self.assertIn("virtual time", error)

    def test_exceptions_and_the_end_are_reported(self) -> None:
        p = self.run_program("""
async def bad():
    raise KeyError("x")

async def main():
    task = asyncio.create_task(bad())
    await asyncio.sleep(1)
    del task

asyncio.run(main())
""")
        report = p.ask("timer", after=1, tag="wake")["report"]
        self.assertEqual(report, {"exceptions": 1, "ended": 1})

    def test_a_program_that_fails(self) -> None:
        p = self.run_program("raise SystemExit(3)")
        self.assertEqual(p.started["error"], "exit status 3")


if __name__ == "__main__":
    unittest.main()
