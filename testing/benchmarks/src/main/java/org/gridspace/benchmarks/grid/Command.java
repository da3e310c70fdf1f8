package org.gridspace.benchmarks.grid;

import java.util.List;
import java.util.Map;

/**
 * Describes how to start a process.
 *
 * @param words the command line
 * @param environment the variables to add to the environment of this process
 */
record Command(List<String> words, Map<String, String> environment) {
    Command(List<String> words) {
        this(words, Map.of());
    }
}
