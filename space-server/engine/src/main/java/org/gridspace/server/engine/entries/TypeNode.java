package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntSupplier;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.FieldMapping;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.command.FeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * A node in the hierarchy of entry types. It holds one type, and that type's part of each {@link IndexedEntrySet}.
 */
public final class TypeNode {
    private final int id;
    private final EntryType type;
    private final @Nullable TypeNode parent;
    private final int fieldCount;
    private final List<EntryType.Field> fields;
    private final boolean isJobEntry;
    private final boolean hasHistory;
    private final boolean isBookkeeping;
    private final List<TypeNode> children = new ArrayList<>();
    private final @Nullable ClassVersions versions;
    private final List<ClassVersions.OtherVersion> otherVersions = new ArrayList<>(0);
    private final BitSet resizedFields = new BitSet(0);
    private final TypePartition[] partitions;
    private final TypeStatistics statistics = new TypeStatistics();
    private final IntSupplier level;
    private int heads;

    TypeNode(int id, EntryType type, @Nullable TypeNode parent, IntSupplier level) {
        this.level = level;
        this.id = id;
        this.type = type;
        this.parent = parent;
        this.fieldCount = type.fieldCount();
        this.fields = type.fields();
        this.isJobEntry = type.isJobEntry();
        this.isBookkeeping = type.isBookkeeping();
        this.hasHistory = Story.isKeptFor(type);
        this.partitions =
                new TypePartition[] {new TypePartition(), new TypePartition(), new TypePartition(), new TypePartition()
                };
        if (parent == null) {
            versions = new ClassVersions();
            return;
        }
        parent.children.add(this);
        List<EntryType.Level> levels = type.levels();
        versions = parent.versions == null ? null : parent.versions.ofSubclass(levels.get(levels.size() - 1));
        if (versions != null) {
            versions.add(this);
        }
    }

    public int id() {
        return id;
    }

    /**
     * Returns whether a field's value, which is not null, is the wanted enum constant by the rules of the space's
     * current feature level, although the bytes may differ.
     */
    public boolean matchesByName(byte[] entry, int start, int end, byte[] wanted, int wantedStart, int wantedEnd) {
        return EnumValues.areSameConstant(wanted, wantedStart, wantedEnd, entry, start, end)
                && level.getAsInt() >= EnumValues.MATCHED_BY_NAME_SINCE;
    }

    /** Records the fields that a mapping from another version to this one resizes. */
    void markResizedFields(FieldMapping mapping) {
        for (int i = 0; mapping.resizes() && i < fieldCount; i++) {
            if (mapping.resizedWidth(i) != 0) {
                resizedFields.set(i);
            }
        }
    }

    /**
     * Returns whether a field is a whole number that has another width in another version of this class or of a superclass.
     * The result is false below the feature level at which such numbers can be compared by value.
     */
    public boolean isResized(int field) {
        return resizedFields.get(field)
                ? level.getAsInt() >= WholeNumbers.COMPARED_BY_VALUE_SINCE
                : parent != null && parent.isResized(field);
    }

    public EntryType type() {
        return type;
    }

    public @Nullable TypeNode parent() {
        return parent;
    }

    public int fieldCount() {
        return fieldCount;
    }

    /** Returns the binary name of a field's declared type. */
    public String fieldType(int index) {
        return fields.get(index).typeName();
    }

    String fieldName(int index) {
        return fields.get(index).name();
    }

    /** Returns whether entries of this type may go to disk. The server reads the values of Gridspace's own entries. */
    boolean mayLeaveHeap() {
        return !isJobEntry && !isBookkeeping && level.getAsInt() >= FeatureLevel.VALUES_ON_DISK;
    }

    /** Returns whether an entry of exactly this type is on disk. */
    boolean hasHeads() {
        return heads > 0;
    }

    void countHeads(int change) {
        heads += change;
    }

    /** Returns the cached result of {@link EntryType#isJobEntry}. */
    public boolean isJobEntry() {
        return isJobEntry;
    }

    /** Returns the cached result of {@link EntryType#isBookkeeping}, from the level at which that has an effect. */
    public boolean isBookkeeping() {
        return isBookkeeping && level.getAsInt() >= FeatureLevel.CONDITIONS;
    }

    /** Returns whether the space has reached {@link FeatureLevel#GROUPS_BY_VALUE}. */
    boolean groupsByValue() {
        return level.getAsInt() >= FeatureLevel.GROUPS_BY_VALUE;
    }

    /** Returns whether the space has reached {@link FeatureLevel#TURNS}. */
    boolean hasTurns() {
        return level.getAsInt() >= FeatureLevel.TURNS;
    }

    /** Returns whether the space has reached {@link FeatureLevel#STEPS}. */
    boolean sweepsInSteps() {
        return level.getAsInt() >= FeatureLevel.STEPS;
    }

    /** Returns the version of this type's class that was defined first. */
    TypeNode firstVersion() {
        TypeNode other = otherVersions.isEmpty() ? this : otherVersions.get(0).type();
        return other.id < id ? other : this;
    }

    /** Returns the cached result of {@link Story#isKeptFor}. */
    public boolean hasHistory() {
        return hasHistory;
    }

    /** Returns the direct subtypes. */
    public List<TypeNode> children() {
        return children;
    }

    /** Returns the group of this type's versions, or null if its class cannot have versions. */
    @Nullable
    ClassVersions versions() {
        return versions;
    }

    /** Returns the other versions of this type's class. */
    List<ClassVersions.OtherVersion> otherVersions() {
        return otherVersions;
    }

    /**
     * Returns the mapping to {@code other} from this type or the supertype that is another version of {@code other}, or
     * null if there is no such version.
     */
    ClassVersions.@Nullable OtherVersion asVersionOf(TypeNode other) {
        for (TypeNode node = this; node != null; node = node.parent) {
            if (node.versions == other.versions) {
                for (ClassVersions.OtherVersion each : node.otherVersions) {
                    if (each.type() == other) {
                        return each;
                    }
                }
            }
        }
        return null;
    }

    /** Returns this type's partition of an entry set: 0 for the visible, 1 for the held, 2 for the delayed and 3 for the dead entries. */
    public TypePartition partition(int setIndex) {
        return partitions[setIndex];
    }

    /** Returns the statistics for entries of exactly this type. */
    public TypeStatistics statistics() {
        return statistics;
    }

    /** Returns whether a template of this type can match an entry of the named class or of its subclasses. */
    public boolean overlaps(String className) {
        return hasWithin(className)
                || otherVersions.stream().anyMatch(other -> other.type().hasWithin(className));
    }

    private boolean hasWithin(String className) {
        return type.isOrExtends(className) || children.stream().anyMatch(child -> child.hasWithin(className));
    }

    /** Returns whether this type is {@code other} or one of its subtypes. */
    public boolean isWithin(TypeNode other) {
        for (TypeNode node = this; node != null; node = node.parent) {
            if (node == other) {
                return true;
            }
        }
        return false;
    }
}
