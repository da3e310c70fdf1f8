package org.gridspace.codec;

import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import org.gridspace.entry.Numbers;
import org.jspecify.annotations.Nullable;

/** Finds the values of which a space cannot tell from their bytes whether Java would find them equal. Stateless. */
final class ComparableValues {
    private ComparableValues() {}

    /**
     * Returns why a part of a condition's value cannot be compared, or null if it can. Its own parts are checked separately.
     *
     * @param whole the condition's value
     */
    static @Nullable String obstacle(Object whole, Object part, TargetType declared) {
        Class<?> type = part.getClass();
        if (type.isArray()) {
            return whole.getClass().isArray() ? null : "an array inside another value is equal only to itself";
        } else if (Numbers.isNumeric(type.getName())) {
            return part == whole || declared.isExactly(type)
                    ? null
                    : "the type of a number inside the value is not declared";
        } else if (part instanceof SortedSet<?> set && set.comparator() != null
                || part instanceof SortedMap<?, ?> map && map.comparator() != null) {
            return "a comparator decides which elements are equal";
        } else if (type.isRecord()) {
            return obstacleIn(part);
        }
        boolean isPlain = PlainCollections.isListSetOrMap(part)
                || part instanceof Enum
                || part instanceof Currency
                || part instanceof Locale
                || type.getPackageName().equals("java.time")
                || CodecRegistry.fixed(type) != null
                        && !(part instanceof Collection)
                        && !type.getPackageName().equals("java.util.concurrent.atomic");
        return isPlain ? null : "a space cannot call the method equals of " + type.getName();
    }

    private static @Nullable String obstacleIn(Object record) {
        Class<?> type = record.getClass();
        DeclaredChanges changes = DeclaredChanges.of(type);
        if (!changes.formerNames().isEmpty() || !changes.removed().isEmpty()) {
            return type.getName() + " has renamed or removed fields";
        } else if (Arrays.stream(type.getMethods())
                .anyMatch(method -> method.getName().equals("equals") && !Modifier.isFinal(method.getModifiers()))) {
            return "a space cannot call the method equals of " + type.getName();
        }
        EntryClassMetadata components = EntryClassMetadata.of(type);
        for (int i = 0; i < components.fieldCount(); i++) {
            Object value = components.get(record, i);
            if (value != null
                    && !components.fieldType(i).isPrimitive()
                    && value.equals(FieldByFieldCodec.initialValue(
                            MethodType.methodType(value.getClass()).unwrap().returnType()))) {
                return "0 or false in the component " + components.fieldName(i)
                        + " cannot be told from a missing value unless its type is primitive";
            }
        }
        return null;
    }
}
