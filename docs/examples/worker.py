"""A worker in Python, without packages: takes orders, and commits each with its receipt in one step.

LOCKSTEP_URL=http://localhost:6632 python3 worker.py
"""
import json
import os
import signal
import sys
import threading
import time
import uuid
from http.client import HTTPException
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import Request, urlopen

SERVER = os.environ.get("LOCKSTEP_URL", "http://localhost:6632")
TOKEN = os.environ.get("LOCKSTEP_TOKEN")
LEASE_SECONDS = 60
POP = {"consumerGroup": "billing", "subscriptionMode": "all", "batch": 1, "leaseSeconds": LEASE_SECONDS}
held, stopping = None, False


def handle(order):
    """Returns what the step writes. If it raises, the order is delivered again, and becomes a dead letter after the queue's retries."""
    # a transactionId is unique only within its partition
    name, total = order["partition"] + ":" + order["transactionId"], order["data"].get("total", 0)
    if total <= 0:
        raise ValueError("nothing to pay")
    return {
        "operations": [{"type": "push", "queue": "receipts", "transactionId": "receipt-" + name, "payload": {"total": total}}],
        "kv": [{"op": "putIfAbsent", "ns": "paid", "key": name, "value": True, "ttlSeconds": 86400, "required": True}],
    }


def call(path, body=None):
    """Repeats a call that got no answer. The key makes that safe: a step is committed once, and its repetition gets the same answer."""
    headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
    if TOKEN:
        headers["Authorization"] = "Bearer " + TOKEN
    while True:
        try:
            with urlopen(Request(SERVER + path, body and json.dumps(body).encode(), headers), timeout=60) as response:
                answer = json.loads(response.read() or "{}")
            if answer.get("reason") != "reserved":
                return answer
        except HTTPError as error:
            if error.code < 500 and error.code != 429:
                raise RuntimeError(error.read().decode()) from error
        except (HTTPException, OSError):
            pass
        time.sleep(1)


def commit(step, **outcome):
    """Commits a step with the ack of the held order, and takes the next order in the same call."""
    ack = {"type": "ack", **{name: held[name] for name in ("transactionId", "partitionId", "leaseId", "consumerGroup")}, **outcome}
    pop = {} if stopping else {"pop": {"queue": "orders", **POP}}
    return call("/api/v1/transaction", {**step, "operations": [ack, *step.get("operations", [])], **pop})


def was_applied_before(step, result):
    """Whether the step was refused for a duplicate push or for its marker. failedIndex counts the ack and each pushed item first."""
    if result["reason"] != "kv_precondition":
        return result["reason"] == "duplicate"
    first_key = 1 + sum(len(part.get("items", [part])) for part in step.get("operations", []))
    return step["kv"][result["failedIndex"] - first_key]["op"] == "putIfAbsent"


def process():
    try:
        step = handle(held)
    except Exception as error:
        return commit({}, status="failed", error=str(error))
    result = commit(step)
    if result["success"] or result["reason"] == "rejected_ack":
        return result
    # the ack has rolled back with the step
    return commit({}) if was_applied_before(step, result) else commit({}, status="failed", error=result["error"])


def renew():
    while True:
        time.sleep(LEASE_SECONDS / 3)
        try:
            if order := held:
                call(f"/api/v1/lease/{order['leaseId']}/extend", {"seconds": LEASE_SECONDS})
        except RuntimeError as error:
            print(f"The lease was not renewed: {error}", file=sys.stderr)


def stop(*_):
    """A running job is finished, and an order that has not begun is given back."""
    global stopping
    stopping = True
    if not held:
        sys.exit(0)


signal.signal(signal.SIGTERM, stop)
signal.signal(signal.SIGINT, stop)
threading.Thread(target=renew, daemon=True).start()
while held or not stopping:
    if held:
        settled = commit({}, status="retry") if stopping else process()
        if not settled["success"]:
            print(f"{held['transactionId']} was not settled: {settled['error']}", file=sys.stderr)
        popped = settled.get("pop", {})
    else:
        popped = call("/api/v1/pop/queue/orders?wait=true&timeout=30000&" + urlencode(POP))
    held = next(iter(popped.get("messages", [])), None)
