package org.gridspace.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.client.Write;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;

/** Checks the parameter and the result of a listener, with the type arguments of its bean. Immutable. */
final class ListenerSignature {
    /** The class of the result of a Kotlin function that returns nothing. */
    static final String KOTLIN_UNIT = "kotlin.Unit";

    private final Class<?> type;
    private final Map<Type, Type> arguments = new HashMap<>();

    /** @param declared the bean's type as it is declared, such as the result of its {@code @Bean} method */
    ListenerSignature(Class<?> type, Type declared) {
        this.type = type;
        addArguments(declared);
        addArguments(type);
    }

    private void addArguments(@Nullable Type owner) {
        if (owner instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            for (int i = 0; i < raw.getTypeParameters().length; i++) {
                if (!raw.getTypeParameters()[i].equals(resolve(generic.getActualTypeArguments()[i]))) {
                    arguments.putIfAbsent(raw.getTypeParameters()[i], generic.getActualTypeArguments()[i]);
                }
            }
            addArguments(raw);
        } else if (owner instanceof Class<?> plain) {
            addArguments(plain.getGenericSuperclass());
            Stream.of(plain.getGenericInterfaces()).forEach(this::addArguments);
        }
    }

    private Type resolve(Type variable) {
        Type argument = arguments.get(variable);
        return argument == null ? variable : resolve(argument);
    }

    Class<?> type() {
        return type;
    }

    /**
     * Returns the class of the entries that a method handles. The entry is gone when the method returns, so the method must have
     * finished its work by then.
     *
     * @throws IllegalArgumentException if the method cannot be a listener
     */
    Class<?> entryClass(Method method) {
        if (Stream.of(method.getParameterTypes())
                .anyMatch(parameter -> parameter.getName().equals("kotlin.coroutines.Continuation"))) {
            throw new IllegalArgumentException("a suspend function cannot be a listener; call it with runBlocking");
        } else if (method.getParameterCount() != 1) {
            throw new IllegalArgumentException("the method must have one parameter, the entry");
        } else if (AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(type, Async.class)) {
            throw new IllegalArgumentException("with @Async, a failure would lose the entry; set threads instead");
        } else if (!mayBeResult(ResolvableType.forType(method.getGenericReturnType()))) {
            throw new IllegalArgumentException("the method returns "
                    + method.getGenericReturnType().getTypeName()
                    + ", but must return nothing, an entry, a Write, or a collection or Optional of these");
        }
        Type entry = resolve(method.getGenericParameterTypes()[0]);
        if (entry instanceof WildcardType
                || entry instanceof TypeVariable<?> variable
                        && !variable.getGenericDeclaration().equals(method)) {
            throw new IllegalArgumentException("the class of its parameter " + entry.getTypeName()
                    + " is unknown; name that class in a subclass, or in the result of the @Bean method");
        }
        return ResolvableType.forType(entry).toClass();
    }

    private boolean mayBeResult(ResolvableType result) {
        ResolvableType known = withArgument(result);
        Class<?> raw = known.toClass();
        if (raw == Optional.class) {
            return mayBeResult(known.getGeneric()) || mayBeElement(known.getGeneric());
        } else if (Collection.class.isAssignableFrom(raw)) {
            return mayBeElement(known.asCollection().getGeneric());
        }
        return mayBeEntry(raw)
                || raw == void.class
                || raw == Void.class
                || raw.getName().equals(KOTLIN_UNIT);
    }

    /** An application's entry classes may share an interface or an abstract class. */
    private boolean mayBeElement(ResolvableType element) {
        Class<?> raw = withArgument(element).toClass();
        return mayBeEntry(raw)
                || Modifier.isAbstract(raw.getModifiers())
                        && !raw.isArray()
                        && !Collection.class.isAssignableFrom(raw)
                        && !Map.class.isAssignableFrom(raw);
    }

    private ResolvableType withArgument(ResolvableType declared) {
        return arguments.containsKey(declared.getType())
                ? ResolvableType.forType(resolve(declared.getType()))
                : declared;
    }

    private static boolean mayBeEntry(Class<?> type) {
        return type.isRecord()
                || type.isSealed() && type.isInterface()
                || Entry.class.isAssignableFrom(type)
                || List.of(Object.class, Record.class, Write.class).contains(type);
    }
}
