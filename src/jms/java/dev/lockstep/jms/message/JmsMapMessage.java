package dev.lockstep.jms.message;

import dev.lockstep.internal.TypedJson;
import dev.lockstep.step.Json;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Values by name. */
@NullMarked
public final class JmsMapMessage extends JmsMessage implements MapMessage {
    private final Map<String, @Nullable Object> values = new LinkedHashMap<>();

    static JmsMapMessage of(Json payload) {
        JmsMapMessage message = new JmsMapMessage();
        message.values.putAll(TypedJson.map(payload.tree()));
        return message;
    }

    @Override
    String kind() {
        return "map";
    }

    @Override
    Json payload() {
        return new Json(TypedJson.ofMap(values).toString());
    }

    @Override
    @Nullable Object body() {
        return values.isEmpty() ? null : new LinkedHashMap<>(values);
    }

    @Override
    public void clearBody() {
        super.clearBody();
        values.clear();
    }

    @Override
    public Enumeration<String> getMapNames() {
        return Collections.enumeration(List.copyOf(values.keySet()));
    }

    @Override
    public boolean itemExists(String name) {
        return values.containsKey(name);
    }

    @Override
    public @Nullable Object getObject(String name) throws JMSException {
        return Conversions.ofBody(values.get(name));
    }

    @Override
    public void setObject(String name, @Nullable Object value) throws JMSException {
        requireWritable();
        values.put(Conversions.name(name), Conversions.ofBody(value));
    }

    @Override
    public byte @Nullable [] getBytes(String name) throws JMSException {
        return Conversions.asBytes(getObject(name));
    }

    @Override
    public void setBytes(String name, byte @Nullable [] value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setBytes(String name, byte[] value, int offset, int length) throws JMSException {
        setObject(name, Conversions.part(value, offset, length));
    }

    @Override
    public boolean getBoolean(String name) throws JMSException {
        return Conversions.asBoolean(values.get(name));
    }

    @Override
    public void setBoolean(String name, boolean value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public byte getByte(String name) throws JMSException {
        return Conversions.asByte(values.get(name));
    }

    @Override
    public void setByte(String name, byte value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public short getShort(String name) throws JMSException {
        return Conversions.asShort(values.get(name));
    }

    @Override
    public void setShort(String name, short value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public int getInt(String name) throws JMSException {
        return Conversions.asInt(values.get(name));
    }

    @Override
    public void setInt(String name, int value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public long getLong(String name) throws JMSException {
        return Conversions.asLong(values.get(name));
    }

    @Override
    public void setLong(String name, long value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public float getFloat(String name) throws JMSException {
        return Conversions.asFloat(values.get(name));
    }

    @Override
    public void setFloat(String name, float value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public double getDouble(String name) throws JMSException {
        return Conversions.asDouble(values.get(name));
    }

    @Override
    public void setDouble(String name, double value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public @Nullable String getString(String name) throws JMSException {
        return Conversions.asString(values.get(name));
    }

    @Override
    public void setString(String name, @Nullable String value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public char getChar(String name) throws JMSException {
        return Conversions.asChar(values.get(name));
    }

    @Override
    public void setChar(String name, char value) throws JMSException {
        setObject(name, value);
    }
}
