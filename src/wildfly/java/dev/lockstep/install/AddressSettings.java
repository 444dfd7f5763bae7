package dev.lockstep.install;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What becomes of an {@code address-setting} of Artemis. Lockstep reads none of them. */
@NullMarked
final class AddressSettings {
    private AddressSettings() {
    }

    static List<Finding> translate(Model setting) {
        List<String> remedies = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        List<String> needless = new ArrayList<>();
        for (String attribute : setting.exists() ? setting.node().keys() : List.<String>of()) {
            String value = setting.text(attribute);
            if (value.isEmpty()) {
                continue;
            }
            String remedy = remedy(attribute, value);
            String note = note(attribute);
            if (!remedy.isEmpty()) {
                remedies.add(attribute + "=" + value + ": " + remedy);
            } else if (!note.isEmpty()) {
                notes.add(attribute + "=" + value + ": " + note);
            } else {
                needless.add(attribute);
            }
        }
        if (!needless.isEmpty()) {
            notes.add(String.join(", ", needless) + ": no counterpart");
        }
        notes.add(0, "The address-setting " + setting.name() + " has no effect on Lockstep.");
        String text = String.join("\n", notes);
        return List.of(remedies.isEmpty() ? Finding.note(text) : Finding.warning(text, String.join("\n-> ", remedies)));
    }

    /** For what behaves differently unless somebody acts. */
    private static String remedy(String attribute, String value) {
        return switch (attribute) {
            case "max-delivery-attempts" -> value.matches("[1-9]\\d{0,9}")
                ? "set the queue's option retryLimit=" + (Long.parseLong(value) - 1)
                : "set the queue's option retryLimit to a large number";
            case "redelivery-delay" -> property("redeliveryDelay", "initialMs", value);
            case "redelivery-multiplier" -> property("redeliveryMultiplier", "factor", value);
            case "max-redelivery-delay" -> property("maxRedeliveryDelay", "maxMs", value);
            case "expiry-delay" -> value.equals("-1") ? "" : "let the senders set this time to live";
            case "address-full-policy" -> value.equals("PAGE") ? "" : "set the queue's option maxBacklog, and a full queue refuses sends";
            case "last-value-queue", "default-last-value-queue" ->
                value.equals("true") ? "Lockstep delivers every message; keep the last value in a key instead" : "";
            default -> "";
        };
    }

    private static String property(String ofBean, String ofQueue, String value) {
        return "give beans the activation property " + ofBean + "=" + value + "; for other consumers, set the queue's retryBackoff."
            + ofQueue;
    }

    private static String note(String attribute) {
        return switch (attribute) {
            case "dead-letter-address" -> "failed messages become dead letters of their own queue";
            case "expiry-address" -> "expired messages become dead letters of their own queue";
            case "max-size-bytes" -> "all messages are in PostgreSQL, and the queue's option maxBacklog limits their number";
            case "auto-create-queues", "auto-create-addresses", "auto-create-jms-queues" -> "the first use always creates a queue";
            default -> "";
        };
    }
}
