package org.gridspace.spring;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.client.Query;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.ReflectionUtils;

/** Adds the conditions of {@link SpaceListener#where} to a query. Stateless. */
final class ListenerQuery {
    private static final Pattern CONDITION =
            Pattern.compile("\\s*(\\p{javaJavaIdentifierPart}+)\\s*(!=|<=|>=|==?|<|>)\\s*(.*?)\\s*", Pattern.DOTALL);

    /** A value that is meant as SQL or as an expression, and would silently match nothing. */
    private static final Pattern EXPRESSION =
            Pattern.compile("(?is)([<>='\"]|#\\{).*|.*(\\s(and|or)\\s|&&|\\|\\||,)\\s*\\w+\\s*(!=|[=<>]).*");

    private static final Pattern QUOTED = Pattern.compile("'([^']*)'");

    private ListenerQuery() {}

    /** @throws IllegalArgumentException if the condition is malformed, or does not fit the class */
    static <T> Query<T> where(Query<T> query, String condition) {
        Matcher parts = CONDITION.matcher(condition);
        if (!parts.matches()
                || !QUOTED.matcher(parts.group(3)).matches()
                        && EXPRESSION.matcher(parts.group(3)).matches()) {
            throw new IllegalArgumentException(
                    "'" + condition
                            + "' is not one condition; write where = \"state=OPEN\", or where = {\"state=OPEN\", \"priority>=3\"}. Put an unusual value in single quotes");
        }
        Query<T>.Field field = query.where(parts.group(1));
        Matcher quoted = QUOTED.matcher(parts.group(3));
        Object value = convert(
                quoted.matches() ? quoted.group(1) : parts.group(3),
                Objects.requireNonNull(ReflectionUtils.findField(query.type(), parts.group(1))));
        return switch (parts.group(2)) {
            case "!=" -> field.isNot(value);
            case "<" -> field.lessThan(bound(value));
            case "<=" -> field.atMost(bound(value));
            case ">" -> field.greaterThan(bound(value));
            case ">=" -> field.atLeast(bound(value));
            default -> field.is(value);
        };
    }

    private static Object convert(String text, Field field) {
        String refusal = "the field " + field.getName() + " (" + field.getType().getSimpleName()
                + ") cannot have the value '" + text + "'";
        try {
            Object value = ApplicationConversionService.getSharedInstance().convert(text, field.getType());
            if (value == null) {
                throw new IllegalArgumentException(refusal);
            }
            return value;
        } catch (ConversionException e) {
            throw new IllegalArgumentException(refusal, e);
        }
    }

    private static Comparable<?> bound(Object value) {
        if (value instanceof Comparable<?> comparable) {
            return comparable;
        }
        throw new IllegalArgumentException("values of " + value.getClass().getName() + " have no order");
    }
}
