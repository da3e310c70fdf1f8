package org.gridspace.task.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.gridspace.disk.Os;
import org.jspecify.annotations.Nullable;

/**
 * Gives saved files their permissions as {@code cp} does: a file keeps those of the file that it replaces, and a new one is
 * no more open than its source and the umask. A mode is a text such as {@code rw-r-----}. Stateless.
 */
final class FileModes {
    private static final String ALL = "rwxrwxrwx";
    private static final int GROUP = 3;
    private static final int OTHERS = 6;

    private FileModes() {}

    /** Returns the modes of those files that not everybody may read, by their names below a root; null if there are none. */
    static @Nullable Map<String, String> ofPrivate(Path root, List<Path> files) throws IOException {
        Map<String, String> modes = new HashMap<>();
        for (Path file : files) {
            String mode = modeOf(file);
            if (mode != null && mode.charAt(OTHERS) == '-') {
                modes.put(Os.relativeName(root, file), mode);
            }
        }
        return modes.isEmpty() ? null : modes;
    }

    /**
     * Sets the permissions of a new file or folder.
     *
     * @param source the mode of its source if that is known, which may be any object of an untrusted worker
     * @param target the path to which it will be moved
     */
    static void apply(Path copy, @Nullable Object source, Path target) throws IOException {
        PosixFileAttributes made = attributesOf(copy);
        if (made == null) {
            return;
        }
        String mode = PosixFilePermissions.toString(made.permissions());
        PosixFileAttributes old = Files.exists(target) ? attributesOf(target) : null;
        if (old == null || old.isDirectory() != made.isDirectory()) {
            String limit = String.valueOf(source);
            setMode(
                    copy,
                    bit -> has(mode, bit)
                            && has(mode, bit - bit % GROUP)
                            && (bit < GROUP || !limit.startsWith("-", bit)));
            return;
        }
        String kept = PosixFilePermissions.toString(old.permissions());
        boolean isNewProgram = has(mode, GROUP - 1) && !has(kept, GROUP - 1);
        if (old.isRegularFile() && has(kept, GROUP) && !has(kept, OTHERS) && Files.isReadable(target)) {
            takeAccessList(copy, target);
        }
        boolean hasGroup = takeOwners(copy, Objects.requireNonNull(attributesOf(copy)), old);
        setMode(copy, bit -> {
            int from = hasGroup || bit < GROUP ? bit : OTHERS + bit % GROUP;
            return has(kept, from)
                    || (made.isDirectory() && bit < GROUP)
                    || (isNewProgram && ALL.charAt(bit) == 'x' && has(kept, from - from % GROUP));
        });
    }

    /**
     * With an access control list, a mode shows the rights of the listed users in place of the group's, so the mode alone would open
     * the file to its group. Java can read such a list only by copying the file.
     */
    private static void takeAccessList(Path copy, Path old) throws IOException {
        Path heir = Files.copy(
                old, copy.resolveSibling(".gridspace-" + UUID.randomUUID()), StandardCopyOption.COPY_ATTRIBUTES);
        setMode(heir, bit -> bit < GROUP);
        try (OutputStream out = Files.newOutputStream(heir)) {
            Files.copy(copy, out);
        }
        Files.move(heir, copy, StandardCopyOption.REPLACE_EXISTING);
    }

    private static boolean has(String mode, int bit) {
        return mode.charAt(bit) != '-';
    }

    /** Returns whether the copy now has the group of the old file. Only root can change the owner. */
    private static boolean takeOwners(Path copy, PosixFileAttributes made, PosixFileAttributes old) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(copy, PosixFileAttributeView.class);
        try {
            if (!made.group().equals(old.group())) {
                view.setGroup(old.group());
            }
            if (!made.owner().equals(old.owner())) {
                view.setOwner(old.owner());
            }
            return true;
        } catch (FileSystemException e) {
            return view.readAttributes().group().equals(old.group());
        }
    }

    private static void setMode(Path file, IntPredicate bits) throws IOException {
        var mode = new StringBuilder();
        for (int bit = 0; bit < ALL.length(); bit++) {
            mode.append(bits.test(bit) ? ALL.charAt(bit) : '-');
        }
        try {
            if (!mode.toString().equals(modeOf(file))) {
                Os.setMode(file, mode.toString());
            }
        } catch (FileSystemException e) {
            return; // a file system such as FAT has one mode for all files
        }
    }

    private static @Nullable String modeOf(Path file) throws IOException {
        PosixFileAttributes attributes = attributesOf(file);
        return attributes == null ? null : PosixFilePermissions.toString(attributes.permissions());
    }

    /** Returns null if the file system has no permissions. */
    private static @Nullable PosixFileAttributes attributesOf(Path file) throws IOException {
        return Os.supportsPosixPermissions(file) ? Files.readAttributes(file, PosixFileAttributes.class) : null;
    }
}
