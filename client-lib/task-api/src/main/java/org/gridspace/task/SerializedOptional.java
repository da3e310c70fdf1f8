package org.gridspace.task;

import java.io.Serializable;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The serialized form of an {@link Optional}, {@code OptionalInt}, {@code OptionalLong} or {@code OptionalDouble} that
 * is sent to or from a task. These classes are not serializable themselves. For internal use only. Immutable.
 *
 * @param type the simple name of the optional's class
 * @param value the optional's value, or null if it is empty
 */
@Internal
public record SerializedOptional(String type, @Nullable Object value) implements Serializable {
    /**
     * Returns the object to serialize in place of the given one: a {@code SerializedOptional} for an optional, and the
     * object itself otherwise.
     */
    public static Object inPlaceOf(Object object) {
        if (object instanceof Optional<?> any) {
            return new SerializedOptional("Optional", any.orElse(null));
        } else if (object instanceof OptionalInt number) {
            return new SerializedOptional("OptionalInt", number.isPresent() ? number.getAsInt() : null);
        } else if (object instanceof OptionalLong number) {
            return new SerializedOptional("OptionalLong", number.isPresent() ? number.getAsLong() : null);
        } else if (object instanceof OptionalDouble number) {
            return new SerializedOptional("OptionalDouble", number.isPresent() ? number.getAsDouble() : null);
        }
        return object;
    }

    private Object readResolve() {
        return switch (type) {
            case "OptionalInt" -> value instanceof Integer number ? OptionalInt.of(number) : OptionalInt.empty();
            case "OptionalLong" -> value instanceof Long number ? OptionalLong.of(number) : OptionalLong.empty();
            case "OptionalDouble" ->
                value instanceof Double number ? OptionalDouble.of(number) : OptionalDouble.empty();
            default -> Optional.ofNullable(value);
        };
    }
}
