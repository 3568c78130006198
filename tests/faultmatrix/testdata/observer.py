"""The rules of internal/probe. Times are in seconds since the epoch."""
PERIOD, TOLERANCE = 0.1, 0.006


class Observer:
    def __init__(self, now, report):
        self.report, self.last_tick, self.number = report, now, 0
        self.newest, self.missed = {}, {}
        for name in "restart time gap late repeat silence disk".split():
            report(name, 0)
        self.note("restart", now > PERIOD)

    def note(self, name, seen):
        if seen:
            self.report(name, 1)

    def tick(self, now):
        self.note("time", abs(now - self.last_tick - PERIOD) > TOLERANCE)
        self.last_tick = now
        for sender in self.missed:
            self.missed[sender] += 1
            self.note("silence", self.missed[sender] > 10)
        self.number += 1
        return f"{self.number} {now}"

    def receive(self, now, sender, message):
        number, sent = map(float, message.split())
        newest = self.newest.get(sender, 0)
        self.note("repeat", number == newest)
        self.note("gap", 0 < newest < number - 1)
        self.note("late", now - sent > TOLERANCE)
        self.newest[sender], self.missed[sender] = max(newest, number), 0
