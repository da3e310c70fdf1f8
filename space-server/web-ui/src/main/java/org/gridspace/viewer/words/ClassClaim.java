package org.gridspace.viewer.words;

/** What there is of a class. */
sealed interface ClassClaim extends Claim {
    /** Nobody has ever defined a class of that name. */
    record Unheard(String name) implements ClassClaim {
        @Override
        public String words() {
            return "The space has never heard of a class " + name + ".";
        }
    }

    /** There's no entry that it could have. */
    record None(String name) implements ClassClaim {
        @Override
        public String words() {
            return "There is no " + name + " in the space now.";
        }
    }

    /** None of the entries of the class can be had: those that are there have other fields, most of them as that type has them. */
    record OtherFields(String name, int type, Versions.Difference difference) implements ClassClaim {
        @Override
        public String words() {
            return "The class " + name + " has other fields here: " + difference.words() + ".";
        }
    }

    /** Beside those that could be had there are some of another version of the class. */
    record AlsoVersion(String name, int type, long count, Versions.Difference difference) implements ClassClaim {
        @Override
        public String words() {
            return "Another version of the class " + name + " has " + Amounts.count(count, "more entry", "more entries")
                    + "; " + difference.words() + ".";
        }
    }

    /** How many entries there are of one version of a class. */
    record OfVersion(int type, long count) implements ClassClaim {
        @Override
        public String words() {
            return "The space has " + Amounts.count(count, "entry", "entries") + " of that version.";
        }
    }

    /** No entry of the class is there, but entries of one whose name resembles it. */
    record OtherClass(String name, long count, int type, String className) implements ClassClaim {
        @Override
        public String words() {
            return "There is no " + name + " in the space, but " + Amounts.count(count, "entry", "entries")
                    + " of the class " + className + ".";
        }
    }
}
