package org.gridspace.travel.allow;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.MalformedParameterizedTypeException;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.security.CodeSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.gridspace.graph.ClassLayout;
import org.gridspace.graph.DeclaredFields;

/**
 * Computes the set of library classes that a task's results may contain. The set starts with the classes that the
 * task's code refers to, and transitively includes the declared types of their fields and the subtypes of these types.
 * A subtype of a library type must come from a jar that already has a class in the set. A subtype of a JDK type must
 * come from the jar that declares the field. Classes are loaded only as needed, and are never initialized. Not
 * thread-safe.
 */
final class ResultTypeClosure {
    /** Types that say nothing about their subtypes. */
    private static final Set<Class<?>> UNSPECIFIC =
            Set.of(Object.class, Serializable.class, Cloneable.class, Comparable.class, Record.class);

    private final Set<String> named;
    private final ClassLoader loader;
    private final Set<String> loadedNames = new HashSet<>();
    private final Deque<Class<?>> unexpanded = new ArrayDeque<>();

    /** The classes in the set, and their superclasses. */
    private final Set<Class<?>> members = new HashSet<>();

    private final Set<String> jars = new HashSet<>();

    /** For each named or declared type, the jars of the classes that declare a field of that type. */
    private final Map<Class<?>, Set<String>> declared = new HashMap<>();

    /** @param named the binary names of the classes that the code names; a thread-safe set that may grow */
    ResultTypeClosure(Set<String> named, ClassLoader loader) {
        this.named = named;
        this.loader = loader;
    }

    private static String jarOf(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null
                ? ""
                : source.getLocation().toString();
    }

    /** Returns whether a class is in the set. If it is, the types of its fields are from now on too. */
    boolean contains(Class<?> type) {
        do {
            if (members.contains(type) || isSubtype(type) || isNested(type)) {
                add(type);
                return true;
            }
        } while (expand());
        return false;
    }

    /** Returns whether the jar of a class has a class that is in the set. */
    boolean hasJarOf(Class<?> type) {
        String jar = jarOf(type);
        while (!jars.contains(jar)) {
            if (!expand()) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a lambda is a subtype of a declared type, like a class that implements the same interface. */
    boolean containsLambda(Class<?> home, Class<?> functionalInterface) {
        do {
            if (isDeclaredFor(functionalInterface, jarOf(home))) {
                return true;
            }
        } while (expand());
        return contains(home);
    }

    /** Adds a class that is allowed for another reason. */
    void add(Class<?> type) {
        for (Class<?> each = type; each != null && !ClassLayout.isJdk(each); each = each.getSuperclass()) {
            if (members.add(each)) {
                jars.add(jarOf(each));
                unexpanded.addFirst(each);
            }
        }
    }

    private boolean isSubtype(Class<?> type) {
        return isDeclaredFor(type, jarOf(type));
    }

    private boolean isDeclaredFor(Class<?> type, String jar) {
        Set<String> declarers = declared.get(type);
        if (declarers != null && (ClassLayout.isJdk(type) ? declarers : jars).contains(jar)) {
            return true;
        }
        for (Class<?> face : type.getInterfaces()) {
            if (isDeclaredFor(face, jar)) {
                return true;
            }
        }
        return type.getSuperclass() != null && isDeclaredFor(type.getSuperclass(), jar);
    }

    /** Returns whether the class is nested in a member, which may keep it in a field of type {@code Object}. */
    private boolean isNested(Class<?> type) {
        return members.contains(type.getEnclosingClass());
    }

    /** Takes one more step towards the whole set, and returns false if it is complete. */
    private boolean expand() {
        if (loadedNames.size() < named.size()) {
            for (String name : named) {
                if (loadedNames.add(name)) {
                    load(name);
                }
            }
            return true;
        }
        Class<?> next = unexpanded.poll();
        if (next != null) {
            declareFields(next);
        }
        return next != null;
    }

    private void load(String name) {
        int returns = name.indexOf(TaskCodeClasses.RETURNS);
        try {
            Class<?> type = Class.forName(name.substring(returns + 1), false, loader);
            declareClass(type, returns < 0 ? "" : jarOf(Class.forName(name.substring(0, returns), false, loader)));
        } catch (ClassNotFoundException | LinkageError e) {
            return; // the code refers to an optional library that is missing
        }
    }

    private void declareFields(Class<?> owner) {
        String jar = jarOf(owner);
        Set<Type> seen = new HashSet<>();
        try {
            if (owner.getGenericSuperclass() instanceof ParameterizedType inherited) {
                declareAll(inherited.getActualTypeArguments(), jar, seen);
            }
            for (Field field : DeclaredFields.of(owner)) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    declare(field.getGenericType(), jar, seen);
                }
            }
        } catch (LinkageError | TypeNotPresentException | MalformedParameterizedTypeException e) {
            return; // a field refers to an optional library that is missing
        }
    }

    private void declare(Type type, String jar, Set<Type> seen) {
        if (!seen.add(type)) {
            return;
        }
        if (type instanceof Class<?> plain) {
            declareClass(plain, jar);
        } else if (type instanceof ParameterizedType generic) {
            declare(generic.getRawType(), jar, seen);
            if (generic.getRawType() != Class.class) {
                declareAll(generic.getActualTypeArguments(), jar, seen);
            }
        } else if (type instanceof GenericArrayType array) {
            declare(array.getGenericComponentType(), jar, seen);
        } else if (type instanceof WildcardType wildcard) {
            declareAll(wildcard.getUpperBounds(), jar, seen);
        } else if (type instanceof TypeVariable<?> variable) {
            declareAll(variable.getBounds(), jar, seen);
        }
    }

    private void declareAll(Type[] types, String jar, Set<Type> seen) {
        for (Type each : types) {
            declare(each, jar, seen);
        }
    }

    private void declareClass(Class<?> type, String jar) {
        if (type.isArray()) {
            declareClass(type.getComponentType(), jar);
        } else if (!UNSPECIFIC.contains(type) && !ResultAllowList.isInfrastructure(type)) {

            declared.computeIfAbsent(type, key -> new HashSet<>()).add(jar);
            add(type);
        }
    }
}
