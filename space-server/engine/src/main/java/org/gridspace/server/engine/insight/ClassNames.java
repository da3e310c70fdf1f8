package org.gridspace.server.engine.insight;

import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.entries.TypeNode;

/** Which types somebody means who names a class, and which names somebody may have mixed up. */
final class ClassNames {
    private ClassNames() {}

    /** Whether a class or a superclass of it has that name, in whatever version. */
    static boolean isWithin(TypeNode its, String className) {
        for (TypeNode node = its; node != null; node = node.parent()) {
            if (node.type().className().equals(className)) {
                return true;
            }
        }
        return false;
    }

    /** Whether they have the same simple name, in whatever package or class, or one that resembles it. */
    static boolean areAlike(String one, String other) {
        String mine = EntryType.simpleName(one);
        String its = EntryType.simpleName(other);
        return mine.equalsIgnoreCase(its) || Resemblance.of(text(mine), text(its));
    }

    /** As {@link Resemblance} knows a text; of other letters than those of ASCII something is left, which is enough. */
    private static byte[] text(String name) {
        byte[] text = new byte[name.length() + 2];
        for (int i = 0; i < name.length(); i++) {
            text[i + 1] = (byte) (name.charAt(i) < 0x80 ? name.charAt(i) : name.charAt(i) | 0x80);
        }
        return text;
    }
}
