package dev.lockstep.jms.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.lockstep.internal.TypedJson;
import dev.lockstep.step.Json;
import jakarta.jms.JMSException;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.StreamMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Values in a row. A read that fails does not move on. */
@NullMarked
public final class JmsStreamMessage extends JmsMessage implements StreamMessage {
    private final List<@Nullable Object> values = new ArrayList<>();
    private int position;
    /** How much of the current array was read; -1 if its reading has not begun. */
    private int bytesRead = -1;

    static JmsStreamMessage of(Json payload) {
        JsonNode array = payload.tree();
        TypedJson.require(array.isArray(), "an array");
        JmsStreamMessage message = new JmsStreamMessage();
        array.forEach(element -> message.values.add(TypedJson.value(element)));
        return message;
    }

    @Override
    String kind() {
        return "stream";
    }

    @Override
    Json payload() {
        return new Json(JsonNodeFactory.instance.arrayNode().addAll(values.stream().map(TypedJson::of).toList()).toString());
    }

    @Override
    Object body() throws JMSException {
        throw new MessageFormatException("the body of a StreamMessage is read value by value");
    }

    @Override
    public void clearBody() {
        super.clearBody();
        values.clear();
    }

    @Override
    public void reset() {
        bodyReadOnly = true;
        position = 0;
        bytesRead = -1;
    }

    private @Nullable Object current() throws JMSException {
        requireReadable();
        if (position >= values.size()) {
            throw new MessageEOFException("the stream has no more values");
        }
        return values.get(position);
    }

    private @Nullable Object next() throws JMSException {
        Object value = current();
        if (bytesRead >= 0) {
            throw new MessageFormatException("readBytes has not come to the end of its array");
        }
        return value;
    }

    private <T> T passed(T value) {
        position++;
        bytesRead = -1;
        return value;
    }

    @Override
    public int readBytes(byte[] buffer) throws JMSException {
        byte[] bytes = Conversions.asBytes(current());
        if (bytes == null || bytesRead == bytes.length) {
            return passed(-1);
        }
        int from = Math.max(0, bytesRead);
        int count = Math.min(buffer.length, bytes.length - from);
        System.arraycopy(bytes, from, buffer, 0, count);
        bytesRead = from + count;
        return count < buffer.length ? passed(count) : count;
    }

    @Override
    public @Nullable Object readObject() throws JMSException {
        Object value = Conversions.ofBody(next());
        position++;
        return value;
    }

    @Override
    public @Nullable String readString() throws JMSException {
        String value = Conversions.asString(next());
        position++;
        return value;
    }

    @Override
    public boolean readBoolean() throws JMSException {
        return passed(Conversions.asBoolean(next()));
    }

    @Override
    public byte readByte() throws JMSException {
        return passed(Conversions.asByte(next()));
    }

    @Override
    public short readShort() throws JMSException {
        return passed(Conversions.asShort(next()));
    }

    @Override
    public int readInt() throws JMSException {
        return passed(Conversions.asInt(next()));
    }

    @Override
    public long readLong() throws JMSException {
        return passed(Conversions.asLong(next()));
    }

    @Override
    public float readFloat() throws JMSException {
        return passed(Conversions.asFloat(next()));
    }

    @Override
    public double readDouble() throws JMSException {
        return passed(Conversions.asDouble(next()));
    }

    @Override
    public char readChar() throws JMSException {
        return passed(Conversions.asChar(next()));
    }

    @Override
    public void writeObject(@Nullable Object value) throws JMSException {
        requireWritable();
        values.add(Conversions.ofBody(value));
    }

    @Override
    public void writeBytes(byte @Nullable [] value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeBytes(byte[] value, int offset, int length) throws JMSException {
        writeObject(Conversions.part(value, offset, length));
    }

    @Override
    public void writeBoolean(boolean value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeByte(byte value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeShort(short value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeInt(int value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeLong(long value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeFloat(float value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeDouble(double value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeString(@Nullable String value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeChar(char value) throws JMSException {
        writeObject(value);
    }
}
