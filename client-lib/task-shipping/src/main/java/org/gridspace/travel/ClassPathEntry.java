package org.gridspace.travel;

import java.util.HexFormat;

/**
 * A jar or directory on a program's class path, as described to workers. Immutable.
 *
 * @param stored the name of the blob on the space's hosts or, for workers that the program started, the URL of the file
 *     itself, followed by {@code #} and the name of its state; for a sealed entry, followed by {@code #} and the sealed key of the blob
 * @param name the file name to use on the worker; a directory name ends with a slash
 */
public record ClassPathEntry(String stored, String name) {
    /** The name of an entry that only trusted workers can open. Other workers run without it. */
    public static final String SEALED = "sealed.jar";

    /**
     * Checks that both values fit on one line of the list and that the name is a plain file name. Workers create a file
     * with this name, and the list is untrusted.
     */
    public ClassPathEntry {
        if (stored.isEmpty()
                || stored.indexOf(' ') >= 0
                || !isFileName(name.endsWith("/") ? name.substring(0, name.length() - 1) : name)
                || (stored + name).chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("invalid class path entry: \"" + stored + "\", \"" + name + "\"");
        }
    }

    private static boolean isFileName(String name) {
        return !name.isEmpty()
                && !name.equals(".")
                && !name.equals("..")
                && name.indexOf('/') < 0
                && name.indexOf('\\') < 0;
    }

    /** Creates the entry of an encrypted jar, given the jar's key sealed with the key of the job. */
    public static ClassPathEntry sealed(String blob, byte[] sealedKey) {
        return new ClassPathEntry(blob + '#' + HexFormat.of().formatHex(sealedKey), SEALED);
    }

    /** Returns the name of the blob on the space's hosts. */
    public String blob() {
        return stored.split("#", 2)[0];
    }

    /**
     * Returns the sealed key of the blob, or an empty array if it has none.
     *
     * @throws IllegalArgumentException if the key is malformed
     */
    public byte[] sealedKey() {
        return HexFormat.of().parseHex(stored, Math.min(blob().length() + 1, stored.length()), stored.length());
    }

    /** Returns whether only trusted workers can open this entry. */
    public boolean isSealed() {
        return name.equals(SEALED);
    }

    /**
     * Returns whether this entry holds the files that were withheld from the entry before it, in the same format. */
    public boolean completes(ClassPathEntry previous) {
        return isSealed() && !previous.isSealed();
    }

    /** Returns whether this entry is a directory, in the format of {@code FolderArchiver}. */
    public boolean isFolder() {
        return name.endsWith("/");
    }
}
