package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_READ_COMMITTED;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_REPEATABLE_READ;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_SERIALIZABLE;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import dev.lockstep.step.Ack;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Mode;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A listener that declares no transaction does not start if it can reach a template that would lose its isolation. */
class SpringTemplateIsolationIT extends OnSharedServer {
    private static final String SERIALIZABLE = "@Transactional(isolation = SERIALIZABLE)";

    abstract static class Bank {
        @Autowired
        private JdbcTemplate jdbc;

        abstract TransactionTemplate template();

        /** Writes a row with the level at which it has run. */
        public void book() {
            template().executeWithoutResult(_ -> jdbc.update("insert into spring_row (name)"
                + " values (? || ': ' || current_setting('transaction_isolation'))", getClass().getSimpleName()));
        }

        /** Gives the bean a proxy. */
        @Transactional
        public void audit() {
        }
    }

    @Component("bank")
    static class Configured extends Bank {
        private final TransactionTemplate transactions;

        Configured(PlatformTransactionManager manager, @Value("${level:SERIALIZABLE}") String level,
                   @Value("${propagation:REQUIRED}") String propagation) {
            transactions = new TransactionTemplate(manager);
            transactions.setIsolationLevelName("ISOLATION_" + level);
            transactions.setPropagationBehaviorName("PROPAGATION_" + propagation);
        }

        @Override
        TransactionTemplate template() {
            return transactions;
        }
    }

    static class Injected extends Bank {
        @Autowired
        private TransactionTemplate transactions;

        @Override
        TransactionTemplate template() {
            return transactions;
        }
    }

    static class StrictBean {
        @Bean
        TransactionTemplate strictTemplate(PlatformTransactionManager manager) {
            TransactionTemplate template = new TransactionTemplate(manager);
            template.setIsolationLevel(ISOLATION_REPEATABLE_READ);
            return template;
        }
    }

    /** Its harmless field says nothing about the template that a call creates. */
    static class Local extends Bank {
        @Autowired
        private TransactionTemplate usual;

        @Override
        TransactionTemplate template() {
            TransactionTemplate template = new TransactionTemplate(usual.getTransactionManager());
            template.setIsolationLevel(Isolation.REPEATABLE_READ.value());
            return template;
        }
    }

    /** At the start, its field still has the default level. */
    static class Late extends Injected {
        @Override
        public void book() {
            template().setIsolationLevel(ISOLATION_SERIALIZABLE);
            super.book();
        }
    }

    static class Computed extends Injected {
        void bookAt(int level) {
            TransactionTemplate template = new TransactionTemplate(template().getTransactionManager());
            template.setIsolationLevel(level > 0 ? level : ISOLATION_READ_COMMITTED);
            template.executeWithoutResult(_ -> book());
        }
    }

    static class Apart extends Injected {
        @Override
        TransactionTemplate template() {
            TransactionTemplate template = new TransactionTemplate(super.template().getTransactionManager());
            template.setIsolationLevel(ISOLATION_SERIALIZABLE);
            template.setPropagationBehavior(PROPAGATION_REQUIRES_NEW);
            return template;
        }
    }

    static class Usual extends Injected {
        @Override
        TransactionTemplate template() {
            TransactionTemplate template = new TransactionTemplate(super.template().getTransactionManager());
            template.setIsolationLevel(ISOLATION_READ_COMMITTED);
            return template;
        }
    }

    static class Elsewhere extends Bank {
        private final TransactionTemplate transactions =
            new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:other")));

        Elsewhere() {
            transactions.setIsolationLevel(ISOLATION_SERIALIZABLE);
        }

        @Override
        TransactionTemplate template() {
            return transactions;
        }
    }

    @Component("teller")
    record Teller(List<Bank> banks) {
        void serve() {
            banks.forEach(Bank::book);
        }
    }

    record OfLockstep(Teller teller) {
        @LockstepListener(queue = "${jobs}")
        void run() {
            teller.serve();
        }
    }

    record OfJms(Teller teller) {
        @JmsListener(destination = "${jobs}")
        void run() {
            teller.serve();
        }
    }

    record InContainer(Teller teller) implements MessageListener {
        @Override
        public void onMessage(Message message) {
            teller.serve();
        }
    }

    static class Container {
        @Bean
        DefaultMessageListenerContainer container(ConnectionFactory factory, Teller teller, @Value("${jobs}") String jobs) {
            DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
            container.setConnectionFactory(factory);
            container.setDestinationName(jobs);
            container.setMessageListener(new InContainer(teller));
            return container;
        }
    }

    record WithProvider(ObjectProvider<Bank> bank) {
        @LockstepListener(queue = "${jobs}")
        void run() {
            bank.getObject().book();
        }
    }

    static class WithLazyBank {
        @Autowired
        @Lazy
        private Bank bank;

        @LockstepListener(queue = "${jobs}")
        void run() {
            bank.book();
        }
    }

    static class Declaring {
        @Autowired
        private Teller teller;

        @LockstepListener(queue = "${jobs}")
        @Transactional(isolation = Isolation.SERIALIZABLE)
        public void run() {
            teller.serve();
        }
    }

    record Regular(Teller teller) {
        @LockstepListener(queue = "${jobs}", mode = Mode.REGULAR)
        void run() {
            teller.serve();
        }
    }

    record Unrelated(JdbcTemplate jdbc) {
        @LockstepListener(queue = "${jobs}")
        void run() {
            jdbc.update("insert into spring_row (name) values ('unrelated')");
        }
    }

    /** Spring counts this class and the bank among the dependencies of the listener, but injects neither. */
    record Neighbours(Bank bank) {
        @Bean
        @DependsOn("bank")
        Unrelated unrelated(JdbcTemplate jdbc) {
            return new Unrelated(jdbc);
        }
    }

    private TestQueue jobs;

    private Application application() {
        Row.createTable();
        jobs = new TestQueue();
        return new Application().withJms().with("jobs", jobs.name());
    }

    private static void assertRefused(Application application, List<Class<?>> beans, String... texts) {
        RuntimeException refusal =
            assertThrows(RuntimeException.class, () -> application.start(beans.toArray(Class<?>[]::new)).close(), beans::toString);
        Stream.of(texts).forEach(text -> Application.assertSays(text, refusal));
    }

    private List<String> rowsOf(Application application, Class<?>... beans) {
        try (ConfigurableApplicationContext _ = application.start(beans)) {
            jobs.push("job");
            await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
            return Row.names();
        }
    }

    @SpringTest
    void eachKindOfListenerIsRefused() {
        assertAll(Stream.of(OfLockstep.class, OfJms.class, Container.class).map(listener -> () ->
            assertRefused(application(), List.of(listener, Teller.class, Configured.class), "the bean bank", "Configured.transactions",
                "teller -> bank", SERIALIZABLE)));
    }

    @SpringTest
    void aTemplateIsFoundWhereverItGetsItsLevel() {
        String repeatable = "@Transactional(isolation = REPEATABLE_READ)";
        assertAll(
            () -> assertRefused(application(), List.of(OfLockstep.class, Teller.class, Injected.class, StrictBean.class),
                "the bean strictTemplate", repeatable),
            () -> assertRefused(application(), List.of(OfLockstep.class, Teller.class, Local.class), "Local.template()", repeatable),
            () -> assertRefused(application(), List.of(OfLockstep.class, Teller.class, Late.class), "Late.book()", SERIALIZABLE),
            () -> assertRefused(application(), List.of(OfLockstep.class, Teller.class, Computed.class), "Computed.bookAt()", SERIALIZABLE),
            () -> assertRefused(application().with("propagation", "NESTED"), List.of(OfLockstep.class, Teller.class, Configured.class),
                SERIALIZABLE));
    }

    @SpringTest
    void aBeanThatIsInjectedLazilyIsReached() {
        assertAll(Stream.of(WithProvider.class, WithLazyBank.class).map(listener -> () ->
            assertRefused(application(), List.of(listener, Configured.class), "the bean bank", SERIALIZABLE)));
    }

    @SpringTest
    void templatesThatKeepTheirLevelAreLeftAlone() {
        assertEquals(List.of("Apart: serializable", "Configured: serializable", "Elsewhere: read committed", "Usual: read committed"),
            rowsOf(application().with("propagation", "REQUIRES_NEW"), OfLockstep.class, Teller.class, Configured.class, Apart.class,
                Usual.class, Elsewhere.class));
        assertEquals(List.of("Configured: read committed"),
            rowsOf(application().with("level", "READ_COMMITTED"), OfJms.class, Teller.class, Configured.class));
    }

    @SpringTest
    void theAnnotationOrThePoolGivesTheLevelAndRegularModeNeedsNeither() {
        List<String> strict = List.of("Configured: serializable");
        assertEquals(strict, rowsOf(application(), Declaring.class, Teller.class, Configured.class));
        assertEquals(strict, rowsOf(application().with("spring.datasource.hikari.transaction-isolation", "TRANSACTION_SERIALIZABLE"),
            OfLockstep.class, Teller.class, Configured.class));
        assertEquals(strict, rowsOf(application(), Regular.class, Teller.class, Configured.class));
    }

    @SpringTest
    void aTemplateThatTheListenerCannotReachIsLeftAlone() {
        assertEquals(List.of("unrelated"), rowsOf(application(), Neighbours.class, Configured.class, StrictBean.class));
    }
}
