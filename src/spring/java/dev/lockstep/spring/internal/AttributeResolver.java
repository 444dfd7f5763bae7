package dev.lockstep.spring.internal;

import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.Assert;
import org.springframework.util.ObjectUtils;

/** Resolves the attributes of annotations as Spring does: first property placeholders, then SpEL expressions. */
@NullMarked
public record AttributeResolver(ConfigurableListableBeanFactory beans) {
    /** Throws an {@link IllegalArgumentException} if the attribute cannot be resolved to one value. */
    public String resolve(String attribute) {
        String text = Objects.toString(beans.resolveEmbeddedValue(attribute), "");
        Assert.isTrue(!text.contains("${"), () -> "no property fills in " + text);
        BeanExpressionResolver expressions = beans.getBeanExpressionResolver();
        try {
            Object value = expressions == null ? text : expressions.evaluate(text, new BeanExpressionContext(beans, null));
            Assert.isTrue(!(value instanceof Collection) && !ObjectUtils.isArray(value), () -> text + " must yield one value, not a list");
            return Objects.toString(value, "");
        } catch (BeanExpressionException e) {
            throw new IllegalArgumentException(text + " cannot be evaluated: " + e.getMostSpecificCause().getMessage(), e);
        }
    }

    /** Evaluating an expression may create beans. */
    public boolean hasExpression(String attribute) {
        return Objects.toString(beans.resolveEmbeddedValue(attribute), "").contains("#{");
    }
}
