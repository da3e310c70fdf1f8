package org.gridspace.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.gridspace.client.piece.FolderStream;
import org.gridspace.client.piece.PieceInput;
import org.gridspace.client.piece.Pieces;
import org.gridspace.client.piece.StoredBytes;
import org.gridspace.disk.Os;
import org.gridspace.worker.sandbox.FileTree;

/**
 * Inputs of jobs as files on this worker's disk. Each is fetched once, however many tasks want it, and stays until others need its room: they take at most half of what the disk has for them, and none goes that a
 * task uses. A task learns the path of what it may read; the folder can't be listed, and the paths can't be guessed. Thread-safe.
 */
final class InputCache {
    private static final Logger LOG = System.getLogger(InputCache.class.getName());
    private static final SecureRandom RANDOM = new SecureRandom();
    /** Each takes some pieces of 7 MiB of this process's memory. */
    private static final int FETCHES = 4;
    /** What a file or folder takes of a disk, though there's nothing in it. */
    private static final long LEAST_BYTES = 4096;

    private final Path folder;
    private final LongSupplier freeBytes;
    private final Executor threads;
    private final Executor fetches;
    /** Guarded by this; the one that wasn't wanted for longest comes first. */
    private final Map<Wanted, Cached> all = new LinkedHashMap<>(16, 0.75f, true);

    /** Of those that are being removed. */
    private long leavingBytes; // guarded by this

    /**
     * What a task wants.
     *
     * @param name what the file or folder is called
     * @param isFolder whether it's a folder
     * @param isProgram whether it's of a program's class path, which may have hundreds
     */
    record Wanted(String name, boolean isFolder, StoredBytes content, boolean isProgram) {
        Wanted(String name, boolean isFolder, StoredBytes content) {
            this(name, isFolder, content, false);
        }
    }

    /** Where something is to be had. */
    @FunctionalInterface
    interface Source {
        /** Puts it there, where nothing is yet. */
        void copy(Wanted wanted, Path file) throws IOException;
    }

    /** The disks of a space's hosts. */
    static Source from(Pieces pieces) {
        return (wanted, file) -> {
            try (PieceInput in = pieces.read(wanted.content())) {
                if (wanted.isFolder()) {
                    FolderStream.read(in, file, wanted.content().length());
                } else {
                    Files.copy(in, file);
                }
            }
        };
    }

    /** An input that somebody uses. */
    interface Loan {
        /** Its path, once it's there; an {@code IOException} if it can't be had. */
        CompletableFuture<Path> path();

        /** Gives it back; to be called once, whatever came of it. */
        void end();
    }

    /** Its users and bytes are guarded by the cache. */
    private final class Cached implements Loan {
        private final Path place;
        private final CompletableFuture<Path> ready = new CompletableFuture<>();
        private int users;
        private long bytes;

        /** @param bytes how many it is said to have */
        Cached(Path place, long bytes) {
            this.place = place;
            this.bytes = bytes;
        }

        /** Whether it may go. */
        private boolean isUnused() {
            return users == 0 && ready.isDone();
        }

        @Override
        public CompletableFuture<Path> path() {
            return ready;
        }

        @Override
        public void end() {
            synchronized (InputCache.this) {
                users--;
            }
        }
    }

    /**
     * An empty one.
     *
     * @param folder is there, and nobody else's
     * @param freeBytes how much more its disk could hold
     * @param threads may be kept waiting
     */
    InputCache(Path folder, LongSupplier freeBytes, Executor threads) {
        this.folder = folder;
        this.freeBytes = freeBytes;
        this.threads = threads;
        this.fetches = new FewAtATime(FETCHES, threads);
    }

    /** One in a sandbox's folder. */
    static InputCache in(Path folder, Executor threads) {
        return new InputCache(folder, () -> usableBytes(folder), threads);
    }

    /** How many bytes are here of what has these roots, in hexadecimal. */
    synchronized long bytesOf(Set<String> roots) {
        return all.keySet().stream()
                .map(Wanted::content)
                .filter(content -> roots.contains(content.root().toString()))
                .mapToLong(StoredBytes::length)
                .sum();
    }

    private static long usableBytes(Path folder) {
        try {
            return Os.usableBytes(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Has an input be there until it's given back.
     *
     * @param from where it's to be had
     */
    Loan borrow(Wanted wanted, Source from) {
        Map<Path, Long> leaving = new HashMap<>();
        Cached fresh;
        synchronized (this) {
            Cached known = all.get(wanted);
            if (known != null) {
                known.users++;
                return known;
            }
            long bytes = wanted.content().length();
            fresh = new Cached(folder.resolve(Long.toUnsignedString(RANDOM.nextLong(), Character.MAX_RADIX)), bytes);
            fresh.users++;
            if (!makeRoom(bytes, leaving)) {
                fresh.ready.completeExceptionally(new IOException("there is no room on the worker's disk for "
                        + (bytes >> 20) + " MiB: inputs take at most half of it"));
                return fresh;
            }
            all.put(wanted, fresh);
        }
        orFail(
                wanted,
                fresh,
                () -> threads.execute(() -> orFail(wanted, fresh, () -> {
                    leaving.forEach(this::remove);
                    fetches.execute(() -> orFail(wanted, fresh, () -> fetch(wanted, fresh, from)));
                })));
        return fresh;
    }

    /** Those that nobody uses go, the longest unwanted first, until there is room; none goes if that isn't enough. Lengths are strangers' words: no sum of them may overflow. */
    private boolean makeRoom(long more, Map<Path, Long> leaving) {
        long kept = 0;
        long unused = 0;
        long onDisk = leavingBytes;
        for (Map.Entry<Wanted, Cached> each : all.entrySet()) {
            long bytes = each.getValue().bytes;
            kept += each.getValue().isUnused() ? 0 : bytes;
            unused += each.getValue().isUnused() ? bytes : 0;
            onDisk += each.getValue().ready.isDone() ? bytes : 0;
        }
        long room = freeBytes.getAsLong() / 2 + onDisk / 2 - kept;
        if (more > room) {
            return false;
        }
        Iterator<Map.Entry<Wanted, Cached>> oldest = all.entrySet().iterator();
        while (more > room - unused && oldest.hasNext()) {
            Map.Entry<Wanted, Cached> next = oldest.next();
            if (next.getValue().isUnused()) {
                long bytes = next.getValue().bytes;
                unused -= bytes;
                leavingBytes += bytes;
                leaving.put(next.getValue().place, bytes);
                oldest.remove();
            }
        }
        return true;
    }

    private void remove(Path place, long bytes) {
        delete(place);
        synchronized (this) {
            leavingBytes -= bytes;
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Does what is to be done for an input. Whatever happens, those who wait for it are told. */
    private void orFail(Wanted wanted, Cached cached, Step step) {
        try {
            step.run();
        } catch (Throwable e) { // the thread's boundary: somebody waits for it
            synchronized (this) {
                all.remove(wanted, cached);
            }
            try {
                delete(cached.place);
            } finally {
                cached.ready.completeExceptionally(e);
            }
        }
    }

    private void fetch(Wanted wanted, Cached cached, Source from) throws IOException {
        long start = System.nanoTime();
        Path file = fetch(wanted, cached.place, from);
        long others = makeAllReadable(file) - 1;
        synchronized (this) {
            cached.bytes += others * LEAST_BYTES;
        }
        LOG.log(
                wanted.isProgram() ? Level.DEBUG : Level.INFO,
                "Fetched input " + wanted.name() + " of " + wanted.content().length() + " bytes in "
                        + ((System.nanoTime() - start) / 1_000_000) + " ms");
        cached.ready.complete(file);
    }

    private static Path fetch(Wanted wanted, Path place, Source from) throws IOException {
        makeReadable(Files.createDirectory(place));
        Path file = place.resolve(wanted.name());
        from.copy(wanted, file);
        return file;
    }

    /** Answers how many files and folders there are. */
    private static long makeAllReadable(Path file) throws IOException {
        long count = 0;
        try (Stream<Path> files = Files.walk(file)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); count++) {
                makeReadable(each.next());
            }
        }
        return count;
    }

    /** For everybody, as children may be other users. */
    private static void makeReadable(Path path) throws IOException {
        String rights = Files.isDirectory(path) ? "rwxr-xr-x" : "r--r--r--";
        Os.setMode(path, rights);
    }

    private static void delete(Path place) {
        try {
            FileTree.delete(place);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "An input that nobody needs stays on the disk: " + e.toString());
        }
    }
}
