"""A node on the bare questions and answers.

It records every list of neighbours that it is given.
"""
import json
import sys

for line in sys.stdin:
    q, a = json.loads(line), {}
    if q["type"] == "stop":
        break
    if "neighbours" in q:
        listed = {n["id"]: n.get("away", False) for n in q["neighbours"]}
        a = {"events": [{"event_type": "listed", "payload": listed}],
             "report": {"updated": int(q["type"] != "start")}}
    print(json.dumps(a), flush=True)
