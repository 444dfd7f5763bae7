package dev.lockstep.spring;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.consumer.AdjustablePool;
import dev.lockstep.consumer.Driver;
import dev.lockstep.consumer.Trait;
import dev.lockstep.consumer.Variant;
import dev.lockstep.consumer.job.Job;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.adapter.ListenerExecutionFailedException;
import org.springframework.transaction.PlatformTransactionManager;

/** JMS listeners for the consumer suite. Each run registers one in the same application, as {@code @JmsListener} does. */
public final class JmsListenerDriver implements Driver, AutoCloseable {
    private final ConfigurableApplicationContext context = new Application().withJms().start(Pool.class);

    static class Pool {
        @Bean
        AdjustablePool pool() {
            return new AdjustablePool();
        }
    }

    @Override
    public List<Variant> variants() {
        return Variant.onBothQueues(Variant.of(Trait.JMS_CONTAINER, Trait.SPRING, Trait.TRANSACTIONAL, Trait.CALLBACKS, Trait.PREFETCH));
    }

    @Override
    public String group(Variant variant) {
        return "";
    }

    @Override
    public AutoCloseable start(Variant variant, Settings settings) {
        context.getBean(LockstepClient.class).configure(settings.queue(),
            Map.of("retryBackoff", Map.of("initialMs", FIRST_DELAY.toMillis(), "maxMs", MAX_DELAY.toMillis())));
        SimpleJmsListenerEndpoint endpoint = new SimpleJmsListenerEndpoint();
        endpoint.setId(settings.queue());
        endpoint.setDestination(settings.queue());
        endpoint.setConcurrency(settings.concurrency() + "-" + settings.concurrency());
        endpoint.setMessageListener(this::run);
        DefaultJmsListenerContainerFactory containers = new DefaultJmsListenerContainerFactory();
        containers.setConnectionFactory(context.getBean(ConnectionFactory.class));
        containers.setRecoveryInterval(200L);
        JmsListenerEndpointRegistry registry = context.getBean(JmsListenerEndpointRegistry.class);
        registry.registerListenerContainer(endpoint, containers, true);
        DefaultMessageListenerContainer container = (DefaultMessageListenerContainer) registry.getListenerContainer(settings.queue());
        return () -> {
            CountDownLatch stopped = new CountDownLatch(1);
            container.stop(stopped::countDown);
            stopped.await();
            container.shutdown();
        };
    }

    private void run(Message message) {
        try {
            Job.run(message.getBody(String.class), new SpringDriver.Call(new Attempt(message.getIntProperty("JMSXDeliveryCount")),
                context.getBean(LockstepClient.class).queues(), context.getBean(JdbcTemplate.class),
                context.getBean(PlatformTransactionManager.class), Optional.empty()));
        } catch (Exception e) {
            throw new ListenerExecutionFailedException("the job has failed", e);
        }
    }

    record Attempt(int number) {
    }

    @Override
    public void connectionTimeout(Duration limit) {
        context.getBean(HikariDataSource.class).setConnectionTimeout(limit.toMillis());
    }

    @Override
    public void close() {
        context.close();
    }
}
