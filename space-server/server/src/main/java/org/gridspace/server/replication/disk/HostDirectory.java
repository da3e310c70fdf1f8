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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.disk.FileClaim;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.vocabulary.HostPort;

/**
 * A host's directory: one process at a time may use it, and it knows who the host is, at which port it was found, which spaces were
 * destroyed, and of which the last entries may be missing.
 *
 * <pre>
 * lock                   locked by the process that uses the directory; holds its number
 * host                   id, port, and of the last use: its durability, the machine's boot, when the mark was made, and whether it was ended in order
 * mark                   tells the directory from its copies, see {@link DirectoryMark}
 * met/UUID               what other hosts have said of themselves, see {@link HostMemory}
 * groups/UUID            what Ratis and this package keep of one space
 * groups/UUID/acknowledged   see {@link AcknowledgedMark}
 * groups/UUID/lost       what couldn't be used of its log
 * groups/UUID/doubtful   something of the space may be missing, and nobody has made up for it yet: the machine went down while it was kept with async, or the
 *                        directory is a copy or was put back from a backup
 * members/UUID           who kept the space with this host when that last changed: so that a replica that is gone isn't taken for one that never was
 * destroyed/UUID         this space was destroyed; who comes back with a replica of it is told so
 * </pre>
 *
 * Files of properties have a copy beside them, see {@link WholeFile}. Confined to one thread at a time.
 */
public final class HostDirectory implements AutoCloseable {
    private static final Logger LOG = System.getLogger(HostDirectory.class.getName());
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    private static final String GONE = "destroyed";
    private static final String MEMBERS = "members";
    private static final String DOUBTFUL = "doubtful";
    private static final int MOST_TRIES = 100;
    private static final Pattern SPACE = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final Path directory;
    private final FileClaim claim;
    private final String id;
    private final HostMemory memory;
    private DirectoryMark mark;
    private int port;
    private boolean forcesLater;

    private HostDirectory(Path directory, FileClaim claim) throws IOException {
        this.directory = directory;
        this.claim = claim;
        Properties known = read();
        this.id = known.getProperty("id", UUID.randomUUID().toString());
        this.port = port(known);
        this.mark = DirectoryMark.of(directory, known.getProperty("marked", ""));
        requireNoOriginal();
        this.memory = new HostMemory(Files.createDirectories(directory.resolve("met")));
        Files.createDirectories(groups());
        Files.createDirectories(directory.resolve(GONE));
        Files.createDirectories(directory.resolve(MEMBERS));
        for (UUID space : spaces()) {
            if (isDestroyed(space)) {
                discard(space); // it was being destroyed when the process ended
            } else if (machineCrashed(known) || (mark.isCopy() && members(space).size() > 1)) {
                Files.write(group(space).resolve(DOUBTFUL), new byte[0]);
            }
        }
    }

    /** Whose directory that is; empty if it doesn't say so. */
    static String idIn(Path directory) throws IOException {
        return WholeFile.read(directory.resolve("host")).getProperty("id", "");
    }

    /** A copy beside its original would be a second host of the same identity, as soon as the original is started. */
    private void requireNoOriginal() throws IOException {
        Path original = Path.of(mark.place());
        if (mark.isCopy() && isReadable(original.resolve("host")) && !Files.isSameFile(original, directory)) {
            if (id.equals(idIn(original))) {
                throw HostTaken.byOriginal(directory, original);
            }
        }
    }

    private static boolean isReadable(Path file) {
        try {
            return Files.isReadable(file);
        } catch (SecurityException e) {
            return false; // under a security manager only this directory is seen
        }
    }

    /** Whether the machine went down while the directory was in use, and not everything in it had been forced to the disk. */
    private static boolean machineCrashed(Properties known) throws IOException {
        return "open".equals(known.getProperty("state"))
                && !boot().equals(known.getProperty("boot", ""))
                && !"FSYNC".equals(known.getProperty("durability"));
    }

    /**
     * Takes a directory.
     *
     * @throws IOException if another process uses it, which the message says
     */
    public static HostDirectory take(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path lock = directory.resolve("lock");
        FileClaim claim = FileClaim.of(lock).orElse(null);
        if (claim == null) {
            throw new FileSystemException(
                    directory.toString(),
                    null,
                    "it is used by another process" + FileClaim.owner(lock)
                            + ": each host needs a directory of its own");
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
            known = WholeFile.read(file);
        } catch (IllegalArgumentException e) {
            throw new StorageDamaged(file, "it isn't what was written");
        }
        if (known.getProperty("id") == null && Files.exists(file)) {
            throw new StorageDamaged(file, "it doesn't say who this host is");
        } else if (known.getProperty("id") == null && !isEmpty(groups())) {
            throw new StorageDamaged(file, "it is missing beside spaces");
        }
        return known;
    }

    private int port(Properties known) throws StorageDamaged {
        try {
            return Integer.parseInt(known.getProperty("port", "0"));
        } catch (NumberFormatException e) {
            throw new StorageDamaged(directory.resolve("host"), "it doesn't hold a port");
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
        known.setProperty("durability", forcesLater ? "ASYNC" : "FSYNC");
        known.setProperty("id", id);
        known.setProperty("port", Integer.toString(port));
        known.setProperty("boot", boot());
        known.setProperty("marked", mark.changed());
        known.setProperty("state", state);
        WholeFile.write(directory, "host", known);
    }

    /** From here on the directory is in use, at this address and port. */
    public void open(String address, int newPort, boolean later) throws IOException {
        if (mark.isCopy()) {
            LOG.log(
                    Level.WARNING,
                    directory
                            + " was moved, or put back from a backup in whole or in part: what its host did after that was made comes from the hosts that keep the same spaces; what nobody else keeps is as it was then");
        }
        long copies = mark.copies() + (mark.isCopy() ? 1 : 0);
        mark = DirectoryMark.write(directory, mark.starts() + 1, copies, HostPort.text(address, newPort));
        port = newPort;
        forcesLater = later;
        write("open");
    }

    /** Where it is. */
    public Path path() {
        return directory;
    }

    /** What it says about its last use, or the present one. */
    public DirectoryMark mark() {
        return mark;
    }

    /** What is known of other hosts. */
    public HostMemory memory() {
        return memory;
    }

    /** Counts on after this number of starts: others have heard so many of this host. */
    public void countFrom(long starts) throws IOException {
        mark = DirectoryMark.write(directory, Math.max(starts, mark.starts()) + 1, mark.copies() + 1, mark.address());
        write("open");
    }

    /** Who the host is, for good. */
    public String id() {
        return id;
    }

    /** The port of the last use, 0 if there was none. */
    public int port() {
        return port;
    }

    /** Where the groups are. */
    public Path groups() {
        return directory.resolve("groups");
    }

    /** Where one group is. */
    public Path group(UUID space) {
        return groups().resolve(space.toString());
    }

    /** The spaces of which something is kept. What else is beside them is nobody's business: a copy put aside, or the file system's own. */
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

    /** These hosts keep the space, this one among them. */
    public void members(UUID space, List<HostPeer> members) throws IOException {
        var known = new Properties();
        members.forEach(member -> known.setProperty(member.id(), member.address() + " " + member.clients()));
        WholeFile.write(directory.resolve(MEMBERS), space.toString(), known);
    }

    /** Who kept the space with this host when that last changed; nobody if it has never been kept here. */
    public List<HostPeer> members(UUID space) throws IOException {
        Path file = directory.resolve(MEMBERS).resolve(space.toString());
        Properties known;
        try {
            known = WholeFile.read(file);
        } catch (IllegalArgumentException e) {
            throw new StorageDamaged(file, "it doesn't name the members");
        }
        List<HostPeer> members = new ArrayList<>();
        for (String member : known.stringPropertyNames()) {
            String[] places = known.getProperty(member).split(" ", 2);
            if (places.length != 2) {
                throw new StorageDamaged(file, "it doesn't say where the members are");
            }
            members.add(new HostPeer(member, places[0], places[1]));
        }
        return members;
    }

    /** Whether the last entries of a space may be missing. */
    public boolean isDoubtful(UUID space) {
        return Files.exists(group(space).resolve(DOUBTFUL));
    }

    /** From here on the replica counts as one whose last entries may be missing; these are the space's members. */
    public void doubt(UUID space, List<HostPeer> members) throws IOException {
        Path mark = Files.createDirectories(group(space)).resolve(DOUBTFUL);
        Files.write(
                mark,
                members.stream()
                        .map(member -> member.id() + " " + member.address() + " " + member.clients())
                        .toList());
        SnapshotFile.force(mark);
        FolderForce.force(group(space));
    }

    /** The members that were noted when the replica became doubtful. */
    List<HostPeer> doubtful(UUID space) throws IOException {
        return Files.readAllLines(group(space).resolve(DOUBTFUL)).stream()
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3)
                .map(words -> new HostPeer(words[0], words[1], words[2]))
                .toList();
    }

    /** Removes what is kept of a space whose last entries may be missing, and remembers that a replica belongs here. */
    public void discardDoubtful(UUID space) throws IOException {
        Path mark = group(space).resolve(DOUBTFUL);
        delete(group(space), file -> !file.equals(mark) && !mark.startsWith(file));
    }

    /** What is kept of a space is as good as it gets. */
    public void trust(UUID space) throws IOException {
        Files.deleteIfExists(group(space).resolve(DOUBTFUL));
    }

    /** Removes what is kept of a space. */
    public void discard(UUID space) throws IOException {
        WholeFile.delete(directory.resolve(MEMBERS).resolve(space.toString()));
        for (int tries = 1; Files.exists(group(space)); tries++) {
            try {
                delete(group(space), file -> true);
            } catch (DirectoryNotEmptyException | NoSuchFileException e) {
                if (tries == MOST_TRIES) {
                    throw e;
                }
                LOG.log(Level.DEBUG, "space " + space + " was still written to", e);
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
            FolderForce.force(groups());
        }
    }

    /** Whether a space was destroyed, as far as it is known here. */
    public boolean isDestroyed(UUID space) {
        return Files.exists(directory.resolve(GONE).resolve(space.toString()));
    }

    /** Notes for good that a space was destroyed. */
    public void destroyed(UUID space) throws IOException {
        Files.write(directory.resolve(GONE).resolve(space.toString()), new byte[0]);
        FolderForce.force(directory.resolve(GONE));
    }

    /** Gives the directory up; {@code inOrder} if everything in it has been forced to the disk. */
    public void close(boolean inOrder) {
        try {
            if (inOrder) {
                write("closed");
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, directory + " couldn't be marked as closed in order", e);
        }
        close();
    }

    @Override
    public void close() {
        try {
            claim.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, directory + " couldn't be unlocked", e);
        }
    }
}
