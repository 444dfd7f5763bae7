package dev.lockstep.spring;

import dev.lockstep.client.LockstepClient;
import java.net.URI;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.StringUtils;

/** The beans of the starter. An application may define its own client, converter or template. */
@NullMarked
@AutoConfiguration
@EnableConfigurationProperties(LockstepProperties.class)
public class LockstepAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    LockstepClient lockstepClient(LockstepProperties properties) {
        String token = StringUtils.hasText(properties.token()) ? properties.token() : null;
        return LockstepClient.builder(properties.url().toArray(URI[]::new)).token(() -> token).schema(properties.schema()).build();
    }

    @Bean
    @ConditionalOnMissingBean
    PayloadConverter lockstepPayloadConverter(BeanFactory beans) {
        return PayloadConverters.of(beans);
    }

    @Bean
    @ConditionalOnMissingBean
    LockstepTemplate lockstepTemplate(LockstepClient client, DataSource database, PayloadConverter payloads) {
        return new LockstepTemplate(client, database, payloads);
    }

    @Bean
    LockstepListeners lockstepListeners(LockstepClient client, LockstepTemplate template, PayloadConverter payloads,
                                        LockstepProperties properties, ConfigurableListableBeanFactory beans,
                                        ObjectProvider<DataSourcePoolMetadataProvider> pools) {
        return new LockstepListeners(client, new ListenerDiscovery(beans, properties.listener(), template, payloads),
            new CompositeDataSourcePoolMetadataProvider(pools.orderedStream().toList()));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnBooleanProperty(name = "management.health.lockstep.enabled", matchIfMissing = true)
    static class HealthOfBoot4 {
        @Bean
        @ConditionalOnMissingBean(name = "lockstepHealthIndicator")
        HealthIndicator lockstepHealthIndicator(LockstepClient client, LockstepListeners listeners) {
            return () -> {
                LockstepHealth health = LockstepHealth.of(client, listeners);
                return Health.status(health.status()).withDetails(health.details()).build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnBooleanProperty(name = "management.health.lockstep.enabled", matchIfMissing = true)
    static class HealthOfBoot3 {
        @Bean
        @ConditionalOnMissingBean(name = "lockstepHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator lockstepHealthIndicator(LockstepClient client,
                LockstepListeners listeners) {
            return () -> {
                LockstepHealth health = LockstepHealth.of(client, listeners);
                return org.springframework.boot.actuate.health.Health.status(health.status()).withDetails(health.details()).build();
            };
        }
    }
}
