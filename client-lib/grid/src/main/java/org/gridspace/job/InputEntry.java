package org.gridspace.job;

import org.gridspace.annotation.Internal;

/**
 * One line of an {@link InputList}, which tells workers where they can find an input of a job. Inputs are stored in chunks on the disks
 * of the space's hosts ({@link org.gridspace.client.chunk.BlobClient}).
 *
 * @param name the name under which tasks request the input, which is also the name of the file or folder that they receive
 * @param isFolder whether the input is a folder, stored in the format of {@link org.gridspace.task.file.FolderArchiver}
 * @param length the number of stored bytes
 * @param root the hash that identifies the stored bytes ({@link org.gridspace.client.chunk.BlobReference#root}), in lower-case
 *     hexadecimal. If the space is in the program's own process, this is the path of the file instead
 */
@Internal
public record InputEntry(String name, boolean isFolder, long length, String root) {
    private static final int MAX_NAME = 200;

    /**
     * Validates the name of an input and returns it.
     *
     * @throws IllegalArgumentException if the name is not a valid file name
     */
    public static String requireName(String name) {
        boolean isName = !name.isBlank()
                && name.length() <= MAX_NAME
                && !name.equals(".")
                && !name.equals("..")
                && name.chars().noneMatch(c -> c == '/' || c == '\\' || Character.isISOControl(c));
        if (!isName) {
            throw new IllegalArgumentException("the name of an input must be a file name without folders, with at most "
                    + MAX_NAME + " characters: \"" + name + "\"");
        }
        return name;
    }
}
