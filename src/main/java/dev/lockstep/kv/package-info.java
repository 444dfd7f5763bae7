/**
 * Key-value state: the routes under {@code /api/v1/kv} and the keys of a step (contract sections A.6 and C).
 *
 * <p>Owns the table {@code kv} and the sequence {@code kv_version}.
 *
 * <p>Invariants:
 * <ul>
 * <li>A row is live if it has no expiry, or one after the instant of the call. An expired row reads as absent, removed or not.
 * <li>A version is taken from the sequence while the row is locked. So a later write of a key has a greater version, even if the key was
 * deleted or expired in between.
 * <li>A row without a value only exists inside the transaction that inserted it. It locks an absent key, and is filled or removed before the
 * commit.
 * <li>Values are JSON text as it was sent, without the whitespace between tokens. Only {@code incr} parses them.
 * </ul>
 *
 * <p>Locks: the keys that a call writes, absent ones too, by one statement in byte order of (namespace, key), right after the cursors of a
 * step. Reads lock nothing; one statement reads all keys, so they come from one snapshot. The cleanup skips locked rows.
 *
 * <p>To add an operation, add its record and its type to {@link dev.lockstep.step.KeyOperation}; the compiler then names the three other
 * places: {@link dev.lockstep.kv.KvParser}, {@link dev.lockstep.kv.KvDecision} and {@link dev.lockstep.kv.KvResponse}.
 */
package dev.lockstep.kv;
