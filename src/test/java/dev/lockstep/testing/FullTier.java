package dev.lockstep.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** An integration test that {@code mvn verify} skips. It runs with {@code -Pfull}, and when it is named by {@code -Dit.test}. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(FullTier.Condition.class)
public @interface FullTier {
    Cost value();

    /** Why a test is too slow for each run. */
    enum Cost {
        STARTS("starts or restarts a server of its own"),
        DEPLOYMENTS("deploys or builds applications"),
        BROWSER("drives a browser through many pages"),
        VOLUME("takes much data"),
        WAITS("waits for real seconds to pass");

        private final String reason;

        Cost(String reason) {
            this.reason = reason;
        }
    }

    /** Skips them if the build asks for the default tier. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return AnnotationSupport.findAnnotation(context.getElement(), FullTier.class)
                .filter(tier -> "default".equals(System.getProperty("test.tier")))
                .map(tier -> ConditionEvaluationResult.disabled("only with -Pfull: " + tier.value().reason))
                .orElse(ConditionEvaluationResult.enabled("in this tier"));
        }
    }
}
