package dev.lockstep.testkit;

import dev.lockstep.spring.LockstepAutoConfiguration;
import dev.lockstep.spring.LockstepConnectionDetails;
import dev.lockstep.spring.LockstepProperties;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.StringUtils;

/**
 * Starts Lockstep for a Spring Boot application that has the starter and the test server, and no {@code lockstep.url}. It also gives tests
 * a {@link TestedLockstep} bean.
 */
@NullMarked
@AutoConfiguration(afterName = "dev.lockstep.spring.LockstepAutoConfiguration")
@ConditionalOnClass(LockstepAutoConfiguration.class)
@ConditionalOnBean(LockstepProperties.class)
public final class EmbeddedLockstepAutoConfiguration {
    @Bean
    static SpringServer embeddedLockstepServer(ConfigurableListableBeanFactory beans, ConfigurableEnvironment environment) {
        return new SpringServer(beans, environment);
    }

    @Bean
    @ConditionalOnMissingBean
    LockstepConnectionDetails embeddedLockstepConnectionDetails(SpringServer server, ObjectProvider<LockstepProperties> properties) {
        return () -> server.isWanted() ? List.of(server.url()) : properties.getObject().url();
    }

    @Bean
    @Lazy
    @Fallback
    TestedLockstep lockstepUnderTest(LockstepConnectionDetails details, LockstepProperties properties, BeanFactory beans) {
        TestedLockstep tested = TestedLockstep.at(details.url().getFirst())
            .aroundResets(reset -> PausedListeners.during(beans, reset));
        return StringUtils.hasText(properties.token()) ? tested.withToken(properties.token()) : tested;
    }
}
