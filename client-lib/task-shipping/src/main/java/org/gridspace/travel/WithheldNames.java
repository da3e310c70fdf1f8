package org.gridspace.travel;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.zip.CRC32;

/**
 * A set of names of resources or properties that a worker does not receive. It holds only a 32-bit checksum of each
 * name, so a sandbox process can recognize a name that a task asks for, but a worker cannot list the names. Immutable.
 */
public final class WithheldNames {
    /** The empty set. */
    public static final WithheldNames NONE = new WithheldNames(new int[0]);

    /** The file in a task's jar with the resources that only trusted workers receive. */
    public static final String TRUSTED_RESOURCES = "META-INF/gridspace/trusted-only";

    /** The file in a task's jar with the files and folders that no worker receives. Folder names end with a slash. */
    public static final String UNSENT_RESOURCES = "META-INF/gridspace/not-sent";

    /** The start of each line with which a sandbox process reports that a task asked for something withheld. */
    public static final String NOTICE = "Gridspace withheld ";

    private static final int DIGITS = 8;

    private final int[] checksums;

    private WithheldNames(int[] checksums) {
        Arrays.sort(checksums);
        this.checksums = checksums;
    }

    /** Returns the set of the given names. */
    public static WithheldNames of(Collection<String> names) {
        int[] checksums = new int[names.size()];
        int count = 0;
        for (String name : names) {
            checksums[count++] = checksum(name);
        }
        return new WithheldNames(checksums);
    }

    /**
     * Parses the output of {@link #toString}. The concatenation of several outputs yields the union of their sets.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static WithheldNames parse(String text) {
        int[] checksums = new int[text.length() / DIGITS];
        for (int i = 0; i < checksums.length; i++) {
            checksums[i] = HexFormat.fromHexDigits(text, i * DIGITS, (i + 1) * DIGITS);
        }
        return new WithheldNames(checksums);
    }

    private static int checksum(String name) {
        var checksum = new CRC32();
        checksum.update(name.getBytes(StandardCharsets.UTF_8));
        return (int) checksum.getValue();
    }

    public boolean contains(String name) {
        return checksums.length > 0 && Arrays.binarySearch(checksums, checksum(name)) >= 0;
    }

    /** Returns whether the set contains a path or one of the folders above it. */
    public boolean containsPath(String path) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            if (contains(path.substring(0, slash + 1))) {
                return true;
            }
        }
        return contains(path);
    }

    /** Returns the checksums as hexadecimal digits. */
    @Override
    public String toString() {
        var text = new StringBuilder();
        for (int checksum : checksums) {
            text.append(HexFormat.of().toHexDigits(checksum));
        }
        return text.toString();
    }
}
