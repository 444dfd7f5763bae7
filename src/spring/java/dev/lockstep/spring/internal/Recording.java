package dev.lockstep.spring.internal;

import dev.lockstep.spring.RecordedPushes;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ListableBeanFactory;

/** Tells whether an application runs without a server, and only records its pushes. */
@NullMarked
public final class Recording {
    private Recording() {
    }

    public static boolean isIn(ListableBeanFactory beans) {
        return beans.getBeanNamesForType(RecordedPushes.class, true, false).length > 0;
    }
}
