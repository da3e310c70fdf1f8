package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.vocabulary.HostPort;

/**
 * Manages a host's data directory, which only one process may use at a time. The directory records the host's ID and
 * port, the spaces that have been destroyed, and the replicas that are doubtful. A doubtful replica may be missing its
 * most recent log entries.
 *
 * <pre>
 * lock                      locked by the process that uses the directory; see {@link ExclusiveFileLock}
 * host                      ID, port, and for the last run: durability, boot ID, change time of the file mark,
 *                           and whether the shutdown was clean
 * mark                      distinguishes the directory from its copies, see {@link DirectoryFingerprint}
 * ballast                   holds disk space while the host runs, see {@link HostDisk}
 * met/UUID                  what another host has reported about itself, see {@link PeerHistoryStore}
 * groups/UUID               the files of one space, written by Ratis and by this package
 * groups/UUID/acknowledged  see {@link AcknowledgedIndexFile}
 * groups/UUID/lost          log files that could not be used
 * groups/UUID/doubtful      marks a replica that may be missing entries and has not been rebuilt yet: the machine
 *                           crashed with async durability, or the directory was copied or restored from a backup
 * members/UUID              the last known members of the space, so that a deleted replica is not mistaken for
 *                           one that never existed
 * destroyed/UUID            marks a destroyed space; a host that returns with a replica of it is notified
 * </pre>
 *
 * <p>Every properties file has a backup copy, see {@link AtomicPropertiesFile}. Confined to one thread at a time.
 */
public final class HostDirectory implements AutoCloseable {
    private static final Logger LOG = System.getLogger(HostDirectory.class.getName());
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    private static final String DESTROYED = "destroyed";
    private static final String GROUPS = "groups";
    private static final String MEMBERS = "members";
    private static final String DOUBTFUL = "doubtful";
    private static final int MAX_DELETE_ATTEMPTS = 100;
    private static final Pattern SPACE = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final Path directory;
    private final ExclusiveFileLock claim;
    private final HostDisk disk;
    private final String id;
    private final PeerHistoryStore peerHistory;
    private DirectoryFingerprint mark;
    private int port;
    private boolean syncsLazily;

    private HostDirectory(Path directory, ExclusiveFileLock claim) throws IOException {
        this.directory = directory;
        this.claim = claim;
        this.disk = new HostDisk(directory);
        disk.deleteBallast(); // the last process was killed, and the disk may be full by now
        Properties known = read();
        this.id = known.getProperty("id", UUID.randomUUID().toString());
        this.port = port(known);
        this.mark = DirectoryFingerprint.of(directory, known.getProperty("marked", ""));
        requireNoOriginal();
        this.peerHistory = new PeerHistoryStore(Files.createDirectories(directory.resolve("met")));
        Files.createDirectories(groups());
        Files.createDirectories(directory.resolve(DESTROYED));
        Files.createDirectories(directory.resolve(MEMBERS));
        for (UUID space : spaces()) {
            if (isDestroyed(space)) {
                discard(space); // the process exited while the space was being destroyed
            } else if (machineCrashed(known) || (mark.isCopy() && members(space).size() > 1)) {
                Files.write(group(space).resolve(DOUBTFUL), new byte[0]);
            }
        }
    }

    /** Returns the ID of the host that owns a directory, or an empty string if none is recorded. */
    static String idIn(Path directory) throws IOException {
        return AtomicPropertiesFile.read(directory.resolve("host")).getProperty("id", "");
    }

    /**
     * Refuses a copy whose original still exists, because starting the original would give two hosts the same identity.
     */
    private void requireNoOriginal() throws IOException {
        Path original = Path.of(mark.place());
        if (mark.isCopy() && isReadable(original.resolve("host")) && !Files.isSameFile(original, directory)) {
            if (id.equals(idIn(original))) {
                throw DuplicateHostException.byOriginal(directory, original);
            }
        }
    }

    private static boolean isReadable(Path file) {
        return Files.isReadable(file);
    }

    /** Returns whether the machine crashed while the directory was in use and could contain unsynced writes. */
    private static boolean machineCrashed(Properties known) throws IOException {
        return "open".equals(known.getProperty("state"))
                && !boot().equals(known.getProperty("boot", ""))
                && !"FSYNC".equals(known.getProperty("durability"));
    }

    /**
     * Locks and opens a data directory.
     *
     * @throws IOException if another process uses it; the message names that process
     */
    public static HostDirectory lockAndOpen(Path directory) throws IOException {
        PrivateFiles.createDirectory(directory, "lock");
        Path lock = directory.resolve("lock");
        ExclusiveFileLock claim = ExclusiveFileLock.tryAcquireRenewed(lock).orElse(null);
        if (claim == null) {
            throw new DirectoryInUseException(
                    directory,
                    "the directory is used by another process" + ExclusiveFileLock.describeOwner(lock)
                            + "; each host needs its own data directory");
        }
        try {
            return new HostDirectory(directory, claim);
        } catch (IOException | RuntimeException e) {
            claim.close();
            throw e;
        }
    }

    private static String boot() throws IOException {
        return Files.isReadable(BOOT) ? Files.readString(BOOT).strip() : "unknown";
    }

    private Properties read() throws IOException {
        Path file = directory.resolve("host");
        Properties known;
        try {
            known = AtomicPropertiesFile.read(file);
        } catch (IllegalArgumentException e) {
            throw new StorageDamagedException(file, "its contents are corrupt");
        }
        if (known.getProperty("id") == null && Files.exists(file)) {
            throw new StorageDamagedException(file, "it does not contain the host ID");
        } else if (known.getProperty("id") == null && !isEmpty(groups())) {
            throw new StorageDamagedException(file, "it is missing, but the directory contains space data");
        }
        return known;
    }

    private int port(Properties known) throws StorageDamagedException {
        try {
            return Integer.parseInt(known.getProperty("port", "0"));
        } catch (NumberFormatException e) {
            throw new StorageDamagedException(directory.resolve("host"), "it does not contain a valid port");
        }
    }

    private static boolean isEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return true;
        }
        try (var files = Files.newDirectoryStream(folder)) {
            return !files.iterator().hasNext();
        }
    }

    private void write(String state) throws IOException {
        var known = new Properties();
        known.setProperty("durability", syncsLazily ? "ASYNC" : "FSYNC");
        known.setProperty("id", id);
        known.setProperty("port", Integer.toString(port));
        known.setProperty("boot", boot());
        known.setProperty("marked", mark.changed());
        known.setProperty("state", state);
        AtomicPropertiesFile.write(directory, "host", known);
    }

    /** Records that the directory is now in use at the given address and port. */
    public void open(String address, int newPort, boolean later) throws IOException {
        if (mark.isCopy()) {
            LOG.log(
                    Level.WARNING,
                    directory + " was moved, copied, or fully or partly restored from a backup. Replicated"
                            + " spaces will fetch newer data from their other hosts; spaces without"
                            + " other replicas continue from the state in this directory");
        }
        long copies = mark.copies() + (mark.isCopy() ? 1 : 0);
        mark = DirectoryFingerprint.write(directory, mark.starts() + 1, copies, HostPort.text(address, newPort));
        port = newPort;
        syncsLazily = later;
        write("open");
    }

    /** Returns the path of the directory. */
    public Path path() {
        return directory;
    }

    /** Returns the disk of the directory. */
    public HostDisk disk() {
        return disk;
    }

    /** Deletes the ballast file for the rest of this run, unless another process has taken over the directory. */
    public void releaseBallast() {
        disk.close(!claim.isLost());
    }

    /** Returns the fingerprint of the last run, or of the current run once the directory is open. */
    public DirectoryFingerprint mark() {
        return mark;
    }

    /** Returns the stored information about other hosts. */
    public PeerHistoryStore peerHistory() {
        return peerHistory;
    }

    /** Raises the start count above the given count, which other hosts have already seen from this host. */
    public void advanceStartCount(long starts) throws IOException {
        mark = DirectoryFingerprint.write(
                directory, Math.max(starts, mark.starts()) + 1, mark.copies() + 1, mark.address());
        write("open");
    }

    /** Returns the host's permanent ID. */
    public String id() {
        return id;
    }

    /** Returns the port used in the last run, or 0 if there was none. */
    public int port() {
        return port;
    }

    /** Returns the directory that contains the Raft groups. */
    public Path groups() {
        return directory.resolve(GROUPS);
    }

    /** Returns the directory of a space's Raft group. */
    public Path group(UUID space) {
        return groups().resolve(space.toString());
    }

    /**
     * Returns the spaces that have data here. Other files, such as an operator's copies or those of the file system,
     * are ignored.
     */
    public List<UUID> spaces() throws IOException {
        List<UUID> found = new ArrayList<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(
                groups(),
                folder -> SPACE.matcher(folder.getFileName().toString()).matches())) {
            for (Path folder : folders) {
                found.add(UUID.fromString(folder.getFileName().toString()));
            }
        }
        return found;
    }

    /** Records the members of a space, including this host. */
    public void members(UUID space, List<HostPeer> members) throws IOException {
        var known = new Properties();
        members.forEach(member -> known.setProperty(member.id(), member.address() + " " + member.clients()));
        AtomicPropertiesFile.write(directory.resolve(MEMBERS), space.toString(), known);
    }

    /** Returns the last recorded members of a space, or an empty list if it has never been stored here. */
    public List<HostPeer> members(UUID space) throws IOException {
        return membersIn(directory, space);
    }

    /** Returns whether a space in a directory has replicas on other hosts. The directory need not be open. */
    public static boolean isReplicated(Path directory, UUID space) throws IOException {
        Path group = directory.resolve(GROUPS).resolve(space.toString());
        return StorageCheck.voters(group).size() > 1
                || membersIn(directory, space).size() > 1;
    }

    private static List<HostPeer> membersIn(Path directory, UUID space) throws IOException {
        Path file = directory.resolve(MEMBERS).resolve(space.toString());
        Properties known;
        try {
            known = AtomicPropertiesFile.read(file);
        } catch (IllegalArgumentException e) {
            throw new StorageDamagedException(file, "the list of the space's replica hosts cannot be read");
        }
        List<HostPeer> members = new ArrayList<>();
        for (String member : known.stringPropertyNames()) {
            String[] places = known.getProperty(member).split(" ", 2);
            if (places.length != 2) {
                throw new StorageDamagedException(file, "the addresses of the space's replica hosts cannot be read");
            }
            members.add(new HostPeer(member, places[0], places[1]));
        }
        return members;
    }

    /** Returns whether the replica may be missing its most recent entries. */
    public boolean isDoubtful(UUID space) {
        return Files.exists(group(space).resolve(DOUBTFUL));
    }

    /** Marks a replica as possibly missing its most recent entries, and records the space's members. */
    public void markDoubtful(UUID space, List<HostPeer> members) throws IOException {
        Path mark = Files.createDirectories(group(space)).resolve(DOUBTFUL);
        Files.write(
                mark,
                members.stream()
                        .map(member -> member.id() + " " + member.address() + " " + member.clients())
                        .toList());
        SnapshotFile.force(mark);
        DirectorySync.force(group(space));
    }

    /** Returns the members that were recorded when the replica was marked as doubtful. */
    List<HostPeer> doubtful(UUID space) throws IOException {
        return Files.readAllLines(group(space).resolve(DOUBTFUL)).stream()
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3)
                .map(words -> new HostPeer(words[0], words[1], words[2]))
                .toList();
    }

    /** Deletes the data of a doubtful replica but keeps the marker, which shows that a replica belongs here. */
    public void discardDoubtful(UUID space) throws IOException {
        Path mark = group(space).resolve(DOUBTFUL);
        delete(group(space), file -> !file.equals(mark) && !mark.startsWith(file));
    }

    /** Removes the {@code doubtful} marker, because the replica is as complete as it can be. */
    public void clearDoubtful(UUID space) throws IOException {
        Files.deleteIfExists(group(space).resolve(DOUBTFUL));
    }

    /** Deletes all data of a space. */
    public void discard(UUID space) throws IOException {
        AtomicPropertiesFile.delete(directory.resolve(MEMBERS).resolve(space.toString()));
        for (int tries = 1; Files.exists(group(space)); tries++) {
            try {
                delete(group(space), file -> true);
            } catch (DirectoryNotEmptyException | NoSuchFileException e) {
                if (tries == MAX_DELETE_ATTEMPTS) {
                    throw e;
                }
                LOG.log(
                        Level.DEBUG,
                        "the files of space " + space + " changed while they were being deleted; retrying",
                        e);
            }
        }
    }

    private void delete(Path folder, Predicate<Path> which) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path file :
                        all.filter(which).sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            DirectorySync.force(groups());
        }
    }

    /** Returns whether this host knows that the space has been destroyed. */
    public boolean isDestroyed(UUID space) {
        return Files.exists(directory.resolve(DESTROYED).resolve(space.toString()));
    }

    /** Records permanently that a space has been destroyed. */
    public void destroyed(UUID space) throws IOException {
        Files.write(directory.resolve(DESTROYED).resolve(space.toString()), new byte[0]);
        DirectorySync.force(directory.resolve(DESTROYED));
    }

    /** Calls the listener, which must not block, if another process takes over the directory. */
    public void onLoss(Consumer<IOException> listener) {
        claim.onLoss(() -> listener.accept(
                new FileSystemException(directory.toString(), null, "another process has taken over the directory")));
    }

    /** Unlocks the directory. {@code clean} must be true only if all data has been synced to disk. */
    public void close(boolean clean) {
        try {
            if (clean && !claim.isLost()) {
                write("closed");
            }
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot record the clean shutdown in " + directory
                            + "; no data is lost, but the next start may treat it as a crash",
                    e);
        }
        close();
    }

    @Override
    public void close() {
        try {
            claim.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot unlock " + directory + "; the lock is released when this process exits", e);
        }
    }
}
