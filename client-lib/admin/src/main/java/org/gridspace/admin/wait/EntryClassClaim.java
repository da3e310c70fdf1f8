package org.gridspace.admin.wait;

import org.gridspace.common.QuantityFormat;

/** A diagnosis sentence about which entries and versions of a class exist in the space. */
sealed interface EntryClassClaim extends DiagnosisClaim {
    /** States that no class with the requested name has ever been defined in the space. */
    record UnknownClass(String name) implements EntryClassClaim {
        @Override
        public String text() {
            return "The space does not know a class named " + name + ".";
        }
    }

    /** States that the space contains no entry of the requested class. */
    record None(String name) implements EntryClassClaim {
        @Override
        public String text() {
            return "There is no " + name + " in the space now.";
        }
    }

    /**
     * States that the entries of the class cannot match because they have different fields. {@code type} is their most
     * common version.
     */
    record OtherFields(String name, int type, ClassVersionDiff.Difference difference) implements EntryClassClaim {
        @Override
        public String text() {
            return "The class " + name + " has different fields in the space: " + difference.words() + ".";
        }
    }

    /** States that the space also contains entries of another version of the class. */
    record AlsoVersion(String name, int type, long count, ClassVersionDiff.Difference difference)
            implements EntryClassClaim {
        @Override
        public String text() {
            return "Another version of the class " + name + " has "
                    + QuantityFormat.count(count, "more entry", "more entries") + "; " + difference.words() + ".";
        }
    }

    /** States how many entries one version of a class has. */
    record OfVersion(int type, long count) implements EntryClassClaim {
        @Override
        public String text() {
            return "The space has " + QuantityFormat.count(count, "entry", "entries") + " of that version.";
        }
    }

    /** States that there is no entry of the class, but that there are entries of a class with a similar name. */
    record OtherClass(String name, long count, int type, String className) implements EntryClassClaim {
        @Override
        public String text() {
            return "There is no " + name + " in the space, but it has "
                    + QuantityFormat.count(count, "entry", "entries") + " of the class " + className + ".";
        }
    }
}
