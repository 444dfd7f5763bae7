package dev.lockstep.spring;

import static dev.lockstep.spring.Application.push;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Step;
import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Mode;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Traces in an application that has OpenTelemetry, but no bridge from Micrometer to it. */
class SpringOpenTelemetryIT extends OnSharedServer {
    static class Chain {
        final BlockingQueue<String> traces = new LinkedBlockingQueue<>();
        @Autowired
        private LockstepTemplate lockstep;
        @Value("${queue}")
        private String queue;

        @LockstepListener(queue = "${queue}", group = "g")
        void first(String text) {
            if (text.equals("fails")) {
                throw new IllegalStateException("no payment");
            }
            lockstep.push(queue + "-next", text);
        }

        @LockstepListener(queue = "${queue}-next", group = "g", mode = Mode.REGULAR)
        void second(String text) {
            traces.add(text + " " + Span.current().getSpanContext().getTraceId());
        }
    }

    static class Sdk {
        private final InMemorySpanExporter exported = InMemorySpanExporter.create();

        @Bean
        OpenTelemetry openTelemetry() {
            return OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(exported)).build()).build();
        }

        List<SpanData> finished(int count) {
            return await().until(exported::getFinishedSpanItems, all -> all.size() >= count).stream()
                .sorted(Comparator.comparing(SpanData::getStartEpochNanos)).toList();
        }
    }

    /** Runs in a JVM of its own. */
    public static class WithAgent {
        public static void main(String[] queue) throws InterruptedException {
            try (ConfigurableApplicationContext context = new Application().with("queue", queue[0]).start(Chain.class)) {
                String trace = Request.run(GlobalOpenTelemetry.get(), () -> {
                    push(context, queue[0], "sql");
                    context.getBean(LockstepClient.class).apply(new Step().push(queue[0], "http"));
                });
                for (int i = 0; i < 2; i++) {
                    System.out.println("received " + context.getBean(Chain.class).traces.take().replace(trace, "in the trace"));
                }
                System.out.println("trace " + trace);
            }
        }
    }

    static class Request {
        /** Returns the id of its trace. */
        static String run(OpenTelemetry telemetry, Runnable work) {
            Span request = telemetry.getTracer("test").spanBuilder("request").startSpan();
            Context.root().with(request).wrap(work).run();
            request.end();
            return request.getSpanContext().getTraceId();
        }
    }

    private final TestQueue queue = new TestQueue("retryLimit", 0);
    private final Application application = new Application().with("queue", queue.name());

    @SpringTest
    void aListenerRunsInTheTraceOfItsPushAndMetersStay() {
        application.using("Observation", "Metrics", "SimpleMetricsExport", "CompositeMeterRegistry", "NoopTracer", "MicrometerTracing");
        try (ConfigurableApplicationContext context = application.start(Chain.class, Sdk.class)) {
            Request.run(context.getBean(OpenTelemetry.class), () -> push(context, queue.name(), "sql"));

            List<SpanData> spans = context.getBean(Sdk.class).finished(5);
            String name = queue.name();
            assertEquals(List.of("request", "send " + name, "process " + name, "send " + name + "-next", "process " + name + "-next"),
                spans.stream().map(SpanData::getName).toList());
            IntStream.range(1, 5).forEach(i -> assertEquals(spans.get(i - 1).getSpanId(), spans.get(i).getParentSpanId()));
            assertEquals(List.of(SpanKind.PRODUCER, SpanKind.CONSUMER), List.of(spans.get(1).getKind(), spans.get(2).getKind()));
            assertEquals("g", spans.get(2).getAttributes().get(AttributeKey.stringKey("messaging.consumer.group.name")));
            assertFalse(Span.current().getSpanContext().isValid());
            await().until(() -> context.getBean(MeterRegistry.class).find("messaging.process.duration").timers().size() == 2);
        }
    }

    @SpringTest
    void soItDoesWithoutActuatorAfterAPushOverHttpAndAFailureShows() {
        try (ConfigurableApplicationContext context = application.start(Chain.class, Sdk.class)) {
            Request.run(context.getBean(OpenTelemetry.class),
                () -> context.getBean(LockstepClient.class).apply(new Step().push(queue.name(), "fails")));

            List<SpanData> spans = context.getBean(Sdk.class).finished(2);
            assertEquals(spans.get(0).getTraceId(), spans.get(1).getTraceId());
            assertEquals(StatusCode.ERROR, spans.get(1).getStatus().getStatusCode());
        }
    }

    @SpringTest(BootVersion.THREE)
    @Tag("release")
    void theJavaAgentNeedsNoSetup() throws Exception {
        String agent = Stream.of(BootVersion.resolve("THREE,TOOLS").split(File.pathSeparator))
            .filter(jar -> jar.contains("opentelemetry-javaagent")).findAny().orElseThrow();
        String path = String.join(File.pathSeparator, BootVersion.classPathWithout("micrometer-tracing|opentelemetry-(?!api-\\d|context)"));
        Path log = Path.of(System.getProperty("test.build.directory"), "agent.log");
        ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-javaagent:" + agent, "-cp", path,
            "-Dotel.traces.exporter=console", "-Dotel.metrics.exporter=none", "-Dotel.logs.exporter=none",
            "-Dotel.resource.providers.aws.enabled=false", "-Dotel.resource.providers.gcp.enabled=false",
            "-Dotel.resource.providers.azure.enabled=false", "-Dtest.http.port=" + Integer.getInteger("test.http.port"),
            WithAgent.class.getName(), queue.name()).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("JAVA_TOOL_OPTIONS", ShortRun.LINE);
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), log.toString());
        } finally {
            process.destroyForcibly();
        }
        List<String> lines = Files.readAllLines(log);
        assertEquals(List.of("received http in the trace", "received sql in the trace"),
            lines.stream().filter(line -> line.startsWith("received ")).sorted().toList(), log.toString());
        String trace = lines.stream().filter(line -> line.startsWith("trace ")).findAny().orElseThrow().substring("trace ".length());
        assertEquals(List.of(3L, 4L), Stream.of("'send ", "'process ")
            .map(span -> lines.stream().filter(line -> line.contains(span) && line.contains(trace)).count()).toList(), log.toString());
    }
}
