"""Stores an order and its message in one commit. PGHOST, PGUSER and so on name Lockstep's database.

python3 producer.py ID TOTAL
"""
import sys

import psycopg
from psycopg.types.json import Json

order_id, total = map(int, sys.argv[1:])
with psycopg.connect() as db:
    db.execute("insert into orders values (%s, %s)", [order_id, total])
    db.execute("select lockstep.push('orders', %s)", [Json({"id": order_id, "total": total})])
