"""Ships one paid order. Run it with `gridspace consume`; README.md has the command."""

import json
import sys

order = json.load(sys.stdin)["fields"]
if not order["address"]:
    sys.exit("the address is empty")  # a failed attempt, with this reason

print(json.dumps({
    "class": "org.gridspace.examples.orders.Shipment",
    "fields": {"shop": order["shop"], "order": order["id"]},
    "types": {"shop": "string", "order": "string"},  # needed only until a program has used the class
}))
