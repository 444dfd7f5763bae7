package dev.lockstep.spring;

import dev.lockstep.spring.internal.json.PayloadConverters;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Configures the starter for tests without a server: pushes go to the bean {@link RecordedPushes}, and no listener runs.
 * {@code lockstep.enabled=false} imports this class. A slice test does not load the starter's auto-configuration, and needs
 * {@code @Import(LockstepRecording.class)}.
 */
@NullMarked
public final class LockstepRecording {
    private static final Log LOG = LogFactory.getLog(LockstepRecording.class);

    @Bean
    RecordedPushes lockstepRecordedPushes(ConfigurableListableBeanFactory beans, Environment environment) {
        return new RecordedPushes(payloads(beans), beans.getBeanNamesForType(PlatformTransactionManager.class).length > 0,
            environment.getProperty("lockstep.recording.strict", Boolean.class, true));
    }

    @Bean
    @Fallback
    LockstepTemplate lockstepRecordingTemplate(ConfigurableListableBeanFactory beans) {
        return new LockstepTemplate(payloads(beans));
    }

    @Bean
    SmartInitializingSingleton lockstepRecordingWarning() {
        return () -> LOG.warn("Lockstep is not enabled. Nothing is delivered: pushes are only recorded, and no listener runs");
    }

    private static PayloadConverter payloads(ConfigurableListableBeanFactory beans) {
        return beans.getBeanProvider(PayloadConverter.class).getIfAvailable(() -> PayloadConverters.of(beans));
    }
}
