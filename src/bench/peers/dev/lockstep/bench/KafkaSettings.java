package dev.lockstep.bench;

import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.NullMarked;

/**
 * How Kafka is tuned for many small transactions. As by default, it syncs no commit to the disk. To try another value, set a system
 * property such as {@code bench.kafka.producer.linger.ms}, or one with {@code broker} or {@code consumer}.
 */
@NullMarked
record KafkaSettings(int port, int controllerPort) {
    /**
     * A commit returns before its markers are written, and until then the producer's next transaction gets CONCURRENT_TRANSACTIONS. By
     * default the broker then waits 20 ms and the producer 100 ms, which is many times a transaction's length.
     */
    private static final String BACKOFF_MILLIS = "2";
    private static final String GIGABYTE = Integer.toString(1 << 30);

    Properties broker(Path data) {
        Properties all = new Properties();
        all.put("process.roles", "broker,controller");
        all.put("node.id", "1");
        all.put("listeners", "PLAINTEXT://" + address(port) + ",CONTROLLER://" + address(controllerPort));
        all.put("controller.listener.names", "CONTROLLER");
        all.put("controller.quorum.voters", "1@" + address(controllerPort));
        all.put("log.dirs", data.toString());
        // a single copy, as in PostgreSQL
        all.put("offsets.topic.replication.factor", "1");
        all.put("transaction.state.log.replication.factor", "1");
        all.put("transaction.state.log.min.isr", "1");
        // a group uses one partition, however many there are
        all.put("offsets.topic.num.partitions", "1");
        // appends to a partition wait for each other, and with the default few producers share one
        all.put("transaction.state.log.num.partitions", "50");
        all.put("add.partitions.to.txn.retry.backoff.ms", BACKOFF_MILLIS);
        // no segment fills, so no compaction takes CPU from either side
        all.put("offsets.topic.segment.bytes", GIGABYTE);
        all.put("transaction.state.log.segment.bytes", GIGABYTE);
        return overridden("broker", all);
    }

    Properties producer() {
        Properties all = client();
        all.put("key.serializer", StringSerializer.class.getName());
        all.put("value.serializer", StringSerializer.class.getName());
        // a commit or a flush sends at once, so this delays nothing, and keeps the records of a transaction in one request
        all.put("linger.ms", "100");
        all.put("retry.backoff.ms", BACKOFF_MILLIS);
        all.put("retry.backoff.max.ms", "20");
        return overridden("producer", all);
    }

    Properties consumer(int perPoll) {
        Properties all = client();
        all.put("key.deserializer", StringDeserializer.class.getName());
        all.put("value.deserializer", StringDeserializer.class.getName());
        all.put("group.id", "steps");
        all.put("isolation.level", "read_committed");
        all.put("enable.auto.commit", "false");
        all.put("auto.offset.reset", "earliest");
        // this consumer fetches on the worker's thread, and the newer one hands each poll over to a second thread
        all.put("group.protocol", "classic");
        // it limits a transaction, but not a fetch: the consumer still prefetches up to a megabyte of each partition
        all.put("max.poll.records", Integer.toString(perPoll));
        // the first byte ends a fetch's wait, so a shorter wait would only add empty fetches
        all.put("fetch.min.bytes", "1");
        all.put("fetch.max.wait.ms", "500");
        return overridden("consumer", all);
    }

    Properties client() {
        Properties all = new Properties();
        all.put("bootstrap.servers", address(port));
        // nobody reads the clients' metrics
        all.put("enable.metrics.push", "false");
        return all;
    }

    private static String address(int port) {
        return "localhost:" + port;
    }

    private static Properties overridden(String role, Properties all) {
        String prefix = "bench.kafka." + role + ".";
        System.getProperties().stringPropertyNames().stream().filter(name -> name.startsWith(prefix))
            .forEach(name -> all.put(name.substring(prefix.length()), System.getProperty(name)));
        return all;
    }
}
