package dev.lockstep.move;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** A setting of a database whose value is the id of a move. Unlike a table, it can be read while the database takes no connections. */
@NullMarked
enum Mark {
    /** Of the old database, from the start on. */
    MOVES_OUT,
    /** Of the old database, behind the fence. It stays if somebody allows connections by hand. */
    FENCED,
    /** Of the new database, while it is closed. */
    MOVES_IN,
    /** Of the new database, once it has been opened. */
    MOVED_IN;

    String setting() {
        return "lockstep_move." + name().toLowerCase(Locale.ROOT);
    }
}
