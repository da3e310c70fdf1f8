package org.gridspace.code;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.SecretDetector;

/**
 * The allow-list for system properties: divides the program's properties into those that every worker receives with a
 * task and those that only trusted workers receive. Immutable.
 *
 * @param open the properties that are sent with the task, unencrypted
 * @param withheld all other properties of the program
 */
public record PropertySelection(Map<String, String> open, Map<String, String> withheld) {
    public PropertySelection {
        open = Map.copyOf(open);
        withheld = Map.copyOf(withheld);
    }

    /**
     * Selects from the current system properties. A property is open if the job lists it, or if the task's code names
     * it and it does not look like a credential.
     *
     * @param named the string constants in the task's code
     * @param listed the names that the job lists
     * @param areWorkersLocal whether the program started all workers, which makes every property open
     */
    static PropertySelection select(Set<String> named, Set<String> listed, boolean areWorkersLocal) {
        Map<String, String> open = new HashMap<>();
        Map<String, String> withheld = new HashMap<>();
        ProgramEnvironment.properties(listed).forEach((name, value) -> {
            boolean isOpen = areWorkersLocal
                    || listed.contains(name)
                    || named.contains(name) && !SecretDetector.isProperty(name, value);
            (isOpen ? open : withheld).put(name, value);
        });
        return new PropertySelection(open, withheld);
    }

    /** Returns only the names, because the values may be credentials. */
    @Override
    public String toString() {
        return "PropertySelection[open " + open.keySet() + ", withheld " + withheld.keySet() + "]";
    }
}
