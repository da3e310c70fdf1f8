package org.gridspace.codec;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the classes that the declarations of a class's fields name: as a type, a type argument or an array's element
 * type, or as a permitted subtype of a sealed type. The search continues in the fields of records, and of serializable
 * classes from the same code source. Declared records need not be serializable, because the entry class declares that
 * they are data. Use one instance per search.
 */
final class DeclaredTypes {
    private static final ClassValue<Set<Class<?>>> OF_CLASS = new ClassValue<>() {
        @Override
        protected Set<Class<?>> computeValue(Class<?> type) {
            return of(type, serializedFields(type));
        }
    };

    private final @Nullable String source;
    private final Set<Type> visited = new HashSet<>();
    private final Set<Class<?>> classes = new HashSet<>();

    private DeclaredTypes(Class<?> owner) {
        source = Reflection.source(owner);
    }

    /** Returns the classes that the serialized fields of a value's class declare. */
    static Set<Class<?>> of(Class<?> valueClass) {
        return OF_CLASS.get(valueClass);
    }

    /** Returns the classes that the given fields of a class declare. */
    static Set<Class<?>> of(Class<?> owner, List<Field> fields) {
        var search = new DeclaredTypes(owner);
        search.visitFields(fields);
        return Set.copyOf(search.classes);
    }

    private static List<Field> serializedFields(Class<?> type) {
        var fields = new ArrayList<Field>();
        for (Class<?> c = type; c != null && !Reflection.isJdkClass(c); c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    private void visitFields(List<Field> fields) {
        for (Field field : fields) {
            try {
                visit(field.getType(), field.getGenericType());
            } catch (TypeNotPresentException | LinkageError e) {
                classes.add(field.getType()); // the other fields remain usable without the missing class
            }
        }
    }

    private void visit(Type... types) {
        for (Type type : types) {
            if (!visited.add(type)) {
                continue;
            }
            if (type instanceof Class<?> plain) {
                visitClass(plain);
            } else if (type instanceof ParameterizedType generic && generic.getRawType() != Class.class) {
                visit(generic.getRawType());
                visit(generic.getActualTypeArguments());
            } else if (type instanceof GenericArrayType array) {
                visit(array.getGenericComponentType());
            } else if (type instanceof WildcardType wildcard) {
                visit(wildcard.getUpperBounds());
            } else if (type instanceof TypeVariable<?> variable) {
                visit(variable.getBounds());
            }
        }
    }

    private void visitClass(Class<?> type) {
        if (type.isArray()) {
            visit(type.getComponentType());
            return;
        }
        classes.add(type);
        if (Reflection.isJdkClass(type)) {
            return;
        }
        if (type.isSealed() && !type.isEnum()) {
            visit(type.getPermittedSubclasses());
        }
        if (type.isRecord() || isOwnValueClass(type)) {
            visitFields(serializedFields(type));
        }
    }

    private boolean isOwnValueClass(Class<?> type) {
        return Serializable.class.isAssignableFrom(type)
                && !type.isEnum()
                && !AllowList.isGridspaceOrJini(type)
                && Objects.equals(Reflection.source(type), source);
    }
}
