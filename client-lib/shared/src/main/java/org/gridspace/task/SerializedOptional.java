package org.gridspace.task;

import java.io.Serializable;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What stands for an {@link Optional}, or one of its relatives, on its way to a task or back, since Java doesn't serialize them. Not for programs. Immutable.
 *
 * @param type the simple name of its class
 * @param value what is in it, if anything
 */
public record SerializedOptional(String type, @Nullable Object value) implements Serializable {
    /** What to write for an object: the object itself if it's anything else. */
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
            case "OptionalInt" -> value instanceof Integer its ? OptionalInt.of(its) : OptionalInt.empty();
            case "OptionalLong" -> value instanceof Long its ? OptionalLong.of(its) : OptionalLong.empty();
            case "OptionalDouble" -> value instanceof Double its ? OptionalDouble.of(its) : OptionalDouble.empty();
            default -> Optional.ofNullable(value);
        };
    }
}
