package org.gridspace.worker.input;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.job.ContentKey;
import org.gridspace.task.file.FolderArchiver.FileQuota;
import org.gridspace.travel.ClassPathEntry;
import org.gridspace.travel.ClassPathListCodec;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * Provides the jars and folders on the class path of a task's program as local files, and keeps these files for as long
 * as a sandbox process reads them. Confined to one thread at a time.
 */
public final class ProgramClassPathFiles implements AutoCloseable {
    private static final String FILE = "file:";

    /** The name of the file that holds the open part of a split folder. */
    private static final String OPEN_PART = "open-part.zip";

    /** A random salt that makes the cache keys of local files unpredictable. */
    private static final String SALT = new BigInteger(128, new SecureRandom()).toString(36);

    private final List<InputLoan> borrowed = new ArrayList<>();
    private final List<Path> paths = new ArrayList<>();
    private final List<BooleanSupplier> fileChecks = new ArrayList<>();

    private record Join(SplitClassPathEntry parts, InputKey result) {}

    private ProgramClassPathFiles() {}

    /**
     * Makes all class path entries available locally.
     *
     * @param job the job that is charged for the disk space
     * @param jar the jar that is shipped with the task and lists the entries
     * @param decryption decrypts the keys of the entries that only trusted workers may read; null unless the task is trusted
     * @param isProgramsOwn whether the task provably comes from the program that started this worker. Only then may an entry refer to a local
     *     file.
     * @throws CodeCache.CodeUnavailableException if an entry cannot be fetched
     */
    public static ProgramClassPathFiles borrow(
            UUID job,
            byte[] jar,
            @Nullable UnaryOperator<byte[]> decryption,
            boolean isProgramsOwn,
            InputDownloads downloads,
            SpaceClient client)
            throws CodeCache.CodeUnavailableException, InterruptedException {
        var files = new ProgramClassPathFiles();
        List<InputLoan> openParts = new ArrayList<>();
        boolean complete = false;
        try {
            List<ClassPathEntry> parts = ClassPathListCodec.in(jar);
            InputCache cache = downloads.cache();
            Map<Integer, InputKey> stored = new LinkedHashMap<>(); // by position in the class path
            Map<Integer, Join> joins = new LinkedHashMap<>();
            for (int i = 0; i < parts.size(); i++) {
                ClassPathEntry part = parts.get(i);
                int position = files.borrowed.size() + stored.size();
                if (part.stored().startsWith(FILE)) {
                    files.borrowed.add(own(job, part, isProgramsOwn, cache));
                } else if (decryption != null
                        && i + 1 < parts.size()
                        && parts.get(i + 1).completes(part)) {
                    stored.put(
                            position,
                            new InputKey(part.isFolder() ? OPEN_PART : part.name(), false, blobOf(part), true));
                    joins.put(position, join(part, parts.get(++i), decryption));
                } else if (!part.isSealed()) {
                    stored.put(position, open(part));
                } else if (decryption != null) {
                    files.borrowed.add(sealed(job, part, decryption, cache, downloads.hosts(client)));
                }
            }
            Iterator<InputLoan> loans =
                    fetch(List.copyOf(stored.values()), job, downloads, client).iterator();
            stored.keySet().forEach(position -> files.borrowed.add(position, loans.next()));
            for (Map.Entry<Integer, Join> each : joins.entrySet()) {
                Path open = files.borrowed.get(each.getKey()).path().get();
                Join join = each.getValue();
                InputLoan joined = cache.borrow(join.result(), job, join.parts().from(open, downloads.hosts(client)));
                openParts.add(files.borrowed.set(each.getKey(), joined));
            }
            for (InputLoan each : files.borrowed) {
                files.paths.add(each.path().get());
                files.fileChecks.add(each.watchFiles());
            }
            complete = true;
            return files;
        } catch (IOException | IllegalArgumentException e) {
            throw new CodeCache.CodeUnavailableException("cannot load the program's class path: " + e.getMessage(), e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new CodeCache.CodeUnavailableException(
                    "cannot fetch an entry of the program's class path: " + cause.getMessage(), cause);
        } finally {
            openParts.forEach(InputLoan::end);
            if (!complete) {
                files.close();
            }
        }
    }

    /** Borrows the open entries. Those that this worker has as {@link InstalledJars} are put into the cache first. */
    private static List<InputLoan> fetch(List<InputKey> entries, UUID job, InputDownloads downloads, SpaceClient client)
            throws ExecutionException, InterruptedException {
        List<InputLoan> installed = new ArrayList<>();
        try {
            for (InputKey entry : entries) {
                if (!entry.isFolder() && InstalledJars.OWN.mayHave(entry.content())) {
                    BlobSource source = InstalledJars.OWN.before(downloads.hosts(client));
                    installed.add(downloads.cache().borrow(entry, job, InputCache.from(source)));
                }
            }
            for (InputLoan each : installed) {
                each.path().get();
            }
            return downloads.borrow(entries, job, client);
        } finally {
            installed.forEach(InputLoan::end);
        }
    }

    /** Borrows an encrypted entry. It comes from the hosts, and never from or to another worker. */
    private static InputLoan sealed(
            UUID job, ClassPathEntry part, UnaryOperator<byte[]> opening, InputCache cache, BlobSource hosts)
            throws IOException {
        BlobReference content = blobOf(part);
        var key = new ContentKey(opening.apply(part.sealedKey()));
        return cache.borrow(
                decrypted(content, key.bytes()),
                job,
                (wanted, file, quota) -> hosts.read(content, in -> Files.copy(key.decrypting(in), file)));
    }

    private static InputKey open(ClassPathEntry part) throws IOException {
        return new InputKey(part.name(), part.isFolder(), blobOf(part), true);
    }

    /** Describes the joining of an entry's parts. The open part is cached too, because only it may outlast the worker. */
    private static Join join(ClassPathEntry open, ClassPathEntry sealed, UnaryOperator<byte[]> opening)
            throws IOException {
        var key = new ContentKey(opening.apply(sealed.sealedKey()));
        var entry = new SplitClassPathEntry(blobOf(open), blobOf(sealed), key);
        BlobReference content =
                secretName(open.blob() + " " + sealed.blob(), key.bytes(), entry.maxBytes(open.isFolder()));
        return new Join(entry, new InputKey(open.name(), open.isFolder(), content, true));
    }

    private static BlobReference blobOf(ClassPathEntry part) throws IOException {
        BlobReference content = BlobReference.parse(part.blob());
        if (content == null) {
            throw new IOException("invalid reference to stored data: " + part.blob());
        }
        return content;
    }

    private static InputKey decrypted(BlobReference blob, byte[] secret) {
        return new InputKey(ClassPathEntry.SEALED, false, secretName(blob.toString(), secret, blob.length()), true);
    }

    /**
     * Returns the name under which decrypted files are cached. Every worker of a job learns the names of its blobs, so
     * this name also depends on a secret; otherwise another job could obtain the files by listing those blobs.
     */
    private static BlobReference secretName(String blobs, byte[] secret, long bytes) {
        String name = SALT + blobs + HexFormat.of().formatHex(secret);
        return new BlobReference(bytes, ChunkHash.of(name.getBytes(StandardCharsets.UTF_8)));
    }

    private static InputLoan own(UUID job, ClassPathEntry part, boolean isOwn, InputCache cache) throws IOException {
        if (!isOwn) {
            throw new IOException("the class path refers to files of this machine, which only workers started"
                    + " by the program's own Grid.local may read");
        }
        // All processes of a job share one copy, whatever happens to the files afterwards.
        Path file = Path.of(URI.create(part.blob()));
        BlobReference published =
                BlobReference.parse(part.stored().substring(part.stored().indexOf('#') + 1));
        BlobReference state = published == null ? BlobReference.ofState(PathFingerprint.of(file)) : published;
        BlobReference content = secretName(state.toString(), new byte[0], state.length());
        return cache.borrow(new InputKey(part.name(), part.isFolder(), content, true), job, (wanted, to, quota) -> {
            copy(file, to, quota);
            if (!part.isFolder() && !state.equals(BlobReference.ofState(PathFingerprint.of(file)))) {
                throw new IOException(file + " has changed since the job began, so tasks would run other code"
                        + " than the program. Submit them to a new executor");
            }
        });
    }

    private static void copy(Path from, Path to, FileQuota quota) throws IOException {
        try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
                Path file = each.next();
                Path target = file.equals(from)
                        ? to
                        : to.resolve(from.relativize(file).toString());
                if (!file.equals(from)) {
                    quota.reserveFile();
                }
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    /** Returns the class path entries in search order. The list is empty if the task's jar is self-contained. */
    public List<Path> paths() {
        return paths;
    }

    /** Checks a sample of the entries, to detect that another program has emptied the cache. */
    public boolean exist() {
        return paths.isEmpty() || Files.exists(paths.get(0)) && Files.exists(paths.get(paths.size() - 1));
    }

    /** Checks all entries for deleted or changed files. */
    public boolean areIntact() {
        return fileChecks.stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    @Override
    public void close() {
        borrowed.forEach(InputLoan::end);
        borrowed.clear();
    }
}
