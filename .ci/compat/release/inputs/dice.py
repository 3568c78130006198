"""A node that is not deterministic, on purpose."""
import json
import sys
import uuid

for line in sys.stdin:
    if json.loads(line)["type"] == "stop":
        break
    event = {"event_type": "rolled", "payload": {"value": uuid.uuid4().hex}}
    print(json.dumps({"events": [event]}), flush=True)
