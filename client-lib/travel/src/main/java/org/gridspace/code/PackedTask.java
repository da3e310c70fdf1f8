package org.gridspace.code;

import java.util.Set;

/**
 * A task ready to travel. Treated as immutable.
 *
 * @param bytes the serialized task, see {@link TaskSerializer}
 * @param code the classes and resources that it needs where it runs
 * @param java the oldest Java that can load the program's own classes, by its feature version; 0 if the jar has them
 * @param isSharing whether it has to do with shared objects
 * @param ofLibraries the names of libraries' classes whose objects it has with it: its result may have such, whoever runs it
 */
public record PackedTask(byte[] bytes, CodeJar code, int java, boolean isSharing, Set<String> ofLibraries) {
    /** Whether it's for workers that have the program's class path. */
    public boolean hasProgram() {
        return java != 0;
    }

    @Override
    public String toString() {
        return "PackedTask[" + bytes.length + " bytes, " + code + "]";
    }
}
