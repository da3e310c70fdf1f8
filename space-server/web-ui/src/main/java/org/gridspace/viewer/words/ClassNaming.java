package org.gridspace.viewer.words;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;

/**
 * What the class that somebody wants is called, so that a sentence about it isn't taken to be about entries that his template can't have: those of other versions of the class. Immutable.
 */
final class ClassNaming {
    private final Answer.Explanation found;
    private final List<Answer.Demand> demands;
    private final Map<Integer, EntryType> types;
    private final EntryType type;
    private final String className;

    /** @param className the class that is meant, if the space knows none of that name */
    ClassNaming(Answer.Explanation found, Map<Integer, EntryType> types, String className) {
        Answer.Wanted wanted = found.asked().wanted().get(0);
        this.found = found;
        this.demands = wanted.demands();
        this.types = types;
        this.type = type(wanted.type());
        this.className = wanted.type() == 0 && !className.isEmpty() ? className : type.className();
    }

    /** The class's binary name. */
    String className() {
        return className;
    }

    String simpleName() {
        return EntryType.simpleName(className);
    }

    /** Whether the space has such a class. */
    boolean isKnown() {
        return !type.equals(EntryType.ANY) || className.equals(EntryType.ANY.className());
    }

    EntryType type(int number) {
        return types.getOrDefault(number, EntryType.ANY);
    }

    /** Another version of the class, or of a subclass, with entries that can't be had; the most numerous one. */
    Optional<Answer.TypeFigures> otherVersion() {
        return others().stream().findFirst();
    }

    private List<Answer.TypeFigures> others() {
        return found.classes().stream()
                .filter(each -> each.entries() > 0 && isNamed(type(each.type())))
                .toList();
    }

    private boolean isNamed(EntryType its) {
        return its.levels().stream().anyMatch(level -> level.className().equals(className));
    }

    /** In which fields another version differs: from those that are demanded, or from those of a program's class. */
    Versions.Difference difference(EntryType its) {
        if (found.asked().number() != 0) {
            return Versions.between(type, its);
        }
        List<String> demanded = demanded();
        List<String> there = its.fields().stream().map(EntryType.Field::name).toList();
        return new Versions.Difference(
                demanded.stream().filter(field -> !there.contains(field)).toList(),
                there.stream().filter(field -> !demanded.contains(field)).toList(),
                List.of());
    }

    /** The simple name; with what sets it apart from versions that may have what is demanded and can't be had. */
    String name() {
        return simpleName()
                + others().stream()
                        .map(each -> type(each.type()))
                        .filter(this::hasAllDemanded)
                        .map(its -> difference(its).mark(demanded()))
                        .distinct()
                        .collect(Collectors.joining(" and"));
    }

    private boolean hasAllDemanded(EntryType its) {
        List<String> there = its.fields().stream().map(EntryType.Field::name).toList();
        return there.containsAll(demanded());
    }

    private List<String> demanded() {
        return demands.stream().map(Answer.Demand::field).distinct().toList();
    }
}
