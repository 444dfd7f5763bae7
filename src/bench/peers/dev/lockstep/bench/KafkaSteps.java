package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** Steps as transactions of Kafka. The scenarios share the topics and the group, so each goes on where the last one has ended. */
@NullMarked
final class KafkaSteps implements Steps {
    static final String SOURCE = "source";
    static final String FOLLOW_UPS = "follow-ups";
    static final String STATE = "state";
    static final List<String> TOPICS = List.of(SOURCE, FOLLOW_UPS, STATE);
    /** How soon an idle worker sees that it should stop. A message ends the wait at once. */
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int CHECKED_PER_POLL = 10_000;

    private final KafkaSettings settings;
    private final StepLoad load;
    private final List<KafkaWorker> workers;
    /** A push needs no transaction. */
    private final KafkaProducer<String, String> pusher;
    private final KafkaConsumer<String, String> checker;

    KafkaSteps(KafkaSettings settings, StepLoad load) {
        this.settings = settings;
        this.load = load;
        workers = IntStream.range(0, StepLoad.WORKERS).mapToObj(worker -> new KafkaWorker(settings, load, "worker-" + worker,
            partitions(SOURCE, load).stream().filter(one -> workerOf(one.partition()) == worker).toList())).toList();
        pusher = new KafkaProducer<>(settings.producer());
        checker = new KafkaConsumer<>(settings.consumer(CHECKED_PER_POLL));
        checker.assign(partitions(FOLLOW_UPS, load));
        endsOfFollowUps().forEach(checker::seek);
    }

    /** Includes the transactions whose markers are still under way. */
    private Map<TopicPartition, Long> endsOfFollowUps() {
        Properties uncommitted = settings.consumer(1);
        uncommitted.put("isolation.level", "read_uncommitted");
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(uncommitted)) {
            return consumer.endOffsets(partitions(FOLLOW_UPS, load));
        }
    }

    private static List<TopicPartition> partitions(String topic, StepLoad load) {
        return IntStream.range(0, load.partitions()).mapToObj(number -> new TopicPartition(topic, number)).toList();
    }

    private static int workerOf(int partition) {
        return partition % StepLoad.WORKERS;
    }

    @Override
    public void push(int first, int count) throws InterruptedException, ExecutionException {
        List<Future<RecordMetadata>> sent = IntStream.range(first, first + count)
            .mapToObj(number -> pusher.send(new ProducerRecord<>(SOURCE, load.partitionOf(number), null, StepLoad.payload(number))))
            .toList();
        pusher.flush();
        for (Future<RecordMetadata> one : sent) {
            one.get();
        }
    }

    @Override
    public AutoCloseable start(IntConsumer onStep) {
        return new Loops(workers.stream().<Runnable>map(worker -> () -> {
            ConsumerRecords<String, String> messages = worker.poll(POLL);
            if (!messages.isEmpty()) {
                onStep.accept(messages.count());
                worker.commit(messages);
            }
        }).toList());
    }

    @Override
    public Runnable take(int number) {
        KafkaWorker worker = workers.get(workerOf(load.partitionOf(number)));
        ConsumerRecords<String, String> messages = worker.poll(PATIENCE);
        assertEquals(1, messages.count(), "waiting messages");
        return () -> worker.commit(messages);
    }

    @Override
    public void readFollowUps(Consumer<String> reader) {
        Map<TopicPartition, Long> ends = endsOfFollowUps();
        Awaitility.await("the follow-ups").atMost(PATIENCE).pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
            checker.poll(POLL).forEach(message -> reader.accept(message.value()));
            return ends.entrySet().stream().allMatch(end -> checker.position(end.getKey()) >= end.getValue());
        });
    }

    @Override
    public long left() {
        List<TopicPartition> source = partitions(SOURCE, load);
        long acked = checker.committed(Set.copyOf(source)).values().stream().filter(Objects::nonNull)
            .mapToLong(OffsetAndMetadata::offset).sum();
        return checker.endOffsets(source).values().stream().mapToLong(Long::longValue).sum() - acked;
    }

    @Override
    public void close() {
        workers.forEach(KafkaWorker::close);
        pusher.close();
        checker.close();
    }
}
