"""A probe that uses a UDP endpoint of asyncio."""
import asyncio

from meshaio import mesh
from meshnode import SECOND
from observer import PERIOD, Observer


class Probe(asyncio.DatagramProtocol):
    def __init__(self):
        self.observer = Observer(mesh.now / SECOND, mesh.report)

    def datagram_received(self, data, addr):
        self.observer.receive(mesh.now / SECOND, addr[0], data.decode())


async def main():
    loop = asyncio.get_running_loop()
    socket, probe = await loop.create_datagram_endpoint(
        Probe, local_addr=("0.0.0.0", 7)
    )
    while True:
        await asyncio.sleep(PERIOD)
        text = probe.observer.tick(mesh.now / SECOND)
        for peer in sorted({"n0", "n1", "n2"} - {mesh.id}):
            socket.sendto(text.encode(), (peer, 7))


asyncio.run(main())
