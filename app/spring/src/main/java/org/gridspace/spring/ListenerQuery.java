package org.gridspace.spring;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.gridspace.client.Query;
import org.gridspace.codec.ConditionText;
import org.gridspace.codec.FieldValueTextConverter;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Applies the conditions of {@link SpaceListener#where}. Stateless. */
final class ListenerQuery {
    /** A value that is meant as SQL or as an expression, and would silently match nothing. */
    private static final Pattern EXPRESSION =
            Pattern.compile("(?is)([<>='\"]|#\\{).*|.*(\\s(and|or)\\s|&&|\\|\\||,)\\s*\\w+\\s*(!=|[=<>]).*");

    private ListenerQuery() {}

    /** Parses a condition as the commands do, but ignores the spaces around it and its operator. */
    static ConditionText parse(String text) {
        ConditionText condition = ConditionText.parse(text.strip().replaceFirst("\\s*([=!<>]+)\\s*", "$1"));
        if (condition.type().isEmpty() && EXPRESSION.matcher(condition.value()).matches()) {
            throw new IllegalArgumentException("'" + text + "' is not one condition; write where = \"state=OPEN\", or"
                    + " where = {\"state=OPEN\", \"priority>=3\"}. Put string: before an unusual value");
        }
        return condition;
    }

    /** @throws IllegalArgumentException if the condition does not fit the class */
    static <T> Query<T> where(Query<T> query, ConditionText condition) {
        Query<T>.Field field = query.where(condition.field());
        Object value = valueOf(query.type(), condition);
        return switch (condition.operator()) {
            case "!=" -> field.isNot(value);
            case "<" -> field.lessThan(bound(value));
            case "<=" -> field.atMost(bound(value));
            case ">" -> field.greaterThan(bound(value));
            case ">=" -> field.atLeast(bound(value));
            default -> field.is(value);
        };
    }

    /** Returns whether no entry can meet both conditions. The first must fit the class. */
    @SuppressWarnings("unchecked")
    static boolean exclude(Class<?> entry, ConditionText one, ConditionText other) {
        if (!one.field().equals(other.field())) {
            return false;
        }
        Object first = valueOf(entry, one);
        Object second = valueOf(entry, other);
        int order = first instanceof Comparable<?> && first.getClass() == second.getClass()
                ? Integer.signum(((Comparable<Object>) first).compareTo(second))
                : first.equals(second) ? 0 : 1;
        // With the two values at 2 * order and at 0, these points stand for all values below, between and above them.
        return IntStream.rangeClosed(-3, 3).noneMatch(point -> holds(one, point - 2 * order) && holds(other, point));
    }

    /** Returns whether a condition holds for a value that exceeds its own by the given amount. */
    private static boolean holds(ConditionText condition, int excess) {
        return switch (condition.operator()) {
            case "!=" -> excess != 0;
            case "<" -> excess < 0;
            case "<=" -> excess <= 0;
            case ">" -> excess > 0;
            case ">=" -> excess >= 0;
            default -> excess == 0;
        };
    }

    private static Object valueOf(Class<?> entry, ConditionText condition) {
        Class<?> type = Objects.requireNonNull(ReflectionUtils.findField(entry, condition.field()))
                .getType();
        return convert(condition, ClassUtils.resolvePrimitiveIfNecessary(type));
    }

    /** Leaves the classes that commands do not have, such as enums, to Spring. */
    private static Object convert(ConditionText condition, Class<?> fieldType) {
        String type = condition.type().isEmpty() ? fieldType.getName() : condition.type();
        String refusal = "the field " + condition.field() + " (" + fieldType.getSimpleName()
                + ") cannot have the value '" + condition.value() + "'";
        try {
            Object value = FieldValueTextConverter.resolveTypeName(type).isPresent()
                    ? FieldValueTextConverter.valueOf(type, condition.value())
                    : ApplicationConversionService.getSharedInstance().convert(condition.value(), fieldType);
            if (value != null) {
                return value;
            }
        } catch (ConversionException | IllegalArgumentException e) {
            throw new IllegalArgumentException(refusal, e);
        }
        throw new IllegalArgumentException(refusal);
    }

    private static Comparable<?> bound(Object value) {
        if (value instanceof Comparable<?> comparable) {
            return comparable;
        }
        throw new IllegalArgumentException("values of " + value.getClass().getName() + " have no order");
    }
}
