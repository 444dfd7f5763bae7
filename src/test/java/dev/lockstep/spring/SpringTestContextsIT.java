package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.spring.SpringDiscoveryIT.Mails;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.SmartContextLoader;
import org.springframework.test.context.TestContextManager;

/** Spring keeps the application of a test class running for later ones. Meanwhile it must not take the messages of others. */
class SpringTestContextsIT extends OnSharedServer {
    private static TestQueue queue;
    private static TestQueue letters;

    static class Loader implements SmartContextLoader {
        @Override
        public void processContextConfiguration(ContextConfigurationAttributes attributes) {
        }

        @Override
        public ApplicationContext loadContext(MergedContextConfiguration configuration) {
            return new Application().withJms().with("queue", queue.name()).with("letters", letters.name())
                .start(Mails.class, Letters.class);
        }
    }

    static class Letters {
        private final List<String> read = new CopyOnWriteArrayList<>();

        @JmsListener(destination = "${letters}")
        void read(String text) {
            read.add(text);
        }
    }

    @ContextConfiguration(loader = Loader.class)
    static class First {
        @Autowired
        Mails mails;
        @Autowired
        Letters letters;
        @Autowired
        LockstepListeners listeners;
    }

    @ActiveProfiles("other")
    static class Second extends First {
    }

    @SpringTest
    void onlyTheContextOfTheRunningTestsListens() throws Exception {
        queue = new TestQueue();
        letters = new TestQueue();
        First first = new First();
        Second second = new Second();
        TestContextManager earlier = begin(first);
        earlier.afterTestClass();
        TestContextManager later = begin(second);
        try {
            assertFalse(first.listeners.isRunning());
            handle("1", "2", "3", "4");
            later.afterTestClass();

            TestContextManager outer = begin(new First());
            begin(new First()).afterTestClass();
            handle("5", "6");
            outer.afterTestClass();
            assertEquals(List.of(List.of("5", "6"), List.of("1", "2", "3", "4")), List.of(first.mails.get(), second.mails.get()));
            assertEquals(List.of(first.mails.get(), second.mails.get()), List.of(first.letters.read, second.letters.read));
        } finally {
            earlier.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
            later.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
        }
    }

    private static TestContextManager begin(Object test) throws Exception {
        TestContextManager manager = new TestContextManager(test.getClass());
        manager.beforeTestClass();
        manager.prepareTestInstance(test);
        return manager;
    }

    private static void handle(String... texts) {
        queue.pushAll(List.of(texts));
        letters.pushAll(List.of(texts));
        await().until(() -> queue.depth("g") == 0 && letters.depth(Ack.QUEUE_MODE) == 0);
    }
}
