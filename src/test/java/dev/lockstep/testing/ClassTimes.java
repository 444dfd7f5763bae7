package dev.lockstep.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records how long each class of the integration tests takes, for {@code src/build/TestCosts.java}. That includes its set-up, such as a
 * server's start, and its nested classes.
 */
public final class ClassTimes implements TestExecutionListener {
    private long start;

    @Override
    public void executionStarted(TestIdentifier test) {
        if (isTopLevelClass(test)) {
            start = System.currentTimeMillis();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String folder = System.getProperty("test.build.directory");
        if (folder == null || !isTopLevelClass(test)) {
            return;
        }
        try {
            Path times = Files.createDirectories(Path.of(folder, "class-times"));
            Files.writeString(times.resolve(test.getUniqueIdObject().getLastSegment().getValue()),
                start + " " + System.currentTimeMillis());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isTopLevelClass(TestIdentifier test) {
        return test.getUniqueIdObject().getLastSegment().getType().equals("class");
    }
}
