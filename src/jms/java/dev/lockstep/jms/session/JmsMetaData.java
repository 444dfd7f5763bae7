package dev.lockstep.jms.session;

import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Transport;
import dev.lockstep.jms.message.MessageMapping;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.JMSException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What this provider says of itself. */
@NullMarked
public final class JmsMetaData implements ConnectionMetaData {
    private final Provider provider;

    JmsMetaData(Provider provider) {
        this.provider = provider;
    }

    public Transport transport() {
        return provider.transport();
    }

    @Override
    public String getJMSVersion() {
        return getJMSMajorVersion() + "." + getJMSMinorVersion();
    }

    @Override
    public int getJMSMajorVersion() {
        return 3;
    }

    @Override
    public int getJMSMinorVersion() {
        return 1;
    }

    /** Asks the server, because health checks read this. The versions do not: a pool that cannot read them assumes JMS 1.1 for good. */
    @Override
    public String getJMSProviderName() throws JMSException {
        provider.probe();
        return "Lockstep";
    }

    @Override
    public String getProviderVersion() {
        return getProviderMajorVersion() + "." + getProviderMinorVersion();
    }

    @Override
    public int getProviderMajorVersion() {
        return 1;
    }

    @Override
    public int getProviderMinorVersion() {
        return 0;
    }

    @Override
    public Enumeration<String> getJMSXPropertyNames() {
        return Collections.enumeration(List.of(MessageMapping.GROUP, "JMSXGroupSeq", MessageMapping.DELIVERY_COUNT));
    }
}
