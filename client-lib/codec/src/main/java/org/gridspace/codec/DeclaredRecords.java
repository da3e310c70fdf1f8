package org.gridspace.codec;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the records that the declarations of an entry class's fields name: as a type, a type argument or an array's
 * element type, as a component of such a record, or as a permitted subtype of a sealed interface. These records need
 * not be serializable, because the entry class declares that they are data. Use one instance per search.
 */
final class DeclaredRecords {
    private final Set<Type> visited = new HashSet<>();
    private final Set<Class<?>> records = new HashSet<>();

    private DeclaredRecords() {}

    static Set<Class<?>> of(Field[] fields) {
        var search = new DeclaredRecords();
        return PrivilegedReflection.privileged(() -> {
            for (Field field : fields) {
                try {
                    search.visit(field.getGenericType());
                } catch (TypeNotPresentException | LinkageError e) {
                    continue; // the entry's other fields remain usable without the missing class
                }
            }
            return Set.copyOf(search.records);
        });
    }

    private void visit(Type... types) {
        for (Type type : types) {
            if (!visited.add(type)) {
                continue;
            }
            if (type instanceof Class<?> plain) {
                visitClass(plain);
            } else if (type instanceof ParameterizedType generic) {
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
        } else if (type.isRecord() && !PrivilegedReflection.isJdkClass(type)) {
            records.add(type);
            for (RecordComponent component : type.getRecordComponents()) {
                visit(component.getGenericType());
            }
        } else if (type.isInterface() && type.isSealed()) {
            visit(type.getPermittedSubclasses());
        }
    }
}
