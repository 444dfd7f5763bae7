package dev.lockstep.spring;

import org.jspecify.annotations.NullMarked;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if {@code lockstep.jms.transactional} is true. It reads that as Spring reads any boolean, unlike Spring Boot's conditions. */
@NullMarked
final class JmsSetting implements Condition {
    static BindResult<Boolean> in(Environment environment) {
        return Binder.get(environment).bind("lockstep.jms.transactional", Boolean.class);
    }

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return in(context.getEnvironment()).orElseGet(() -> false);
    }
}
