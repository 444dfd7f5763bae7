package dev.lockstep.bench;

import dev.lockstep.testing.Folders;
import dev.lockstep.testing.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import kafka.Kafka;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** A single node of Kafka, which is broker and controller. Like Lockstep's server, it has a JVM of its own and is reached over TCP. */
@NullMarked
final class KafkaBroker implements Steps.Peer {
    private final Path folder = Path.of(System.getProperty("test.build.directory"), "kafka");
    private final Path data = folder.resolve("data");
    private final KafkaSettings settings = new KafkaSettings(FreePorts.next(), FreePorts.next());
    private final Process process;

    KafkaBroker() throws IOException, InterruptedException, ExecutionException {
        Folders.delete(folder);
        Path file = Files.createDirectories(folder).resolve("server.properties");
        try (Writer writer = Files.newBufferedWriter(file)) {
            settings.broker(data).store(writer, null);
        }
        Path log = folder.resolve("broker.log");
        // a heap as Kafka's own start script gives it
        process = Jvm.with(Jvm.CLASS_PATH, "-Xms1g", "-Xmx1g", KafkaBroker.class.getName(), file.toString()).redirectErrorStream(true)
            .redirectOutput(log.toFile()).start();
        try {
            Awaitility.await("Kafka").atMost(Duration.ofMinutes(5)).ignoreExceptions()
                .failFast("the broker has ended; see " + log, () -> !process.isAlive())
                .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), settings.port()).close());
            createTopics();
        } catch (ExecutionException | RuntimeException failure) {
            process.destroyForcibly();
            throw failure;
        }
    }

    private void createTopics() throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(settings.client())) {
            List<NewTopic> topics = KafkaSteps.TOPICS.stream().map(name -> new NewTopic(name, StepLoad.PARTITIONS, (short) 1)).toList();
            admin.createTopics(topics).all().get();
        }
    }

    @Override
    public Steps open(StepLoad load) {
        return new KafkaSteps(settings, load);
    }

    @Override
    public long pid() {
        return process.pid();
    }

    /** Deletes its data, which the kernel would otherwise write to the disk during the next scenario. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        Folders.delete(data);
    }

    /** Formats the storage, and runs the node until the benchmark's JVM ends. */
    public static void main(String[] arguments) throws IOException {
        String[] format = {"format", "--config", arguments[0], "--cluster-id=" + Uuid.randomUuid()};
        int status = StorageTool.execute(format, System.out);
        if (status != 0) {
            System.exit(status);
        }
        Thread.ofPlatform().start(() -> Kafka.main(arguments));
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }
}
