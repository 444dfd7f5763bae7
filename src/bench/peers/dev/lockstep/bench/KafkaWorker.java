package dev.lockstep.bench;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.NullMarked;

/** A consumer and a transactional producer. Its partitions are assigned, so it spends nothing on heartbeats and rebalances. */
@NullMarked
final class KafkaWorker implements AutoCloseable {
    private final StepLoad load;
    private final KafkaConsumer<String, String> consumer;
    private final KafkaProducer<String, String> producer;

    KafkaWorker(KafkaSettings settings, StepLoad load, String name, List<TopicPartition> partitions) {
        this.load = load;
        Properties transactional = settings.producer();
        transactional.put("transactional.id", name);
        producer = new KafkaProducer<>(transactional);
        producer.initTransactions();
        consumer = new KafkaConsumer<>(settings.consumer(load.perStep()));
        consumer.assign(partitions);
    }

    ConsumerRecords<String, String> poll(Duration wait) {
        return consumer.poll(wait);
    }

    /** One transaction with the follow-ups and the offsets. */
    void commit(ConsumerRecords<String, String> messages) {
        producer.beginTransaction();
        for (ConsumerRecord<String, String> message : messages) {
            send(new ProducerRecord<>(KafkaSteps.FOLLOW_UPS, message.partition(), null, message.value()));
            if (load.hasKeys()) {
                logState(message);
            }
        }
        producer.sendOffsetsToTransaction(messages.nextOffsets(), consumer.groupMetadata());
        producer.commitTransaction();
    }

    /** Kafka has neither keys nor timers. This is the least that an application needs to restore them: a record for each change. */
    private void logState(ConsumerRecord<String, String> message) {
        String number = Integer.toString(StepLoad.numberIn(message.value()));
        for (String key : List.of("state-" + message.partition(), "done-" + number, "timer-" + message.partition())) {
            send(new ProducerRecord<>(KafkaSteps.STATE, message.partition(), key, number));
        }
    }

    /** If a record fails, its commit throws. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private void send(ProducerRecord<String, String> message) {
        producer.send(message);
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
