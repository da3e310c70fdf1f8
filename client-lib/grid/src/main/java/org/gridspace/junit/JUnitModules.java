package org.gridspace.junit;

import java.util.List;

/** Lets this library use JUnit when the library is a named module, wherever JUnit is. Stateless. */
final class JUnitModules {
    /** A class of each jar that this package uses. A class literal would already need the access. */
    private static final List<String> CLASSES = List.of(
            "org.junit.jupiter.api.Test",
            "org.junit.platform.commons.support.AnnotationSupport",
            "org.opentest4j.TestAbortedException");

    private JUnitModules() {}

    /** Makes this module read those of JUnit. An extension calls it before any of its other code runs. */
    static void read() {
        for (String name : CLASSES) {
            try {
                JUnitModules.class.getModule().addReads(Class.forName(name).getModule());
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException("the tests need JUnit 5 or later, but " + name + " is missing", e);
            }
        }
    }
}
