package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.spring.Program.Start;
import dev.lockstep.spring.ProgramRun.Published;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.testing.Tier;
import jakarta.jms.ConnectionFactory;
import jakarta.persistence.EntityManagerFactory;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/** Generated programs obey the rule of {@link ProgramBooks}. {@code -Dprograms.seed} runs one, and {@code -Dprograms.seeds} more. */
class SpringProgramsIT extends OnSharedServer {
    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class Listeners {
        final Map<Integer, ProgramRun> waiting = new ConcurrentHashMap<>();
        final Set<String> requests = ConcurrentHashMap.newKeySet();

        /** In a transacted session, the next failure would roll a report back, as with any broker. */
        @Bean
        static DefaultJmsListenerContainerFactory jmsListenerContainerFactory(ConnectionFactory factory, JmsTemplate jms,
                @Value("${reports}") boolean reports, @Value("${messages}") String messages) {
            DefaultJmsListenerContainerFactory containers = new DefaultJmsListenerContainerFactory();
            containers.setConnectionFactory(factory);
            containers.setReceiveTimeout(200L);
            containers.setSessionTransacted(!reports);
            if (reports) {
                containers.setErrorHandler(failure -> jms.convertAndSend(messages, ProgramRun.LATEST.get().report()));
            }
            return containers;
        }

        @LockstepListener(queue = "${queue}", group = "g")
        void run(int seed) {
            waiting.remove(seed).runAsListener();
        }

        @JmsListener(destination = "${jms-queue}")
        @SendTo("${messages}")
        String runAndReply(String seed) {
            return waiting.remove(Integer.valueOf(seed)).runAsJmsListener();
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void beforeCommit(Published event) {
            runIf(TransactionPhase.BEFORE_COMMIT, event);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_COMMIT)
        void afterCommit(Published event) {
            runIf(TransactionPhase.AFTER_COMMIT, event);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        void afterRollback(Published event) {
            runIf(TransactionPhase.AFTER_ROLLBACK, event);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
        void afterCompletion(Published event) {
            runIf(TransactionPhase.AFTER_COMPLETION, event);
        }

        private static void runIf(TransactionPhase phase, Published event) {
            if (event.phase() == phase) {
                event.action().run();
            }
        }
    }

    static class Replies {
        @Autowired
        private Listeners listeners;

        @JmsListener(destination = "${requests}")
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public String answer(String request) {
            listeners.requests.add(request);
            return request;
        }
    }

    /** Passes the log on, and notes each report of a loss in the books of the thread's program. */
    private static final class LossReports extends PrintStream {
        LossReports(OutputStream target) {
            super(target, false, StandardCharsets.UTF_8);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (new String(bytes, offset, length, StandardCharsets.UTF_8).contains(ProgramBooks.LOSS_REPORT)) {
                ProgramRun.LATEST.get().books.noteReportedLoss();
            }
            super.write(bytes, offset, length);
        }
    }

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final TestQueue jobs = new TestQueue("retryLimit", 0);
    private final TestQueue jmsJobs = new TestQueue("retryLimit", 0, "ordered", false);
    private final TestQueue newJobs = new TestQueue("retryLimit", 0, "ordered", false);
    private final TestQueue messages = new TestQueue();
    private final Application application = new Application().withJms().with("queue", jobs.name()).with("jms-queue", jmsJobs.name())
        .with("messages", messages.name()).with("requests", messages.name() + "-requests");

    @SpringTest
    void withJdbc() {
        check(0, true, UnaryOperator.identity());
    }

    @SpringTest
    @Tag("release")
    void withJdbcOnARouterWithoutAutocommit() {
        check(1, false, pool -> {
            IsolationLevelDataSourceRouter router = new IsolationLevelDataSourceRouter();
            router.setTargetDataSources(Map.of());
            router.setDefaultTargetDataSource(pool);
            router.afterPropertiesSet();
            return router;
        });
    }

    @SpringTest
    void withJpa() {
        application.withJpa();
        check(2, true, UnaryOperator.identity());
    }

    @SpringTest
    @Tag("release")
    void withJpaOnLazyConnectionsWithoutAutocommit() {
        application.withJpa();
        check(3, false, LazyConnectionDataSourceProxy::new);
    }

    private void check(int series, boolean autoCommit, UnaryOperator<DataSource> wrapper) {
        Row.createTable();
        Note.createTables();
        int count = Integer.getInteger("programs.seeds", Tier.repeats() ? 2500 : 150);
        Integer only = Integer.getInteger("programs.seed");
        int[] seeds = only != null ? new int[] {only} : IntStream.range(0, count).map(n -> series * 1_000_000 + n).toArray();
        boolean reports = series == 0 || series == 3;
        List<ProgramRun> runs;
        Set<String> requests;
        PrintStream console = System.out;
        Logger client = Logger.getLogger("dev.lockstep.client");
        Level level = client.getLevel();
        if (only == null) {
            // most programs log a failure
            client.setLevel(Level.OFF);
        }
        System.setOut(new LossReports(only == null ? OutputStream.nullOutputStream() : console));
        try (ConfigurableApplicationContext context = application.with("spring.datasource.hikari.auto-commit", autoCommit)
                .with("reports", reports).initializedBy(starting -> starting.getBeanFactory().addBeanPostProcessor(wrapping(wrapper)))
                .start(Listeners.class, Replies.class, ProgramRun.Annotated.class)) {
            ProgramRun.Beans beans = beansOf(context, autoCommit);
            runs = run(context, seeds, beans);
            if (beans.hasAutocommitInCallbacks()) {
                assertPlainSpringEndsAlike(context, beans, runs);
            }
            requests = context.getBean(Listeners.class).requests;
        } finally {
            System.setOut(console);
            client.setLevel(level);
        }
        assertRule(runs, requests, reports);
    }

    private static BeanPostProcessor wrapping(UnaryOperator<DataSource> wrapper) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof DataSource pool ? wrapper.apply(pool) : bean;
            }
        };
    }

    private ProgramRun.Beans beansOf(ConfigurableApplicationContext context, boolean autoCommit) {
        EntityManagerFactory jpa = context.getBeanProvider(EntityManagerFactory.class).getIfAvailable();
        JdbcTransactionManager other = new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:other;DB_CLOSE_DELAY=-1"));
        context.getBeanFactory().initializeBean(other, "other");
        return new ProgramRun.Beans(context.getBean(LockstepTemplate.class), context.getBean(JdbcTemplate.class),
            jpa == null ? null : SharedEntityManagerCreator.createSharedEntityManager(jpa),
            context.getBean(PlatformTransactionManager.class), other, context, messages.name(), jpa != null && autoCommit,
            new JmsSenders(context, messages.name()), context.getBean(ProgramRun.Annotated.class));
    }

    /** Runs each request without its messages, and again on transaction managers that are no beans, which the starter never sees. */
    private void assertPlainSpringEndsAlike(ConfigurableApplicationContext context, ProgramRun.Beans beans, List<ProgramRun> runs) {
        TransactionManager manager = new JpaTransactionManager(context.getBean(EntityManagerFactory.class));
        ProxyFactory annotated = new ProxyFactory(new ProgramRun.Annotated());
        annotated.addAdvice(new TransactionInterceptor(manager, new AnnotationTransactionAttributeSource()));
        ProgramRun.Beans plain = new ProgramRun.Beans(null, beans.jdbc(), beans.entities(), (PlatformTransactionManager) manager,
            new JdbcTransactionManager(((JdbcTransactionManager) beans.otherManager()).getDataSource()), context, null, true, null,
            (ProgramRun.Annotated) annotated.getProxy());
        runs.stream().map(run -> run.program).filter(program -> program.start() == Start.REQUEST).forEach(program -> {
            Program quiet = program.withoutMessages(program.seed() + 10_000_000);
            assertEquals(endOf(program.withoutMessages(program.seed() + 20_000_000), plain), endOf(quiet, beans),
                () -> "-Dprograms.seed=" + program.seed() + "\n" + quiet);
        });
    }

    /** The exceptions that the program catches, and the ids of its rows. */
    private static List<List<String>> endOf(Program program, ProgramRun.Beans beans) {
        ProgramRun run = new ProgramRun(program, beans);
        run.runAsRequest();
        return List.of(run.caught, beans.jdbc().queryForList(
            "select split_part(name, '-', 2) from spring_row where name like ? order by 1", String.class, program.seed() + "-%"));
    }

    private List<ProgramRun> run(ConfigurableApplicationContext context, int[] seeds, ProgramRun.Beans beans) {
        boolean hasJpa = beans.entities() != null;
        List<ProgramRun> runs = IntStream.of(seeds).mapToObj(seed -> new ProgramRun(Program.of(seed, hasJpa), beans)).toList();

        Map<Integer, ProgramRun> waiting = context.getBean(Listeners.class).waiting;
        runs.stream().filter(run -> Set.of(Start.LOCKSTEP_LISTENER, Start.JMS_LISTENER).contains(run.program.start())).forEach(run -> {
            waiting.put(run.program.seed(), run);
            (run.program.start() == Start.JMS_LISTENER ? jmsJobs : jobs).push(run.program.seed());
        });
        runs.stream().filter(run -> run.program.start() == Start.REQUEST).forEach(ProgramRun::runAsRequest);
        await().atMost(Duration.ofMinutes(3)).until(() -> waiting.isEmpty() && jobs.depth("g") == 0 && jmsJobs.depth(Ack.QUEUE_MODE) == 0);
        runs.stream().filter(run -> run.program.start() == Start.NEW_JMS_LISTENER).forEach(run -> runInNewListener(context, run));
        return runs;
    }

    private void runInNewListener(ConfigurableApplicationContext context, ProgramRun run) {
        JmsListenerEndpointRegistry registry = context.getBean(JmsListenerEndpointRegistry.class);
        SimpleJmsListenerEndpoint endpoint = new SimpleJmsListenerEndpoint();
        endpoint.setId("program " + run.program.seed());
        endpoint.setDestination(newJobs.name());
        endpoint.setMessageListener(message -> run.runAsListener());
        newJobs.push(run.program.seed());
        registry.registerListenerContainer(endpoint, context.getBean(DefaultJmsListenerContainerFactory.class), true);
        await().until(() -> newJobs.depth(Ack.QUEUE_MODE) == 0);
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        registry.getListenerContainer(endpoint.getId()).stop(() -> stopped.complete(true));
        await().until(stopped::isDone);
    }

    private void assertRule(List<ProgramRun> runs, Set<String> requests, boolean reports) {
        SqlSession.awaitMoved(database, messages.name());
        Set<String> rows = Set.copyOf(Row.names());
        Set<String> sent = new HashSet<>(requests);
        messages.drain("g").forEach(message -> assertTrue(sent.add(message), message + " was sent twice"));
        sent.addAll(database.texts("delete from lockstep.timer where queue_name = ? returning timer_key", messages.name()));
        Set<String> dead = Set.copyOf(database.texts(
            "select payload from lockstep.dead_letter d join lockstep.queue q on q.id = d.queue_id where q.name in (?, ?, ?)",
            jobs.name(), jmsJobs.name(), newJobs.name()));
        assertFalse(runs.size() > 100 && sent.size() < runs.size() / 5, "only " + sent.size() + " messages were stored");

        List<String> broken = new ArrayList<>();
        for (ProgramRun run : runs) {
            run.noteEnd(dead.contains(Integer.toString(run.program.seed())), reports);
            List<String> violations = run.books.violations(rows, sent);
            if (!violations.isEmpty()) {
                broken.add("-Dprograms.seed=" + run.program.seed() + " " + violations + "\n" + run.program);
            }
        }
        broken.sort(Comparator.comparing(text -> text.lines().count()));
        assertTrue(broken.isEmpty(), () -> broken.size() + " of " + runs.size() + " programs broke the rule. The shortest:\n\n"
            + String.join("\n\n", broken.subList(0, Math.min(Integer.getInteger("programs.shown", 5), broken.size()))));
    }
}
