"""Pays each order once: the ack, the payment and the receipt are one commit. PGHOST, PGUSER and so on name Lockstep's database.
If the server or the database is away, it ends. Start it again: what it has not committed is delivered again.

LOCKSTEP_URL=http://localhost:6632 python3 consumer.py
"""
import json
import os
from urllib.request import Request, urlopen

import psycopg
from psycopg.types.json import Json

SERVER = os.environ.get("LOCKSTEP_URL", "http://localhost:6632")
# With perPartition, a message that has failed comes alone, so the others do not share its attempts.
POP = "/api/v1/pop/queue/orders?consumerGroup=billing&subscriptionMode=all&batch=50&partitions=50&perPartition=50&wait=true"
HEADERS = {"Content-Type": "application/json"}
if "LOCKSTEP_TOKEN" in os.environ:
    HEADERS["Authorization"] = "Bearer " + os.environ["LOCKSTEP_TOKEN"]


def call(path, body=None):
    with urlopen(Request(SERVER + path, body and json.dumps(body).encode(), HEADERS), timeout=60) as response:
        return json.loads(response.read() or "{}")


def handle(db, message):
    order = message["data"]
    try:
        with db.transaction():
            db.execute("select lockstep.ack(%s)", [message["receipt"]])
            db.execute("insert into payments values (%s, %s)", [order["id"], order["total"]])
            db.execute("select lockstep.push('receipts', %s)", [Json({"order": order["id"]})])
    except Exception as error:
        if db.broken:
            raise
        # The rollback has freed the message. LK002 means that its lease has ended, as after an earlier failure.
        if getattr(error, "sqlstate", None) != "LK002":
            ack = {name: message[name] for name in ("transactionId", "partitionId", "leaseId", "consumerGroup")}
            call("/api/v1/ack", {**ack, "status": "failed", "error": str(error)})


with psycopg.connect(autocommit=True) as connection:
    while True:
        for popped in call(POP).get("messages", []):
            handle(connection, popped)
