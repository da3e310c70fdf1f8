package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * Says where an input of a job is to be had: in pieces, on the disks of the space's hosts ({@link org.gridspace.client.piece.Pieces}). Leased like the job's code. Null fields make it a template.
 */
public class InputEntry implements Entry {
    /** The longest name, in characters. */
    public static final int MAX_NAME = 200;

    private static final long serialVersionUID = 1L;

    /** The job it belongs to, and with which it goes. */
    public @Nullable UUID job;
    /** What the job's tasks call it, and what the file or folder is called. */
    public @Nullable String name;
    /** Whether it is a folder, as {@link org.gridspace.client.piece.FolderStream} has them. */
    public @Nullable Boolean folder;
    /** How many bytes are stored. */
    public @Nullable Long length;
    /** What they are called: {@link org.gridspace.client.piece.StoredBytes#root}, in lower case hexadecimal. In a space within its program's process the path of the file itself. */
    public @Nullable String root;

    /** A template that matches every input. */
    public InputEntry() {}

    /** A template for one input. */
    public static InputEntry template(UUID job, String name) {
        var template = new InputEntry();
        template.job = job;
        template.name = name;
        return template;
    }

    /**
     * A name that is one.
     *
     * @throws IllegalArgumentException if a file can't be called so
     */
    public static String requireName(String name) {
        boolean isName = !name.isBlank()
                && name.length() <= MAX_NAME
                && !name.equals(".")
                && !name.equals("..")
                && name.chars().noneMatch(c -> c == '/' || c == '\\' || Character.isISOControl(c));
        if (!isName) {
            throw new IllegalArgumentException("an input's name is that of a file, without folders, and has at most "
                    + MAX_NAME + " characters: \"" + name + "\"");
        }
        return name;
    }
}
