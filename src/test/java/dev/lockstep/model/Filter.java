package dev.lockstep.model;

import java.util.function.Predicate;

/** The filters that the filtered group may have. */
enum Filter {
    BY_PAYLOAD("data.kind = 0", message -> message.kind() == 0),
    BY_HEADER("headers.kind != '0'", message -> message.kind() != 0),
    BY_ID("transactionId prefix 'a'", message -> message.firstId().startsWith("a"));

    final String where;
    final Predicate<Message> matches;

    Filter(String where, Predicate<Message> matches) {
        this.where = where;
        this.matches = matches;
    }
}
