package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Ack;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A {@code @Transactional} method keeps its isolation under a listener that declares no transaction. */
class SpringIsolationIT extends OnSharedServer {
    /** Each method returns the level at which it has run. */
    static class Bank {
        @Autowired
        private JdbcTemplate jdbc;

        @Transactional
        public String usual() {
            return jdbc.queryForObject("show transaction_isolation", String.class);
        }

        @Transactional(isolation = Isolation.SERIALIZABLE)
        public String strict() {
            return usual();
        }

        @Transactional(isolation = Isolation.REPEATABLE_READ, noRollbackFor = RuntimeException.class)
        public String lenient() {
            return usual();
        }

        @Transactional(isolation = Isolation.SERIALIZABLE, propagation = Propagation.REQUIRES_NEW)
        public String apart() {
            return usual();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public String around(Supplier<String> inner) {
            return inner.get();
        }
    }

    /** A circular reference makes Spring create the proxy early. */
    static class Branch extends Bank {
        @Autowired
        Branch self;
    }

    public interface Accounts {
        long count();
    }

    /** Writes a row with its script and the level that the script has seen. */
    static class Teller {
        private final List<String> calls = new CopyOnWriteArrayList<>();
        @Autowired
        private ApplicationContext context;

        public List<String> calls() {
            return calls;
        }

        void handle(String script) {
            calls.add(script);
            String level = levelOf(script, context.getBean(Bank.class));
            context.getBean(JdbcTemplate.class).update("insert into spring_row (name) values (?)", script + ": " + level);
        }

        private String levelOf(String script, Bank bank) {
            return switch (script) {
                case "strict" -> bank.strict();
                case "apart" -> bank.apart();
                case "inner" -> bank.around(bank::strict);
                case "caught" -> caught(bank);
                case "other" -> new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:other")))
                    .execute(status -> bank.strict());
                case "callback" -> inCallback(bank);
                case "repository" -> context.getBean(Accounts.class).count() + " " + bank.usual();
                default -> bank.usual();
            };
        }

        private static String caught(Bank bank) {
            try {
                return bank.lenient();
            } catch (IllegalStateException e) {
                return "swallowed";
            }
        }

        private String inCallback(Bank bank) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    calls.add("after the commit: " + bank.strict());
                }
            });
            return bank.usual();
        }
    }

    static class OfJms extends Teller {
        @JmsListener(destination = "${jobs}")
        public void run(String script) {
            handle(script);
        }
    }

    static class OfLockstep extends Teller {
        @LockstepListener(queue = "${jobs}", retryDelay = "1ms")
        public void run(String script) {
            handle(script);
        }
    }

    static class Declaring extends Teller {
        @JmsListener(destination = "${jobs}")
        @Transactional
        public void run(String script) {
            handle(script);
        }
    }

    static class Fallback {
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor fallback() {
            NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
                try {
                    return call.proceed();
                } catch (IllegalStateException e) {
                    return null;
                }
            });
            advisor.setMappedName("run");
            advisor.setClassFilter(Teller.class::isAssignableFrom);
            return advisor;
        }
    }

    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class Entities {
    }

    private static final List<Class<? extends Teller>> LISTENERS = List.of(OfJms.class, OfLockstep.class);

    private TestQueue jobs;

    private Application application(int retryLimit) {
        Row.createTable();
        jobs = new TestQueue("ordered", false, "retryLimit", retryLimit);
        return new Application().withJms().with("jobs", jobs.name());
    }

    /** Runs the scripts one after the other, and returns the rows. */
    private List<String> run(String... scripts) {
        for (String script : scripts) {
            jobs.push(script);
            await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
        }
        return Row.names();
    }

    private void assertDeadFor(String... levels) {
        List<String> errors = jobs.deadLetters().stream().map(dead -> dead.path("errorMessage").asText()).toList();
        assertEquals(levels.length, errors.size(), errors::toString);
        for (String level : levels) {
            assertTrue(errors.toString().contains("@Transactional(isolation = " + level + ")"), errors::toString);
        }
    }

    @SpringTest
    void theRetryHasTheLevelThatAMethodAsksFor() {
        for (Class<? extends Teller> listener : LISTENERS) {
            try (ConfigurableApplicationContext context = application(1).start(listener, Bank.class)) {
                assertEquals(List.of("before: read committed", "later: serializable", "strict: serializable"),
                    run("before", "strict", "later"));
                assertEquals(List.of("before", "strict", "strict", "later"), context.getBean(Teller.class).calls());
            }
        }
    }

    @SpringTest
    void theAttemptCountsEvenIfTheListenerOrAdviceCatchesTheRefusal() {
        for (Class<? extends Teller> listener : LISTENERS) {
            try (ConfigurableApplicationContext context = application(0).start(listener, Bank.class, Fallback.class)) {
                assertEquals(List.of(), run("caught", "other"));
                assertEquals(List.of("caught", "other"), context.getBean(Teller.class).calls());
                assertDeadFor("REPEATABLE_READ", "SERIALIZABLE");
            }
        }
    }

    @SpringTest
    void whatDoesNotJoinTheImplicitTransactionIsLeftAlone() {
        try (ConfigurableApplicationContext context = application(0).start(OfJms.class, Bank.class)) {
            assertEquals(List.of("apart: serializable", "callback: read committed", "inner: read committed", "later: read committed"),
                run("apart", "inner", "callback", "later"));
            assertTrue(context.getBean(Teller.class).calls().contains("after the commit: read committed"));
        }
        try (ConfigurableApplicationContext context = application(0).start(Declaring.class, Bank.class)) {
            assertEquals(List.of("strict: read committed"), run("strict"));
            assertEquals(List.of("strict"), context.getBean(Teller.class).calls());
        }
        try (ConfigurableApplicationContext context = application(0)
                .with("spring.datasource.hikari.transaction-isolation", "TRANSACTION_SERIALIZABLE").start(OfJms.class, Bank.class)) {
            assertEquals(List.of("strict: serializable"), run("strict"));
            assertEquals(List.of("strict"), context.getBean(Teller.class).calls());
        }
    }

    @SpringTest
    void aBeanWithACircularReferenceIsSeen() {
        try (ConfigurableApplicationContext context =
                application(1).with("spring.main.allow-circular-references", true).start(OfJms.class, Branch.class)) {
            assertEquals(List.of("strict: serializable"), run("strict"));
            assertEquals(List.of("strict", "strict"), context.getBean(Teller.class).calls());
        }
    }

    @SpringTest
    void aRepositoryOfSpringDataIsSeen() throws Exception {
        Note.createTables();
        Class<?> repository = BootVersion.compile("dev.lockstep.spring.StrictRepository", UnaryOperator.identity());
        try (ConfigurableApplicationContext context =
                application(1).withJpa().start(OfJms.class, Bank.class, Entities.class, repository)) {
            assertEquals(List.of("repository: 0 serializable"), run("repository"));
            assertEquals(List.of("repository", "repository"), context.getBean(Teller.class).calls());
        }
    }
}
