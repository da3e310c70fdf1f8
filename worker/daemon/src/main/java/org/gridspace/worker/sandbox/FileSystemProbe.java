package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.UUID;

/**
 * Checks whether file locks work reliably in a directory. Workers use such locks to show that they are alive. Tests
 * override this class. Stateless.
 */
class FileSystemProbe {
    /** Linux file systems that only one machine can have mounted. */
    private static final Set<String> LOCAL_TYPES = Set.of(
            "aufs",
            "bcachefs",
            "btrfs",
            "ecryptfs",
            "ext2",
            "ext3",
            "ext4",
            "f2fs",
            "fuse.fuse-overlayfs",
            "jfs",
            "nilfs2",
            "overlay",
            "ramfs",
            "reiserfs",
            "rootfs",
            "tmpfs",
            "ubifs",
            "xfs",
            "zfs");

    /**
     * Returns whether a directory is known to be on a file system of this machine alone. On any other, a lock may be
     * invisible to other machines, as on NFS with the option {@code nolock}.
     */
    boolean isLocal(Path folder) {
        try {
            return LOCAL_TYPES.contains(Files.getFileStore(folder).type());
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether a file can be created in a directory, but cannot be locked there. */
    boolean refusesLocks(Path folder) {
        try (FileChannel file = FileChannel.open(
                folder.resolve(".gridspace-lock-" + UUID.randomUUID()),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            return !canLock(file);
        } catch (IOException e) {
            return false; // creating the sandbox's directory reports this cause
        }
    }

    private static boolean canLock(FileChannel file) {
        try {
            return file.tryLock() != null;
        } catch (IOException e) {
            return false;
        }
    }
}
