package dev.lockstep.worker;

import dev.lockstep.filter.WhereParser;
import dev.lockstep.internal.Causes;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.schedule.ScheduleDefinition;
import dev.lockstep.schedule.Timing;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.DeadLettered;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.FailureClassifier;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import dev.lockstep.worker.spi.Scheduled;
import dev.lockstep.worker.spi.Subscribe;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The checked options of a handler.
 *
 * @param name the class of the handler
 * @param fromStart where the group starts if it is new: at the first message or at its registration; null for the server's default
 * @param batch the most messages in a lease, or in transactional mode in a list
 * @param leasesAhead whether a busy handler may lease messages of a work queue before it has a slot for them
 * @param messagesPerAck the most finished jobs of an ordered partition whose acks are not confirmed
 * @param leaseSeconds 0 for the queue's leaseTime
 * @param timeout of a call; zero for the server's transaction timeout, and in regular mode for none
 * @param where the stored form of the filter, or null
 */
record HandlerPlan(String name, String queue, String group, Boolean fromStart, Mode mode, int concurrency, int batch, boolean leasesAhead,
                   int messagesPerAck, long leaseSeconds, Duration timeout, RetryRule retry, boolean startsOnDeployment, String where) {
    static final int MAX_CONCURRENCY = 1000;
    private static final int SPARE_CONNECTIONS = 2;
    static final int MAX_IN_FLIGHT = 100_000;
    static final int MAX_PER_TRANSACTION = 1000;
    static final int MAX_PER_ACK = 1000;
    static final long MAX_LEASE_SECONDS = 86_400;
    /** Less than the time after which the database ends an idle transaction. */
    static final int MAX_TIMEOUT_SECONDS = 110;
    private static final Pattern WITH_UNIT = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)");
    private static final Map<String, ChronoUnit> UNITS =
        Map.of("ms", ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);

    /** @throws IllegalArgumentException if an option is out of range; the message names the handler */
    static HandlerPlan of(Class<?> type, QueueHandler options, boolean takesLists) {
        try {
            return checked(type, options, takesLists);
        } catch (IllegalArgumentException | Refusal e) {
            throw new IllegalArgumentException("the handler " + type.getName() + " cannot be registered: " + e.getMessage(), e);
        }
    }

    /**
     * The schedule that a handler declares.
     *
     * @throws IllegalArgumentException if one of its values is invalid; the message names the handler
     */
    static ScheduleDefinition schedule(DeployedHandler handler) {
        Scheduled declared = handler.schedule();
        try {
            Timing timing = new Timing(declared.cron().isEmpty() ? null : declared.cron(), declared.everySeconds() == 0 ? null : declared.everySeconds(),
                ScheduleDefinition.zone(declared.timeZone()), null, null);
            Push message = new Push(handler.options().queue(), declared.partition(), null, null, new Json(declared.payload()));
            return new ScheduleDefinition(declared.name().isEmpty() ? handler.type().getName() : declared.name(), timing, message, declared.overlap(),
                group(handler.options()), declared.missed(), null);
        } catch (IllegalArgumentException | Refusal e) {
            throw new IllegalArgumentException("the schedule of the handler " + handler.type().getName() + " is invalid: " + e.getMessage(), e);
        }
    }

    private static String group(QueueHandler options) {
        return options.group().isEmpty() ? Ack.QUEUE_MODE : options.group();
    }

    private static HandlerPlan checked(Class<?> type, QueueHandler options, boolean takesLists) {
        String group = group(options);
        require(!options.queue().isEmpty() && options.queue().indexOf('\0') < 0, "queue", "a name");
        require(group.indexOf('\0') < 0, "group", "a name");
        Names.requireFit(options.queue(), group);
        require(options.where().isBlank() || !group.equals(Ack.QUEUE_MODE), "where", "empty without a group");
        requireConcurrency(options.concurrency());
        int inFlight = options.maxInFlight() == 0 ? options.concurrency() : options.maxInFlight();
        require(isWithin(inFlight, options.concurrency(), MAX_IN_FLIGHT), "maxInFlight", "0, or from the concurrency to " + MAX_IN_FLIGHT);
        require(isWithin(options.leaseSeconds(), 0, MAX_LEASE_SECONDS), "leaseSeconds", "0 to " + MAX_LEASE_SECONDS);
        require(!takesLists || options.mode() == Mode.TRANSACTIONAL, "the mode of a ListHandler", "TRANSACTIONAL");
        Boolean fromStart = group.equals(Ack.QUEUE_MODE) ? Boolean.TRUE : fromStart(options.subscription());
        require(isWithin(options.messagesPerTransaction(), 1, options.mode() == Mode.TRANSACTIONAL ? MAX_PER_TRANSACTION : 1),
            "messagesPerTransaction", "1 to " + MAX_PER_TRANSACTION + ", and 1 in regular mode");
        require(isWithin(options.messagesPerAck(), 1, options.mode() == Mode.REGULAR ? MAX_PER_ACK : 1),
            "messagesPerAck", "1 to " + MAX_PER_ACK + ", and 1 in transactional mode");
        int perTransaction = takesLists ? options.messagesPerTransaction() : 1;
        int batch = options.mode() == Mode.TRANSACTIONAL ? perTransaction : inFlight / options.concurrency();
        return new HandlerPlan(type.getName(), options.queue(), group, fromStart, options.mode(), options.concurrency(), batch,
            options.mode() == Mode.TRANSACTIONAL || options.maxInFlight() == 0, options.messagesPerAck(), options.leaseSeconds(),
            timeout(options), RetryRule.of(options.retry()), options.startOnDeployment(), WhereParser.declaredOrNull(options.where()));
    }

    private static Duration timeout(QueueHandler options) {
        boolean isTransactional = options.mode() == Mode.TRANSACTIONAL;
        require(isWithin(options.timeoutSeconds(), 0, MAX_TIMEOUT_SECONDS), "timeoutSeconds", "0 to " + MAX_TIMEOUT_SECONDS);
        if (options.timeout().isBlank()) {
            return Duration.ofSeconds(isTransactional ? options.timeoutSeconds() : 0);
        }
        require(options.timeoutSeconds() == 0, "only one of timeout and timeoutSeconds", "set");
        Duration timeout = duration(options.timeout().strip());
        long most = isTransactional ? MAX_TIMEOUT_SECONDS * 1000L : HandlerResult.MAX_DELAY_MILLIS;
        boolean isInRange = timeout.compareTo(Duration.ofMillis(isTransactional ? 1000 : 1)) >= 0
            && timeout.compareTo(Duration.ofMillis(most)) <= 0;
        require(timeout.isZero() || isInRange, "timeout",
            isTransactional ? "1s to " + MAX_TIMEOUT_SECONDS + "s in transactional mode" : "1ms to 285 years");
        return timeout;
    }

    private static Duration duration(String text) {
        Matcher simple = WITH_UNIT.matcher(text.equals("0") ? "0s" : text.toLowerCase(Locale.ROOT));
        try {
            return simple.matches() ? Duration.of(Long.parseLong(simple.group(1)), UNITS.get(simple.group(2))) : Duration.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("invalid_input: timeout must be a time such as 30s, 10m or 2h, not " + text, e);
        }
    }

    private static void requireConcurrency(int concurrency) {
        require(isWithin(concurrency, 1, MAX_CONCURRENCY), "concurrency", "1 to " + MAX_CONCURRENCY);
    }

    /** @throws IllegalArgumentException if the number is out of range */
    HandlerPlan withConcurrency(int other) {
        requireConcurrency(other);
        return new HandlerPlan(name, queue, group, fromStart, mode, other, batch, leasesAhead, messagesPerAck, leaseSeconds, timeout, retry,
            startsOnDeployment, where);
    }

    private static Boolean fromStart(Subscribe subscribe) {
        return subscribe == Subscribe.DEFAULT ? null : Boolean.valueOf(subscribe == Subscribe.ALL);
    }

    private static boolean isWithin(long value, long least, long most) {
        return least <= value && value <= most;
    }

    private static void require(boolean holds, String what, String range) {
        if (!holds) {
            throw new IllegalArgumentException("invalid_input: " + what + " must be " + range);
        }
    }

    boolean isTransactional() {
        return mode == Mode.TRANSACTIONAL;
    }

    /** The most messages that one call gets. */
    int messagesPerCall() {
        return isTransactional() ? batch : 1;
    }

    /**
     * Checks that the connection pool is large enough. Each message of a transactional handler holds a connection and may need another, and in
     * each cell the thread that listens for notifications keeps one for itself. This is the minimum that avoids a deadlock, not a recommendation.
     *
     * @throws IllegalStateException if the pool is too small for all these handlers together; the message says what to set
     */
    static void requirePool(List<HandlerPlan> plans, int poolMax) {
        int concurrency = transactionalSlots(plans);
        int needed = poolFor(plans);
        if (concurrency > 0 && needed > poolMax) {
            throw new IllegalStateException("transactional handlers work on " + concurrency + " messages at once and need at least " + needed
                + " database connections; the pool has " + poolMax + ". Set LOCKSTEP_POOL_MAX to " + needed
                + " or more (on Payara Server: asadmin create-system-properties lockstep.pool.max=" + needed + ", and restart the domain),"
                + " because other calls need connections too, or lower the concurrency of the handlers");
        }
    }

    /** The same check with beans that share the pool, and so count together as one handler. */
    static void requirePool(List<HandlerPlan> reserving, List<HandlerPlan> sharing, int poolMax) {
        int together = poolRule(reserving, sharing, poolMax).leastTurns();
        requirePool(Stream.concat(reserving.stream(), sharing.stream().limit(1).map(plan -> plan.withConcurrency(together))).toList(), poolMax);
    }

    static PoolRule poolRule(List<HandlerPlan> reserving, List<HandlerPlan> sharing, int poolMax) {
        return new PoolRule(poolFor(reserving), sharing.stream().map(HandlerPlan::concurrency).toList(), poolMax);
    }

    private static int poolFor(List<HandlerPlan> plans) {
        return transactionalSlots(plans) + SPARE_CONNECTIONS + Cell.all().size();
    }

    private static int transactionalSlots(List<HandlerPlan> plans) {
        return plans.stream().filter(HandlerPlan::isTransactional).mapToInt(HandlerPlan::concurrency).sum();
    }

    /** The checked {@link Retry} of a handler. If it sets no pauses, those of the queue's back-off are preferred. */
    record RetryRule(long delayMillis, double multiplier, long maxDelayMillis, List<Class<? extends Throwable>> deadLetterOn,
                     boolean prefersBackoff) {
        private static final double MAX_MULTIPLIER = 100;
        private static final double USUAL_MULTIPLIER = 2;
        private static final long USUAL_DELAY_MILLIS = 1000;
        private static final long USUAL_MAX_DELAY_MILLIS = 60_000;

        /** @throws IllegalArgumentException if a number is out of range */
        static RetryRule of(Retry retry) {
            long first = retry.delayMillis() == Retry.UNSET ? USUAL_DELAY_MILLIS : retry.delayMillis();
            long longest = retry.maxDelayMillis() == Retry.UNSET ? USUAL_MAX_DELAY_MILLIS : retry.maxDelayMillis();
            HandlerResult.requireDelay(Duration.ofMillis(first));
            HandlerResult.requireDelay(Duration.ofMillis(longest));
            if (!(retry.multiplier() >= 1 && retry.multiplier() <= MAX_MULTIPLIER)) {
                throw new IllegalArgumentException("the multiplier must be 1 to 100, not " + retry.multiplier());
            }
            return new RetryRule(first, retry.multiplier(), Math.max(first, longest), List.of(retry.deadLetterOn()),
                retry.delayMillis() == Retry.UNSET && retry.maxDelayMillis() == Retry.UNSET && retry.multiplier() == USUAL_MULTIPLIER);
        }

        /** Milliseconds between an attempt, starting at 1, and the next. */
        long delayAfter(int attempt) {
            double delay = delayMillis * Math.pow(multiplier, Math.max(0, attempt - 1.0));
            return (long) Math.min(delay, maxDelayMillis);
        }

        /** @param classifier null if the handler has none */
        boolean isRetryable(Throwable failure, FailureClassifier classifier) {
            for (Throwable one : Causes.of(failure).toList()) {
                if (one.getClass().isAnnotationPresent(DeadLettered.class) || deadLetterOn.stream().anyMatch(type -> type.isInstance(one))) {
                    return false;
                }
            }
            try {
                return classifier == null || classifier.isRetryable(failure);
            } catch (RuntimeException | Error e) {
                return true;
            }
        }
    }
}
