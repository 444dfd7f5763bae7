package dev.lockstep.spring.internal.jms;

import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.Assert;

/** Matches if {@code lockstep.jms.transactional} is true. It reads that as Spring reads any boolean, unlike Spring Boot's conditions. */
@NullMarked
public final class JmsSetting implements Condition {
    public static BindResult<Boolean> in(Environment environment) {
        return Binder.get(environment).bind("lockstep.jms.transactional", Boolean.class);
    }

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        boolean isOn = in(context.getEnvironment()).orElseGet(() -> false);
        if (isOn) {
            requireSupported(SpringBootVersion.getVersion());
        }
        return isOn;
    }

    /** An older Spring would fail later, with a linkage error. */
    static void requireSupported(String boot) {
        Assert.state(!boot.matches("([12]|3\\.[0-4])\\..*"), "lockstep.jms.transactional needs Spring Boot 3.5 or newer, not " + boot);
    }
}
