package org.gridspace.worker.input;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.ZipEntry;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.disk.JarCopier;
import org.gridspace.job.ContentKey;
import org.gridspace.task.file.FolderArchiver;
import org.gridspace.task.file.FolderArchiver.FileQuota;

/**
 * Reassembles a jar or folder that the master has split into an unencrypted and an encrypted part. A trusted task then
 * finds all resources in one place, just as the submitting program does. The content of both parts is untrusted.
 * Immutable.
 */
record SplitClassPathEntry(BlobReference open, BlobReference encrypted, ContentKey key) {
    private static final int BUFFER_BYTES = 1 << 16;

    /** Allows for differences in compression that matter in a small jar. */
    private static final int SPARE_BYTES = 1 << 12;

    /** Limits the memory that the directory of a jar takes while the jar is written. */
    private static final int MAX_DIRECTORY_BYTES = 64 << 20;

    private static final int ENTRY_BYTES = 128;

    /** Returns the most disk space that the result takes. This machine may compress a jar less than the master did. */
    long maxBytes(boolean isFolder) {
        long parts = open.length() + encrypted.length();
        return isFolder ? parts : parts + parts / 2 + SPARE_BYTES;
    }

    /** Returns a source that reads the open part from a file, and the encrypted part from the hosts. */
    InputCache.InputSource from(Path openPart, BlobSource hosts) {
        return (wanted, file, quota) -> {
            try (InputStream in = read(openPart)) {
                join(in, hosts, wanted.isFolder(), file, quota);
            }
        };
    }

    private static InputStream read(Path cached) throws IOException {
        try {
            return new BufferedInputStream(Files.newInputStream(cached), BUFFER_BYTES);
        } catch (NoSuchFileException e) {
            throw InputDisk.deleted(e);
        }
    }

    private void join(InputStream openPart, BlobSource hosts, boolean isFolder, Path file, FileQuota quota)
            throws IOException {
        if (isFolder) {
            FolderArchiver.read(openPart, file, open.length(), quota);
            hosts.read(encrypted, in -> FolderArchiver.add(key.decrypting(in), file, encrypted.length(), quota));
            return;
        }
        try (var jar = new JarWriter(file, maxBytes(false))) {
            jar.add(openPart);
            hosts.read(encrypted, in -> jar.add(key.decrypting(in)));
        }
    }

    /** Writes the files of several jars to one jar of limited size. Confined to one thread. */
    private static final class JarWriter implements AutoCloseable {
        private final SeekableByteChannel file;
        private final JarCopier jar;
        private final long maxBytes;
        private final Set<String> names = new HashSet<>();
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private long directoryBytes;

        JarWriter(Path path, long maxBytes) throws IOException {
            this.maxBytes = maxBytes;
            file = Files.newByteChannel(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            jar = new JarCopier(new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
        }

        void add(InputStream part) throws IOException {
            try (var zip = new JarCopier.Source(part)) {
                for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    if (names.add(entry.getName())) {
                        copy(entry, zip);
                    } else if (zip.read() >= 0) { // only folders are in both parts
                        throw new IOException("a jar of the program's class path contains a file twice");
                    }
                }
            }
        }

        private void copy(ZipEntry entry, JarCopier.Source content) throws IOException {
            directoryBytes += ENTRY_BYTES + entry.getName().length();
            checkLimits();
            var copy = new ZipEntry(entry.getName());
            copy.setTime(entry.getTime());
            if (JarCopier.canCopy(entry)) {
                checkSize(file.position() + Math.min(entry.getCompressedSize(), maxBytes + 1));
                jar.copy(content, copy, entry);
                return;
            }
            jar.putNextEntry(copy);
            for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
                jar.write(buffer, 0, count);
                checkLimits();
            }
        }

        private void checkLimits() throws IOException {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException(
                        "timed out writing a jar of the program's class path to the worker's disk");
            } else if (directoryBytes > MAX_DIRECTORY_BYTES) {
                throw new IOException("a jar of the program's class path contains too many files");
            }
            checkSize(file.position());
        }

        private void checkSize(long bytes) throws IOException {
            if (bytes > maxBytes) {
                throw new IOException(
                        "the contents of a jar of the program's class path are larger than its declared size");
            }
        }

        @Override
        public void close() throws IOException {
            try (file;
                    jar) {
                jar.finish();
                jar.flush();
                checkSize(file.position());
            }
        }
    }
}
