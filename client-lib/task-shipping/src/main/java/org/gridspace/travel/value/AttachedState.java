package org.gridspace.travel.value;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.util.UUID;
import org.gridspace.graph.DeclaredFields;
import org.jspecify.annotations.Nullable;

/**
 * State of an object in a task that the object's serialized form omits. It is sent with the task's static fields, and
 * the sandbox process applies it before the task runs. Immutable.
 */
@SuppressWarnings("serial") // Written only as an object graph, which does not require serializable fields.
public abstract class AttachedState implements Serializable {
    private static final long serialVersionUID = 1L;

    private final @Nullable Object holder;
    private final @Nullable Object value;
    private final boolean isNeeded;

    private AttachedState(Object holder, @Nullable Object value, boolean isNeeded) {
        this.holder = holder;
        this.value = value;
        this.isNeeded = isNeeded;
    }

    /** Returns the object that has the state, or null if it could not be sent. */
    public @Nullable Object holder() {
        return holder;
    }

    public @Nullable Object value() {
        return value;
    }

    /** Returns whether the task must be refused if the value cannot be sent. */
    public boolean isNeeded() {
        return isNeeded;
    }

    /** Names the value in a message. */
    public abstract String description();

    /** The value of an instance field of an object that is sent by name, such as a Scala object. */
    public static final class FieldValue extends AttachedState {
        private static final long serialVersionUID = 1L;

        private final Class<?> owner;
        private final String name;
        private final boolean isNull;
        private final String description;
        private final boolean isWatched;

        public FieldValue(
                Object holder,
                Field field,
                @Nullable Object value,
                boolean isNeeded,
                String description,
                boolean isWatched) {
            super(holder, value, isNeeded);
            this.owner = field.getDeclaringClass();
            this.name = field.getName();
            this.isNull = value == null;
            this.description = description;
            this.isWatched = isWatched;
        }

        public Field field() throws NoSuchFieldException {
            return DeclaredFields.named(owner, name);
        }

        /** Returns whether the value was left out because it cannot be sent. */
        public boolean isOmitted() {
            return !isNull && value() == null;
        }

        /** Returns whether a task fails if it changes the value. */
        public boolean isWatched() {
            return isWatched;
        }

        @Override
        public String description() {
            return description;
        }
    }

    /** The identity of a {@link ThreadLocal}, and the value that a thread inherits from the submitting thread. */
    public static final class ThreadValue extends AttachedState {
        private static final long serialVersionUID = 1L;

        private final UUID id;
        private final boolean isInherited;

        /** @param id the same in all tasks that hold this thread-local variable */
        public ThreadValue(ThreadLocal<?> holder, UUID id, boolean isInherited, @Nullable Object inherited) {
            super(holder, inherited, true);
            this.id = id;
            this.isInherited = isInherited;
        }

        public UUID id() {
            return id;
        }

        public boolean isInherited() {
            return isInherited;
        }

        @Override
        public String description() {
            return "this thread's value of an InheritableThreadLocal";
        }
    }
}
