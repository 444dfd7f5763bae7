package dev.lockstep.client.internal;

import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.NullMarked;

/** The transactions of a framework, which no call over HTTP can join. A library for that framework provides this service. */
@NullMarked
public interface FrameworkTransactions {
    List<FrameworkTransactions> ALL = ServiceLoader.load(FrameworkTransactions.class, FrameworkTransactions.class.getClassLoader())
        .stream().map(ServiceLoader.Provider::get).toList();

    /** Throws an {@link IllegalStateException} that names the remedy, if this thread's transaction can still roll back. */
    void refuseApplyAtCommit();
}
