package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Describes where workers can find an input of a job. Inputs are stored in chunks on the disks of the space's hosts
 * ({@link org.gridspace.client.chunk.BlobClient}). The entry has the same lease as the job's code. In a template, null
 * fields match any value.
 */
@Internal
public class InputEntry implements Entry {
    /** The maximum length of a name, in characters. */
    public static final int MAX_NAME = 200;

    private static final long serialVersionUID = 1L;

    /** The ID of the job. The entry is removed when that job ends. */
    public @Nullable UUID job;
    /** The name under which tasks request the input, which is also the name of the file or folder that they receive. */
    public @Nullable String name;
    /** Whether the input is a folder, stored in the format of {@link org.gridspace.task.file.FolderArchiver}. */
    public @Nullable Boolean folder;
    /** The number of stored bytes. */
    public @Nullable Long length;
    /**
     * The hash that identifies the stored bytes ({@link org.gridspace.client.chunk.BlobReference#root}), in lower-case
     * hexadecimal. If the space is in the program's own process, this is the path of the file instead.
     */
    public @Nullable String root;

    /** Creates a template that matches every input. */
    public InputEntry() {}

    /** Returns a template that matches one input. */
    public static InputEntry template(UUID job, String name) {
        var template = new InputEntry();
        template.job = job;
        template.name = name;
        return template;
    }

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
