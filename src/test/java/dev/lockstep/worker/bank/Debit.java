package dev.lockstep.worker.bank;

import java.util.List;

/**
 * An order to take money from an account.
 *
 * @param endings how each call of a handler ends; the last one repeats
 * @param copied whether the handler also writes to an XA data source
 */
public record Debit(String id, String account, long amount, List<String> endings, boolean copied) {
}
