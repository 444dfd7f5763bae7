package dev.lockstep.jms.message;

import dev.lockstep.queues.Head;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.selector.filter.BooleanExpression;
import org.apache.activemq.artemis.selector.filter.FilterException;
import org.apache.activemq.artemis.selector.filter.Filterable;
import org.apache.activemq.artemis.selector.impl.SelectorParser;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A message selector, which Artemis' library parses and evaluates. It sees nothing that changes between deliveries. */
@NullMarked
public final class MessageSelector implements Predicate<Head> {
    private static final Pattern UNSUPPORTED = Pattern.compile(
        "--|\\b((?i:XPATH|XQUERY)|JMSXDeliveryCount|JMSRedelivered|AMQ(Priority|Expiration|Durable|Timestamp|Size|UserID|Address))\\b");

    private final @Nullable String text;
    private final @Nullable BooleanExpression condition;

    private MessageSelector(@Nullable String text, @Nullable BooleanExpression condition) {
        this.text = text;
        this.condition = condition;
    }

    /** Null and a blank text select everything. */
    public static MessageSelector of(@Nullable String text) throws InvalidSelectorException {
        if (text == null || text.isBlank()) {
            return new MessageSelector(null, null);
        }
        Matcher unsupported = UNSUPPORTED.matcher(text.replaceAll("'[^']*'", " "));
        if (unsupported.find()) {
            throw new InvalidSelectorException("the selector \"" + text + "\" has " + unsupported.group() + ", which is not supported");
        }
        try {
            return new MessageSelector(text, SelectorParser.parse(NotPrecedence.asInSql(text)));
        } catch (FilterException e) {
            String why = String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()).lines().findFirst().orElse("");
            throw Failures.because(new InvalidSelectorException("the selector \"" + text + "\" is invalid: " + why), e);
        }
    }

    /** Null if it selects everything. */
    public @Nullable String text() {
        return text;
    }

    /** A message with unreadable headers is selected, so that it becomes a dead letter and somebody sees it. */
    @Override
    public boolean test(Head head) {
        try {
            return condition == null || condition.matches(new Fields(MessageMapping.read(head, JmsMessage::new)));
        } catch (JMSException unreadable) {
            return true;
        } catch (FilterException | RuntimeException valueOfAnotherType) {
            return false;
        }
    }

    private record Fields(JmsMessage message) implements Filterable {
        @Override
        public @Nullable Object getProperty(SimpleString name) {
            return switch (name.toString()) {
                case "JMSDeliveryMode" -> message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT ? "PERSISTENT" : "NON_PERSISTENT";
                case "JMSPriority" -> message.getJMSPriority();
                case "JMSMessageID" -> message.getJMSMessageID();
                case "JMSTimestamp" -> message.getJMSTimestamp();
                case "JMSExpiration" -> message.getJMSExpiration();
                case "JMSCorrelationID" -> message.getJMSCorrelationID();
                case "JMSType" -> message.getJMSType();
                default -> message.getObjectProperty(name.toString());
            };
        }

        @Override
        public <T> @Nullable T getBodyAs(Class<T> type) {
            return null;
        }

        @Override
        public @Nullable Object getLocalConnectionId() {
            return null;
        }
    }
}
