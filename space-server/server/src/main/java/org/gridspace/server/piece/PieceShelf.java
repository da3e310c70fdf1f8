package org.gridspace.server.piece;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.vocabulary.PieceName;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Pieces as files, each called by its content. Thread-safe; every call may wait for the disk.
 *
 * <p>A piece stays for {@link #KEPT} after somebody brought it, got it or asked whether it's there; whoever needs it longer asks again, as a master does for the inputs of its jobs. So nobody has to look through a
 * space for entries that name it. What was brought for one reader goes when he has it: each piece counts how often it was wanted, and goes with the last {@link #drop}.
 *
 * <p>Nothing is forced to the disk: what a machine that lost its power has left of a file shows when the piece is first wanted.
 */
public final class PieceShelf {
    /** How long a piece stays that nobody asks for. */
    public static final Duration KEPT = Duration.ofHours(1);

    private static final String UNFINISHED = ".new";
    private static final Pattern PIECE = Pattern.compile("[0-9a-f]{" + 2 * PieceName.BYTES + "}");
    /** How often a piece was wanted that an earlier process or another host has kept: it goes when its time is over. */
    private static final int UNKNOWN = 1 << 30;

    private final Path folder;
    private final LongSupplier nanoTime;
    private final LongSupplier freeBytes;
    /** A piece's file comes, is read for the first time and goes while its name is held here, so that both always agree. */
    private final Map<PieceName, Kept> all = new ConcurrentHashMap<>();

    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong unfinished = new AtomicLong();

    /**
     * A piece that is there.
     *
     * @param wanted how often it was brought or asked for, without the times that were taken back
     * @param isProven whether this process has had its bytes in hand
     */
    private record Kept(int length, long untilNanos, int wanted, boolean isProven) {
        Kept until(long nanos) {
            return new Kept(length, nanos, wanted, isProven);
        }

        Kept wish(int more) {
            return new Kept(length, untilNanos, (int) Math.min(UNKNOWN, Math.max(0, (long) wanted + more)), isProven);
        }
    }

    /**
     * A shelf with what is in the folder.
     *
     * @param folder is there, and nobody else's
     * @param nanoTime as {@link System#nanoTime}
     * @param freeBytes how much more the disk could hold
     */
    public PieceShelf(Path folder, LongSupplier nanoTime, LongSupplier freeBytes) throws IOException {
        this.folder = folder;
        this.nanoTime = nanoTime;
        this.freeBytes = freeBytes;
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                find(file);
            }
        }
    }

    private void find(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (name.endsWith(UNFINISHED)) {
            Files.delete(file);
        } else if (PIECE.matcher(name).matches()) {
            long length = Files.size(file);
            if (length == 0 || length > WireLimits.PIECE_BYTES) {
                Files.delete(file);
                return;
            }
            all.put(PieceName.parse(name), new Kept((int) length, end(), UNKNOWN, false));
            bytes.addAndGet(length);
        }
    }

    private long end() {
        return nanoTime.getAsLong() + KEPT.toNanos();
    }

    /** How many bytes are on it. */
    public long bytes() {
        return bytes.get();
    }

    /** Those of these that aren't there; the others stay from now on. */
    public List<PieceName> missing(List<PieceName> names) {
        return names.stream().filter(name -> !want(name, 1)).toList();
    }

    private boolean want(PieceName name, int times) {
        var there = new AtomicBoolean();
        all.computeIfPresent(name, (key, kept) -> {
            Kept proven = proven(name, kept);
            if (proven == null || !proven.isProven) {
                return proven;
            }
            there.set(true);
            return proven.until(end()).wish(times);
        });
        return there.get();
    }

    /** The piece if its file is what it has to be; null if neither is there any more. What can't be read now stays unproven. */
    private @Nullable Kept proven(PieceName name, Kept kept) {
        Path file = file(name);
        try {
            if (kept.isProven
                    ? Files.exists(file)
                    : PieceName.of(Files.readAllBytes(file)).equals(name)) {
                return new Kept(kept.length, kept.untilNanos, kept.wanted, true);
            }
            Files.deleteIfExists(file);
        } catch (NoSuchFileException e) {
            // somebody has tidied up here
        } catch (IOException e) {
            return kept;
        }
        bytes.addAndGet(-kept.length);
        return null;
    }

    /** How often a piece is wanted; 0 if it isn't there. */
    int wanted(PieceName name) {
        Kept kept = all.get(name);
        return kept == null ? 0 : kept.wanted;
    }

    /**
     * Puts a piece there that somebody wants; {@code name} is that of its bytes.
     *
     * @throws NoRoom if the shelf would take more than half of what the disk has for it
     */
    public void put(PieceName name, byte[] piece) throws IOException {
        put(name, piece, 1);
    }

    /** As {@link #put}, of a piece that other hosts have: how many want it is known there only, so it stays for its time. */
    void copy(PieceName name, byte[] piece) throws IOException {
        put(name, piece, UNKNOWN);
    }

    private void put(PieceName name, byte[] piece, int times) throws IOException {
        if (want(name, times)) {
            return;
        }
        if (!hasRoom(piece.length)) {
            tidy();
            if (!hasRoom(piece.length)) {
                throw new NoRoom(bytes.get(), freeBytes.getAsLong());
            }
        }
        Path file = file(name);
        Path fresh = folder.resolve(unfinished.incrementAndGet() + UNFINISHED);
        Files.createDirectories(file.getParent());
        try {
            Files.write(fresh, piece);
            all.compute(name, (key, kept) -> {
                move(fresh, file);
                bytes.addAndGet(piece.length - (kept == null ? 0 : kept.length));
                return new Kept(piece.length, end(), kept == null ? 0 : kept.wanted, true).wish(times);
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static void move(Path fresh, Path file) {
        try {
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The rest of the disk belongs to others: a host whose disk is full ends. */
    private boolean hasRoom(int more) {
        return bytes.get() + 2L * more <= freeBytes.getAsLong();
    }

    /** A piece, which stays from now on; null if it isn't there, or isn't any more what it was, as after the end of a machine. */
    public byte @Nullable [] get(PieceName name) throws IOException {
        if (all.computeIfPresent(name, (key, kept) -> kept.until(end())) == null) {
            return null;
        }
        try {
            byte[] piece = Files.readAllBytes(file(name));
            if (PieceName.of(piece).equals(name)) {
                return piece;
            }
        } catch (NoSuchFileException e) {
            // dropped just now, or somebody has tidied up here
        }
        all.computeIfPresent(
                name, (key, kept) -> proven(name, new Kept(kept.length, kept.untilNanos, kept.wanted, false)));
        return null;
    }

    /** Takes back one wish for each: what nobody else has wished for goes. */
    public void drop(List<PieceName> names) {
        for (PieceName name : names) {
            all.computeIfPresent(name, (key, kept) -> kept.wish(-1));
            remove(name, kept -> kept.wanted == 0);
        }
    }

    /** Removes what has been there for too long. */
    public void tidy() {
        long now = nanoTime.getAsLong();
        all.keySet().forEach(name -> remove(name, kept -> kept.untilNanos - now <= 0));
    }

    private void remove(PieceName name, Predicate<Kept> condition) {
        all.computeIfPresent(name, (key, kept) -> {
            if (!condition.test(kept)) {
                return kept;
            }
            try {
                Files.deleteIfExists(file(name));
            } catch (IOException e) {
                return kept; // the next time
            }
            bytes.addAndGet(-kept.length);
            return null;
        });
    }

    private Path file(PieceName name) {
        String hex = name.toString();
        return folder.resolve(hex.substring(0, 2)).resolve(hex);
    }
}
