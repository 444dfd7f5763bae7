package dev.lockstep.testing.relay;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A message of PostgreSQL's protocol. Each character of its body is one byte. */
record WireMessage(char type, String body) {
    static WireMessage read(DataInputStream in) throws IOException {
        char type = (char) in.readUnsignedByte();
        byte[] body = new byte[in.readInt() - Integer.BYTES];
        in.readFully(body);
        return new WireMessage(type, new String(body, StandardCharsets.ISO_8859_1));
    }

    /** Reads on until a message has one of the types, and adds all to the list. */
    static List<WireMessage> readThrough(String lastTypes, List<WireMessage> messages, DataInputStream in) throws IOException {
        while (lastTypes.indexOf(messages.get(messages.size() - 1).type) < 0) {
            messages.add(read(in));
        }
        return messages;
    }

    static void send(List<WireMessage> messages, DataOutputStream out) throws IOException {
        for (WireMessage message : messages) {
            message.write(out);
        }
        out.flush();
    }

    void write(DataOutputStream out) throws IOException {
        out.writeByte(type);
        out.writeInt(body.length() + Integer.BYTES);
        out.write(body.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** One of the strings with which the body begins. */
    String string(int index) {
        return body.split("\0", index + 2)[index];
    }
}
