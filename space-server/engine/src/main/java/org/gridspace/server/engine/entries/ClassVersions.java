package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.FieldMapping;
import org.gridspace.entry.WholeNumbers;
import org.jspecify.annotations.Nullable;

/**
 * Groups the entry types that are versions of one class: they have the same class and superclass names, but different
 * fields. A template can match entries of all versions. To look up entries, the template is translated to each version.
 * To find blocked requests and registrations, a new entry is translated to each version. The cost of both translations
 * grows with the number of versions, so a group has at most {@value #MAX_VERSIONS} types. The space refuses further versions. Those
 * that an earlier feature level has accepted are treated as unrelated types.
 *
 * <p>Job entries (the entries with which Gridspace runs a job, such as tasks and results) have no versions, because
 * their code is shipped with them. Entries written by a task are recognized by the field that names their job. Two
 * classes are therefore not versions of each other if only one has that field: a template without the field must not
 * match an entry written by an untrusted task.
 */
final class ClassVersions {
    static final int MAX_VERSIONS = 64;

    private static final EntryType.Field JOB_FIELD = new EntryType.Field("job", "java.util.UUID");

    private final List<TypeNode> types = new ArrayList<>(1);
    private final Map<Subclass, ClassVersions> subclasses = new HashMap<>(0);

    private record Subclass(String className, boolean hasJob) {
        static Subclass of(EntryType.Level level) {
            return new Subclass(
                    level.className(),
                    level.fields().stream().anyMatch(field -> field.name().equals(JOB_FIELD.name())));
        }
    }

    /** The mappings from one version to another, without flags, with {@link EntryType#ANY_WIDTH}, and with {@link EntryType#BY_VALUE}. */
    record Mappings(FieldMapping sameTypes, FieldMapping anyWidth, FieldMapping byValue) {
        static Mappings of(TypeNode from, TypeNode to) {
            FieldMapping anyWidth = FieldMapping.of(from.type(), to.type(), WholeNumbers.COMPARED_BY_VALUE_SINCE);
            FieldMapping byValue = FieldMapping.byValue(from.type(), to.type());
            return new Mappings(
                    anyWidth.resizes() ? FieldMapping.of(from.type(), to.type()) : anyWidth,
                    anyWidth,
                    byValue.hasSourcesOf(anyWidth) ? anyWidth : byValue);
        }

        FieldMapping usedBy(CompiledTemplate pattern) {
            return pattern.isByValue() ? byValue : pattern.anyWidth() ? anyWidth : sameTypes;
        }
    }

    /** Another version of the class of {@code owner}, with the field mappings in both directions. */
    record OtherVersion(TypeNode owner, TypeNode type, Mappings to, Mappings from) {
        /** Returns the same pair of versions, as the other one sees it. */
        OtherVersion reversed() {
            return new OtherVersion(type, owner, from, to);
        }
    }

    /** Returns the version group of the given subclass, or null if the subclass cannot have versions. */
    @Nullable
    ClassVersions ofSubclass(EntryType.Level level) {
        if (level.fields().contains(JOB_FIELD)) {
            return null;
        }
        return subclasses.computeIfAbsent(Subclass.of(level), ignored -> new ClassVersions());
    }

    /** Like {@link #ofSubclass}, but also returns null if the subclass has no version yet. */
    @Nullable
    ClassVersions findSubclass(EntryType.Level level) {
        return level.fields().contains(JOB_FIELD) ? null : subclasses.get(Subclass.of(level));
    }

    boolean isFull() {
        return types.size() >= MAX_VERSIONS;
    }

    /** Adds a type and links it with all other versions. */
    void add(TypeNode added) {
        if (isFull()) {
            return;
        }
        for (TypeNode type : types) {
            Mappings to = Mappings.of(added, type);
            Mappings from = Mappings.of(type, added);
            type.markResizedFields(to.anyWidth());
            added.markResizedFields(from.anyWidth());
            added.otherVersions().add(new OtherVersion(added, type, to, from));
            type.otherVersions().add(new OtherVersion(type, added, from, to));
        }
        types.add(added);
    }
}
