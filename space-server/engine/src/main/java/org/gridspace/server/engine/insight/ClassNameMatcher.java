package org.gridspace.server.engine.insight;

import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.entries.TypeNode;

/** Matches class names against entry types, and detects similar class names that a user may have mixed up. */
final class ClassNameMatcher {
    private ClassNameMatcher() {}

    /** Returns whether the type or one of its supertypes has the given class name, in any version. */
    static boolean isWithin(TypeNode entryType, String className) {
        for (TypeNode node = entryType; node != null; node = node.parent()) {
            if (node.type().className().equals(className)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether two classes have the same or a similar simple name, ignoring their packages and enclosing
     * classes.
     */
    static boolean areAlike(String one, String other) {
        String mine = EntryType.simpleName(one);
        String otherName = EntryType.simpleName(other);
        return mine.equalsIgnoreCase(otherName) || TextSimilarity.areSimilar(text(mine), text(otherName));
    }

    /**
     * Encodes a name in the form that {@link TextSimilarity} expects. The encoding of non-ASCII characters is lossy, which
     * is good enough here.
     */
    private static byte[] text(String name) {
        byte[] text = new byte[name.length() + 2];
        for (int i = 0; i < name.length(); i++) {
            text[i + 1] = (byte) (name.charAt(i) < 0x80 ? name.charAt(i) : name.charAt(i) | 0x80);
        }
        return text;
    }
}
