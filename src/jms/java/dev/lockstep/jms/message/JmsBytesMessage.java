package dev.lockstep.jms.message;

import dev.lockstep.internal.TypedJson;
import dev.lockstep.step.Json;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Bytes. A read that fails does not move on. */
@NullMarked
public final class JmsBytesMessage extends JmsMessage implements BytesMessage {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private ByteArrayInputStream unread = new ByteArrayInputStream(new byte[0]);

    private interface Read<T> {
        T from(DataInputStream in) throws IOException;
    }

    private interface Write {
        void to(DataOutputStream out) throws IOException;
    }

    static JmsBytesMessage of(Json payload) {
        JmsBytesMessage message = new JmsBytesMessage();
        message.written.writeBytes(TypedJson.bytes(payload.tree()));
        message.reset();
        return message;
    }

    @Override
    String kind() {
        return "bytes";
    }

    @Override
    Json payload() {
        return Json.checked('"' + Base64.getEncoder().encodeToString(written.toByteArray()) + '"');
    }

    @Override
    @Nullable Object body() {
        return written.size() == 0 ? null : written.toByteArray();
    }

    @Override
    public <T> @Nullable T getBody(Class<T> wanted) throws JMSException {
        reset();
        return super.getBody(wanted);
    }

    @Override
    public void clearBody() {
        super.clearBody();
        written.reset();
    }

    @Override
    public void reset() {
        bodyReadOnly = true;
        unread = new ByteArrayInputStream(written.toByteArray());
    }

    @Override
    public long getBodyLength() throws JMSException {
        requireReadable();
        return written.size();
    }

    private <T> T read(Read<T> value) throws JMSException {
        requireReadable();
        unread.mark(0);
        try {
            return value.from(new DataInputStream(unread));
        } catch (IOException e) {
            unread.reset();
            throw e instanceof EOFException ? new MessageEOFException("the body has no more bytes")
                : Failures.because(new MessageFormatException(e.getMessage()), e);
        }
    }

    private void write(Write value) throws JMSException {
        requireWritable();
        try {
            value.to(new DataOutputStream(written));
        } catch (IOException e) {
            throw Failures.because(new MessageFormatException(e.getMessage()), e);
        }
    }

    @Override
    public boolean readBoolean() throws JMSException {
        return read(DataInput::readBoolean);
    }

    @Override
    public void writeBoolean(boolean value) throws JMSException {
        write(out -> out.writeBoolean(value));
    }

    @Override
    public byte readByte() throws JMSException {
        return read(DataInput::readByte);
    }

    @Override
    public void writeByte(byte value) throws JMSException {
        write(out -> out.writeByte(value));
    }

    @Override
    public short readShort() throws JMSException {
        return read(DataInput::readShort);
    }

    @Override
    public void writeShort(short value) throws JMSException {
        write(out -> out.writeShort(value));
    }

    @Override
    public int readInt() throws JMSException {
        return read(DataInput::readInt);
    }

    @Override
    public void writeInt(int value) throws JMSException {
        write(out -> out.writeInt(value));
    }

    @Override
    public long readLong() throws JMSException {
        return read(DataInput::readLong);
    }

    @Override
    public void writeLong(long value) throws JMSException {
        write(out -> out.writeLong(value));
    }

    @Override
    public float readFloat() throws JMSException {
        return read(DataInput::readFloat);
    }

    @Override
    public void writeFloat(float value) throws JMSException {
        write(out -> out.writeFloat(value));
    }

    @Override
    public double readDouble() throws JMSException {
        return read(DataInput::readDouble);
    }

    @Override
    public void writeDouble(double value) throws JMSException {
        write(out -> out.writeDouble(value));
    }

    @Override
    public char readChar() throws JMSException {
        return read(DataInput::readChar);
    }

    @Override
    public void writeChar(char value) throws JMSException {
        write(out -> out.writeChar(value));
    }

    @Override
    public int readUnsignedByte() throws JMSException {
        return read(DataInput::readUnsignedByte);
    }

    @Override
    public int readUnsignedShort() throws JMSException {
        return read(DataInput::readUnsignedShort);
    }

    @Override
    public String readUTF() throws JMSException {
        return read(DataInput::readUTF);
    }

    @Override
    public void writeUTF(String value) throws JMSException {
        write(out -> out.writeUTF(value));
    }

    @Override
    public int readBytes(byte[] buffer) throws JMSException {
        return readBytes(buffer, buffer.length);
    }

    @Override
    public int readBytes(byte[] buffer, int length) throws JMSException {
        return read(in -> in.read(buffer, 0, length));
    }

    @Override
    public void writeBytes(byte[] value) throws JMSException {
        write(out -> out.write(value));
    }

    @Override
    public void writeBytes(byte[] value, int offset, int length) throws JMSException {
        write(out -> out.write(value, offset, length));
    }

    @Override
    public void writeObject(Object value) throws JMSException {
        Objects.requireNonNull(value, "a BytesMessage cannot hold null");
        switch (value) {
            case byte[] typed -> writeBytes(typed);
            case String typed -> writeUTF(typed);
            case Boolean typed -> writeBoolean(typed);
            case Character typed -> writeChar(typed);
            case Byte typed -> writeByte(typed);
            case Short typed -> writeShort(typed);
            case Integer typed -> writeInt(typed);
            case Long typed -> writeLong(typed);
            case Float typed -> writeFloat(typed);
            case Double typed -> writeDouble(typed);
            default -> throw new MessageFormatException("a BytesMessage cannot hold a " + value.getClass().getName());
        }
    }
}
