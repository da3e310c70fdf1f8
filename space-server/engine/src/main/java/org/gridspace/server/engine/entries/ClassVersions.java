package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.CommonFields;
import org.gridspace.entry.EntryType;
import org.jspecify.annotations.Nullable;

/**
 * The types that are versions of one entry class: its name and those of its superclasses agree, the fields don't. A template can ask for entries of all of them: it's
 * translated for those in which entries are looked up, and an entry is for those whose waits and registrations it may concern. Both costs something for each version,
 * so there are {@value #MOST} at most; a type that comes later stands alone.
 *
 * <p>Entries of jobs have no versions, as their code travels with them. What a task writes is known by the field that says which job it's of, so classes aren't versions of one
 * either if only one of them has such a field: a template that doesn't know it must not find what a stranger's task has written.
 */
final class ClassVersions {
    static final int MOST = 64;

    private static final EntryType.Field OF_JOB = new EntryType.Field("job", "java.util.UUID");

    private final List<TypeNode> types = new ArrayList<>(1);
    private final Map<Subclass, ClassVersions> subclasses = new HashMap<>(0);

    private record Subclass(String className, boolean hasJob) {}

    /** Another version of a type's class. */
    record Other(TypeNode type, CommonFields to, CommonFields from) {}

    /** Those of a class that adds this to its superclass; null if it has none. */
    @Nullable
    ClassVersions ofSubclass(EntryType.Level level) {
        if (level.fields().contains(OF_JOB)) {
            return null;
        }
        boolean hasJob = level.fields().stream().anyMatch(field -> field.name().equals(OF_JOB.name()));
        return subclasses.computeIfAbsent(new Subclass(level.className(), hasJob), ignored -> new ClassVersions());
    }

    /** Adds a type, which gets to know the others, and they it. */
    void add(TypeNode added) {
        if (types.size() >= MOST) {
            return;
        }
        for (TypeNode type : types) {
            CommonFields to = CommonFields.of(added.type(), type.type());
            CommonFields from = CommonFields.of(type.type(), added.type());
            added.otherVersions().add(new Other(type, to, from));
            type.otherVersions().add(new Other(added, from, to));
        }
        types.add(added);
    }
}
