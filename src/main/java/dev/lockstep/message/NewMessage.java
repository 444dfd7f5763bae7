package dev.lockstep.message;

import dev.lockstep.internal.JmsQueues;
import dev.lockstep.platform.json.JsonText;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.step.Push;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A message to append to a partition, which is created if it does not exist.
 *
 * @param messageId null unless a client knows the id already: {@link PushDecision} creates it
 * @param transactionId the deduplication key inside the partition; null for the message's id
 * @param payload JSON text
 */
public record NewMessage(UUID messageId, String queue, String partition, String transactionId, MessageAttributes attributes,
                         String payload, Encryption encryption) {
    /** Whether the payload is encrypted when it is stored. */
    public enum Encryption {
        /** Encrypted if the queue's option says so at that moment. */
        AS_QUEUE,
        /** Always encrypted: it was encrypted as a timer or as a dead letter. */
        ALWAYS,
        /** The payload is encrypted already. */
        DONE
    }

    /** A message that gets its id when it is stored, and is encrypted if its queue says so. */
    public static NewMessage of(Push push, String producerSub, TraceContext trace) {
        return new NewMessage(null, push.queue(), push.partition(), push.transactionId(), MessageAttributes.of(push, producerSub, trace),
            push.payload().text(), Encryption.AS_QUEUE);
    }

    /** The same message with an id, which it keeps. */
    public NewMessage identified() {
        UUID id = messageId == null ? MessageIds.ahead(isDelayed() ? attributes.delayMillis() * 1000 : 0) : messageId;
        return new NewMessage(id, queue, partition, transactionId == null ? id.toString() : transactionId, attributes, payload, encryption);
    }

    public PartitionName target() {
        return new PartitionName(queue, partition);
    }

    boolean isOfJms() {
        return MessageHeaders.ofText(attributes.headers()).containsKey(JmsQueues.ID_HEADER);
    }

    public boolean isDelayed() {
        return attributes.delayMillis() != null;
    }

    /**
     * The payload as it is stored. A node without a key refuses one that has to be encrypted.
     *
     * @param id the id that the message gets or has
     */
    public StoredPayload storedPayload(UUID tenant, UUID id, boolean queueEncrypts, PayloadCipher cipher) {
        if (encryption == Encryption.DONE || encryption == Encryption.AS_QUEUE && !queueEncrypts) {
            return new StoredPayload(payload, encryption == Encryption.DONE);
        }
        PayloadCipher.Place place = new PayloadCipher.Place(tenant, queue, partition, id);
        return new StoredPayload(cipher.encrypt(payload.getBytes(StandardCharsets.UTF_8), place), true);
    }

    /**
     * What the message counts for if limits go by a field of the payload: a hash, which does not show the value and is short.
     *
     * @param field a JSON Pointer
     * @param id the id that the message has
     * @return null without the field, or if it is null
     */
    UUID limitKey(String field, UUID tenant, UUID id, PayloadCipher cipher) {
        String plain = encryption == Encryption.DONE ? cipher.decryptJson(payload, new PayloadCipher.Place(tenant, queue, partition, id)) : payload;
        String value = JsonText.at(plain, field);
        return value == null ? null : UUID.nameUUIDFromBytes(value.getBytes(StandardCharsets.UTF_8));
    }

    /** @param text JSON text: the payload, or the envelope that it is encrypted in */
    public record StoredPayload(String text, boolean encrypted) {
        byte[] utf8() {
            return text.getBytes(StandardCharsets.UTF_8);
        }
    }

    /**
     * What a call conflicts with that pushes these messages: their transactionIds. Whether a second push of a transactionId is a duplicate
     * depends on the deduplication window, once the first one is stored.
     */
    public static Collection<?> conflicts(List<NewMessage> messages) {
        return messages.stream().filter(message -> message.transactionId() != null)
            .map(message -> List.of(message.queue(), message.partition(), message.transactionId())).toList();
    }

    /** Whether two of the messages have one transactionId in one partition. */
    public static boolean repeatAnId(List<NewMessage> messages) {
        Collection<?> ids = messages.size() > 1 ? conflicts(messages) : List.of();
        return Set.copyOf(ids).size() < ids.size();
    }

    /** The partitions for which payloads and transactionIds together have more bytes than the limit. */
    public static Set<PartitionName> partitionsOver(long limitBytes, List<NewMessage> messages) {
        long most = 0;
        for (NewMessage message : messages) {
            most += message.mostSize();
        }
        if (most <= limitBytes) {
            return Set.of();
        }
        Map<PartitionName, Long> sizes = new HashMap<>();
        messages.forEach(message -> sizes.merge(message.target(), message.size(), Long::sum));
        return sizes.entrySet().stream().filter(size -> size.getValue() > limitBytes).map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    /** Its size as pops reckon with it, if it is stored with this payload. */
    long storedBytes(byte[] storedPayload) {
        return storedPayload.length + (transactionId == null ? 0 : transactionId.length()) + attributes.bytes();
    }

    /** No less than its size, without encoding it: a char has at most three bytes in UTF-8. */
    private long mostSize() {
        return 3L * payload.length() + (transactionId == null ? 36 : 3L * transactionId.length()) + attributes.bytes();
    }

    private long size() {
        int transactionIdBytes = transactionId == null ? 36 : transactionId.getBytes(StandardCharsets.UTF_8).length;
        return (long) payload.getBytes(StandardCharsets.UTF_8).length + transactionIdBytes + attributes.bytes();
    }
}
