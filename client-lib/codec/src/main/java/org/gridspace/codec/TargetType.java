package org.gridspace.codec;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.MalformedParameterizedTypeException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The type that a field of a local class declares for a value, or for an element inside that value. Another version of
 * the class may have stored a value of another type, which is then converted exactly or refused. Immutable.
 */
final class TargetType {
    /** Accepts every value. */
    static final TargetType ANY = new TargetType(null, Object.class, List.of());

    private final @Nullable Field field;
    private final Class<?> declared;
    private final Class<?> boxed;
    /** The type arguments, or the element type of a generic array. */
    private final List<TargetType> arguments;

    private TargetType(@Nullable Field field, Class<?> declared, List<TargetType> arguments) {
        this.field = field;
        this.declared = declared;
        this.boxed =
                declared.isPrimitive() ? MethodType.methodType(declared).wrap().returnType() : declared;
        this.arguments = arguments;
    }

    /**
     * Returns the types of some fields.
     *
     * @param owner the type of the object that has the fields, which supplies the values of its class's type variables
     */
    static TargetType[] of(Field[] fields, TargetType owner) {
        var types = new TargetType[fields.length];
        for (int i = 0; i < types.length; i++) {
            try {
                types[i] = owner.resolve(fields[i], fields[i].getGenericType());
            } catch (TypeNotPresentException | MalformedParameterizedTypeException | LinkageError e) {
                // The field remains usable without the class of a type argument.
                types[i] = new TargetType(fields[i], fields[i].getType(), List.of());
            }
        }
        return types;
    }

    private TargetType resolve(Field member, Type type) {
        if (type instanceof ParameterizedType generic) {
            var resolved = new ArrayList<TargetType>();
            for (Type argument : generic.getActualTypeArguments()) {
                resolved.add(resolve(member, argument));
            }
            return new TargetType(member, (Class<?>) generic.getRawType(), resolved);
        } else if (type instanceof GenericArrayType array) {
            return new TargetType(member, erasure(array), List.of(resolve(member, array.getGenericComponentType())));
        } else if (type instanceof WildcardType wildcard) {
            return resolve(member, wildcard.getUpperBounds()[0]);
        } else if (type instanceof TypeVariable<?> variable && hasArgumentsFor(variable.getGenericDeclaration())) {
            TargetType argument = argument(List.of(declared.getTypeParameters()).indexOf(variable));
            if (erasure(variable).isAssignableFrom(argument.declared)) {
                return argument;
            }
        }
        return new TargetType(member, erasure(type), List.of());
    }

    private static Class<?> erasure(Type type) {
        if (type instanceof ParameterizedType generic) {
            return erasure(generic.getRawType());
        } else if (type instanceof GenericArrayType array) {
            return erasure(array.getGenericComponentType()).arrayType();
        }
        return type instanceof TypeVariable<?> variable ? erasure(variable.getBounds()[0]) : (Class<?>) type;
    }

    /** Returns whether this type is the given generic class with type arguments. */
    boolean hasArgumentsFor(Object genericClass) {
        return !arguments.isEmpty() && declared.equals(genericClass);
    }

    /** Returns a type argument, such as the type of a collection's elements, or {@link #ANY} if there is none. */
    TargetType argument(int index) {
        return index < arguments.size() ? arguments.get(index) : ANY;
    }

    /** Returns the type of the collection behind a view, which may have any class, but has the same elements. */
    TargetType ofBacking() {
        return new TargetType(field, Object.class, arguments);
    }

    /** Returns the type of an array's elements, if a stored array with the given component class can hold them. */
    TargetType elementIn(Class<?> component) {
        return argument(0).declared.isAssignableFrom(component) ? argument(0) : ANY;
    }

    /** Returns whether this type is the given class, or its primitive type. */
    boolean isExactly(Class<?> type) {
        return boxed == type;
    }

    /** Returns why a value that is being written does not have this type, or null if it does. */
    @Nullable
    String misfit(Object value) {
        return boxed.isInstance(value)
                ? null
                : (field == null ? "a field" : describe(field)) + " declares " + declared.getTypeName()
                        + ", but holds a " + value.getClass().getTypeName()
                        + "; convert the value instead of using an unchecked cast";
    }

    /**
     * Returns the stored value itself, or an exactly equal number or array of this type.
     *
     * @throws UnreadableValue if there is none; the message names the field and both types
     */
    @Nullable
    Object convert(@Nullable Object value) throws UnreadableValue {
        if (value == null ? !declared.isPrimitive() : boxed.isInstance(value)) {
            return value;
        } else if (value == null) {
            throw mismatch("is null, which a primitive type cannot hold; use its wrapper class");
        } else if (declared.isArray() && value.getClass().isArray()) {
            return convertArray(value);
        }
        Object number = ExactNumbers.convert(value, boxed);
        if (number == null) {
            Class<?> stored = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
            throw mismatch("has the type "
                    + MethodType.methodType(stored).unwrap().returnType().getTypeName()
                    + " and cannot be converted exactly");
        }
        return number;
    }

    private Object convertArray(Object stored) throws UnreadableValue {
        var element = new TargetType(field, declared.getComponentType(), List.of());
        int length = Array.getLength(stored);
        Object array = Array.newInstance(element.declared, length);
        for (int i = 0; i < length; i++) {
            Array.set(array, i, element.convert(Array.get(stored, i)));
        }
        return array;
    }

    private UnreadableValue mismatch(String stored) {
        return new UnreadableValue((field == null ? "a field" : describe(field)) + " needs a value of type "
                + declared.getTypeName() + ", but the stored value " + stored);
    }

    private static String describe(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return (owner.isRecord() ? "the component '" : "the field '") + field.getName() + "' of " + owner.getName();
    }
}
