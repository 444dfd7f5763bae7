package dev.lockstep.jms.message;

import dev.lockstep.internal.TypedJson;
import dev.lockstep.step.Json;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.ObjectMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.Base64;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A serialized object. It stays bytes until the application asks for it. */
@NullMarked
public final class JmsObjectMessage extends JmsMessage implements ObjectMessage {
    private final AllowedClasses allowed;
    private byte @Nullable [] bytes;
    private boolean isOwn;

    public JmsObjectMessage(AllowedClasses allowed) {
        this.allowed = allowed;
    }

    static JmsObjectMessage of(Json payload, AllowedClasses allowed) {
        JmsObjectMessage message = new JmsObjectMessage(allowed);
        message.bytes = payload.text().equals("null") ? null : TypedJson.bytes(payload.tree());
        return message;
    }

    @Override
    String kind() {
        return "object";
    }

    @Override
    Json payload() {
        return bytes == null ? super.payload() : Json.checked('"' + Base64.getEncoder().encodeToString(bytes) + '"');
    }

    @Override
    @Nullable Object body() throws JMSException {
        return getObject();
    }

    @Override
    public void clearBody() {
        super.clearBody();
        bytes = null;
    }

    @Override
    public @Nullable Serializable getObject() throws JMSException {
        return bytes == null ? null : allowed.read(bytes, isOwn);
    }

    @Override
    public void setObject(@Nullable Serializable object) throws JMSException {
        requireWritable();
        ByteArrayOutputStream serialized = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(serialized)) {
            out.writeObject(object);
        } catch (IOException e) {
            throw Failures.because(new MessageFormatException("the object cannot be serialized: " + e), e);
        }

        bytes = object == null ? null : serialized.toByteArray();
        isOwn = true;
    }
}
