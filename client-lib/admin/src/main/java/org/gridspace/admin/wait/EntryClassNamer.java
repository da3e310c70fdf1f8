package org.gridspace.admin.wait;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;

/**
 * Chooses how a diagnosis refers to the requested entry class, so that the user does not confuse it with other versions
 * of the class, which the template cannot match. Immutable.
 */
final class EntryClassNamer {
    private final Answer.Explanation found;
    private final List<Answer.Demand> demands;
    private final Map<Integer, EntryType> types;
    private final EntryType type;
    private final String className;

    /**
     * Creates a namer for the class of a request.
     *
     * @param className the requested class name, used if the space does not know the class
     */
    EntryClassNamer(Answer.Explanation found, Map<Integer, EntryType> types, String className) {
        Answer.Wanted wanted = found.asked().wanted().get(0);
        this.found = found;
        this.demands = wanted.demands();
        this.types = types;
        this.type = type(wanted.type());
        this.className = wanted.type() == 0 && !className.isEmpty() ? className : type.className();
    }

    /** Returns the binary name of the class. */
    String className() {
        return className;
    }

    String simpleName() {
        return EntryType.simpleName(className);
    }

    /** Returns whether the space knows the class. */
    boolean isKnown() {
        return !type.equals(EntryType.ANY) || className.equals(EntryType.ANY.className());
    }

    EntryType type(int number) {
        return types.getOrDefault(number, EntryType.ANY);
    }

    /**
     * Returns the other version of the class, or of a subclass, that has the most entries that the template cannot
     * match.
     */
    Optional<Answer.TypeFigures> otherVersion() {
        return others().stream().findFirst();
    }

    private List<Answer.TypeFigures> others() {
        return found.classes().stream()
                .filter(each -> each.entries() > 0 && isNamed(type(each.type())))
                .toList();
    }

    private boolean isNamed(EntryType candidate) {
        return candidate.levels().stream().anyMatch(level -> level.className().equals(className));
    }

    /**
     * Returns how the fields of another version differ from those of the client's class or, for a hypothetical request,
     * from the fields in the conditions.
     */
    ClassVersionDiff.Difference difference(EntryType candidate) {
        if (found.asked().number() != 0) {
            return ClassVersionDiff.between(type, candidate);
        }
        List<String> demanded = demanded();
        List<String> there =
                candidate.fields().stream().map(EntryType.Field::name).toList();
        return new ClassVersionDiff.Difference(
                demanded.stream().filter(field -> !there.contains(field)).toList(),
                there.stream().filter(field -> !demanded.contains(field)).toList(),
                List.of());
    }

    /**
     * Returns the simple class name. A distinguishing field is added if other versions have all fields of the
     * conditions but still cannot match.
     */
    String name() {
        return simpleName()
                + others().stream()
                        .map(each -> type(each.type()))
                        .filter(this::hasAllDemanded)
                        .map(candidate -> difference(candidate).qualifier(demanded()))
                        .distinct()
                        .collect(Collectors.joining(" and"));
    }

    private boolean hasAllDemanded(EntryType candidate) {
        List<String> there =
                candidate.fields().stream().map(EntryType.Field::name).toList();
        return there.containsAll(demanded());
    }

    private List<String> demanded() {
        return demands.stream().map(Answer.Demand::field).distinct().toList();
    }
}
