package org.gridspace.travel;

/**
 * A jar or a folder of a program's class path, as workers get it. Immutable.
 *
 * @param stored what the space's hosts call it; or the URL of the file itself, for workers that are the program's own
 * @param name what it is to be called there; that of a folder ends with a slash
 */
public record PathPart(String stored, String name) {
    /** What a jar is called that only workers of the program's own user can open: others go without. */
    public static final String SEALED = "sealed.jar";

    /** Checks that both fit into a line, and that the name is one: workers make such a file, whoever wrote the list. */
    public PathPart {
        if (stored.isEmpty()
                || stored.indexOf(' ') >= 0
                || !isFileName(name.endsWith("/") ? name.substring(0, name.length() - 1) : name)
                || (stored + name).chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("no part of a class path: \"" + stored + "\", \"" + name + "\"");
        }
    }

    private static boolean isFileName(String name) {
        return !name.isEmpty()
                && !name.equals(".")
                && !name.equals("..")
                && name.indexOf('/') < 0
                && name.indexOf('\\') < 0;
    }

    /** Whether it is for workers of the program's own user alone. */
    public boolean isSealed() {
        return name.equals(SEALED);
    }

    /** Whether it is a folder, as {@code FolderStream} has them. */
    public boolean isFolder() {
        return name.endsWith("/");
    }
}
