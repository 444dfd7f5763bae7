package dev.lockstep.move;

import dev.lockstep.move.Arguments.Mode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Finds out how far a move is, and goes on from there. */
@NullMarked
public final class MoveCommand {
    private static final String SLOTS = " from pg_replication_slots s where database = ? and " + Catalog.IS_OF_MOVE;

    private final Arguments arguments;
    private final Address from;
    private final Address to;
    private final Consumer<String> out;

    /** @param id of the move that the old database is in; empty if none */
    private record Old(String id, boolean isFenced) {
    }

    private MoveCommand(Arguments arguments, Consumer<String> out) {
        this.arguments = arguments;
        this.from = arguments.old();
        this.to = arguments.fresh();
        this.out = out;
    }

    /** Ends the JVM with the command's status. */
    public static void main(String[] words) {
        System.exit(run(List.of(words), System.getenv(), System.out::println));
    }

    /** Returns the status: 0, 1 after a failure, or 2 for wrong arguments. */
    public static int run(List<String> words, Map<String, String> environment, Consumer<String> lines) {
        if (words.contains("--help") || words.contains("-h")) {
            lines.accept(Arguments.USAGE);
            return 0;
        }
        // names come from applications, and must not steer the terminal
        Consumer<String> out = line -> lines.accept(line.replaceAll("\\p{Cc}+", " "));
        Arguments arguments;
        try {
            arguments = Arguments.parse(words, environment);
        } catch (IllegalArgumentException e) {
            out.accept(Objects.toString(e.getMessage()));
            lines.accept(Arguments.USAGE);
            return 2;
        }
        try {
            new MoveCommand(arguments, out).run();
            return 0;
        } catch (MoveFailure e) {
            out.accept(Objects.toString(e.getMessage()));
            return 1;
        }
    }

    private void run() {
        // a slot fills the disk of the old server, so this must work without the new one
        if (arguments.mode() == Mode.CANCEL && !old().isFenced()) {
            cancel();
            return;
        }
        try (Session fresh = Session.open(to)) {
            fresh.lock();
            Old state = old();
            boolean hasBegun = !state.id().isEmpty();
            if (hasBegun && state.id().equals(fresh.mark(to, Mark.MOVED_IN))) {
                if (arguments.mode() == Mode.MOVE && hasSlots()) {
                    // the command was interrupted, perhaps before it had ended the read-only sessions
                    Fence.endSessions(fresh);
                }
                finishMoved();
                return;
            }
            if (hasBegun ? !state.id().equals(fresh.mark(to, Mark.MOVES_IN)) : state.isFenced()) {
                throw new MoveFailure(state.isFenced() ? "The old database is closed. It may have been moved to another one."
                    : "The old database is being moved to another one. End that with --cancel first.");
            }
            if (state.isFenced()) {
                reopen();
            }
            if (arguments.mode() != Mode.CANCEL) {
                move(fresh, state);
                return;
            }
        }
        cancel();
    }

    private Old old() {
        try (Session beside = Session.open(from.beside())) {
            return new Old(beside.mark(from, Mark.MOVES_OUT), Fence.isUp(beside, from) || !beside.mark(from, Mark.FENCED).isEmpty());
        }
    }

    private void finishMoved() {
        if (arguments.mode() == Mode.CANCEL) {
            throw new MoveFailure("The move cannot be cancelled: the new database is open, and may have taken writes.");
        }
        if (arguments.mode() != Mode.CHECK) {
            dropSlots();
        }
        out.accept("The database is moved. Take " + from + " out of the URLs, and then drop it.");
    }

    /** The fence has ended the session that could complete the copy, so the pause begins anew. */
    private void reopen() {
        if (arguments.mode() == Mode.CHECK) {
            throw new MoveFailure("A move was interrupted, and both databases are closed. Repeat it, or use --cancel.");
        }
        Fence.lower(from);
        out.accept("A move was interrupted in its pause. The old database is open again.");
    }

    private void move(Session fresh, Old state) {
        try (Session old = Session.open(from)) {
            old.lock();
            if (!old.mark(from, Mark.MOVES_OUT).equals(state.id())) {
                throw new MoveFailure("Another move-database has worked on " + from + " meanwhile.");
            }
            Subscription subscription = new Subscription(old, fresh, arguments.oldFromNew());
            Copy copy = new Copy(old, fresh, subscription, arguments.programs(), out);
            Obstacles.warnings(old, fresh).forEach(warning -> out.accept("warning  " + warning));
            if (!state.id().isEmpty() && Subscription.exists(fresh)) {
                subscription.requireSlots();
            }
            requireNoObstacles(old, fresh, subscription, !state.id().isEmpty());
            if (arguments.mode() == Mode.CHECK) {
                out.accept("Nothing is in the way.");
                return;
            }
            if (state.id().isEmpty()) {
                copy.begin();
            }
            copy.catchUp();
            if (arguments.mode() == Mode.COPY) {
                out.accept("Put " + to + " first in the URLs of nodes and applications. Then repeat this without --copy.");
                return;
            }
            // the copy may have taken hours
            requireNoObstacles(old, fresh, subscription, true);
            new Switchover(old, fresh, copy, subscription, arguments.maxWait(), out).run();
        }
        finishMoved();
    }

    private void requireNoObstacles(Session old, Session fresh, Subscription subscription, boolean hasBegun) {
        List<String> stops = Obstacles.all(old, fresh, subscription, arguments, hasBegun);
        stops.forEach(stop -> out.accept("STOP     " + stop));
        if (!stops.isEmpty()) {
            throw new MoveFailure(hasBegun ? "The old database stays in use. Fix that and repeat the command. If the fix changes a"
                + " definition in the old database, use --cancel first, and begin again with an empty new one." : "Nothing was changed.");
        }
    }

    /** The old database's lock keeps a move from fencing it meanwhile. Without its mark, the copy can never be opened. */
    private void cancel() {
        try (Session old = Session.open(from)) {
            old.lock();
            String id = old.mark(from, Mark.MOVES_OUT);
            if (!id.isEmpty()) {
                unsubscribe(id);
                dropSlots();
                new TruncateGuard(old, out).remove();
                old.execute(Copy.UNPUBLISH + "; " + old.alter(from) + " reset " + Mark.MOVES_OUT.setting());
            }
            out.accept(id.isEmpty() ? "The old database is not being moved."
                : "The move is cancelled. Take " + to + " out of the URLs, and then drop it.");
        }
    }

    private void unsubscribe(String id) {
        try (Session fresh = Session.open(to)) {
            if (id.equals(fresh.mark(to, Mark.MOVES_IN)) && Subscription.exists(fresh)) {
                fresh.execute(Subscription.DROP);
            }
        } catch (MoveFailure e) {
            out.accept("warning  The new database keeps its subscription lockstep_move: " + e.getMessage());
        }
    }

    private boolean hasSlots() {
        try (Session beside = Session.open(from.beside())) {
            return beside.is("exists (select" + SLOTS + ")", from.database());
        }
    }

    private void dropSlots() {
        try (Session beside = Session.open(from.beside())) {
            while (beside.is("exists (select" + SLOTS + ")", from.database())) {
                beside.number("count(pg_terminate_backend(active_pid, 1000))" + SLOTS + " and active", from.database());
                beside.number("count(pg_drop_replication_slot(slot_name))" + SLOTS + " and not active", from.database());
                Session.pause(Duration.ofMillis(10));
            }
        }
    }
}
