package org.gridspace.discovery;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.common.MachineName;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.LocalUsers;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * The descriptor that a running node writes to a file, so that programs on the same machine can join its grid.
 * Immutable.
 *
 * @param trackers the trackers that the node was configured with and any others that respond to the node
 * @param groups the node's Jini groups
 * @param peer the node's gossip address, which is used if no tracker answers; null if it has none
 * @param space the name of the node's own space; empty if it has none
 * @param keys the directory with the node's credentials; empty if it has none
 * @param insecureNetwork whether the node's network is declared insecure
 * @param servesOthers whether the node runs the tasks of other users
 */
public record NodeCard(
        List<TrackerAddress> trackers,
        List<String> groups,
        @Nullable HostPort peer,
        String space,
        String keys,
        boolean insecureNetwork,
        boolean servesOthers) {
    /** The name of the attribute that marks a space as belonging to a node. */
    public static final String ATTRIBUTE = "node";

    private static final String CARD = "card";
    private static final String MACHINE = "machine";
    private static final String GROUP = "group.";
    private static final long STARTING_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Copies the lists. */
    public NodeCard {
        trackers = List.copyOf(trackers);
        groups = List.copyOf(groups);
    }

    /** Returns the node's directory within the given Gridspace home directory. */
    public static Path folderIn(Path home) {
        return home.resolve("node");
    }

    /** Returns the file that a node keeps locked while it runs. */
    public static Path claimIn(Path home) {
        return folderIn(home).resolve("lock");
    }

    /** Returns the home directories of the running nodes: first that of the current user, then the machine-wide one. */
    public static List<Path> running() {
        return homes().stream().filter(NodeCard::isRunning).toList();
    }

    /** Returns the home directories in which a node of this machine may run, in the order of {@link #running}. */
    public static List<Path> homes() {
        return UserFolder.isExplicitlyConfigured()
                ? List.of(UserFolder.gridspaceDirectory())
                : List.of(UserFolder.gridspaceDirectory(), UserFolder.systemDirectory());
    }

    private static boolean isRunning(Path home) {
        try {
            return ExclusiveFileLock.isLocked(claimIn(home)) && !belongsToAnotherMachine(home);
        } catch (IOException | SecurityException e) {
            return false;
        }
    }

    /** Records that the node in a directory runs on this machine. */
    public static void recordMachine(Path home) throws IOException {
        PrivateFiles.replace(
                folderIn(home).resolve(MACHINE),
                (MachineName.read() + "\n" + MachineName.instanceId() + "\n").getBytes(StandardCharsets.UTF_8),
                "rw-r--r--");
    }

    /**
     * Returns whether a directory in a shared home folder is that of another machine's node. A machine can be renamed, so another name alone
     * counts only if the folder is known to be shared.
     */
    public static boolean belongsToAnotherMachine(Path home) throws IOException {
        Path file = folderIn(home).resolve(MACHINE);
        List<String> recorded = Files.isReadable(file) ? Files.readAllLines(file) : List.of();
        if (recorded.size() != 2
                || recorded.get(0).equals(MachineName.read())
                || !recorded.get(1).isEmpty() && recorded.get(1).equals(MachineName.instanceId())) {
            return false;
        }
        return ExclusiveFileLock.isLocked(claimIn(home))
                || Files.isDirectory(UserFolder.machineDirectory().resolveSibling(""));
    }

    /**
     * Returns the descriptor of the first running node that this process can use. The node must have the same
     * credentials as this process, or both must have none. The user's own node also qualifies if its network is
     * declared insecure. The machine-wide node must serve other users, and admit this one.
     */
    public static Optional<NodeCard> find() {
        String own = Boolean.getBoolean("gridspace.insecure-network")
                ? ""
                : ProcessCredentials.folder()
                        .filter(CredentialsDirectory::hasCredentials)
                        .map(folder -> folder.path().toString())
                        .orElse("");
        return running().stream()
                .flatMap(home -> await(home)
                        .filter(card -> home.equals(UserFolder.gridspaceDirectory())
                                ? card.keys.equals(own) || card.insecureNetwork
                                : card.keys.equals(own)
                                        && card.servesOthers
                                        && (!own.isEmpty() || card.insecureNetwork || LocalUsers.mayUseSystemNode()))
                        .stream())
                .findFirst();
    }

    /**
     * Returns an explanation if a node with credentials is running but this process cannot use it. Otherwise returns an
     * empty optional.
     */
    public static Optional<String> whyNot() {
        return find().isPresent()
                ? Optional.empty()
                : cards().filter(card -> !card.keys.isEmpty())
                        .map(card -> "the node on this machine uses the credentials in " + card.keys
                                + ", but this process does not. To get access, join the group gridspace"
                                + " (sudo adduser USER gridspace) and log in again")
                        .findFirst();
    }

    private static Stream<NodeCard> cards() {
        return running().stream().flatMap(home -> await(home).stream());
    }

    /** Reads the descriptor, waiting for it if the node is still starting. */
    private static Optional<NodeCard> await(Path home) {
        long start = System.nanoTime();
        while (Files.notExists(folderIn(home).resolve(CARD))
                && isRunning(home)
                && System.nanoTime() - start < STARTING_NANOS
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        return read(home);
    }

    /** Reads the descriptor in a node's home directory. Returns an empty optional if it is missing or unreadable. */
    private static Optional<NodeCard> read(Path home) {
        var properties = new Properties();
        try (InputStream in = Files.newInputStream(folderIn(home).resolve(CARD))) {
            properties.load(in);
            String peer = properties.getProperty("peer", "");
            return Optional.of(new NodeCard(
                    Arrays.stream(properties.getProperty("trackers", "").split(" "))
                            .filter(word -> !word.isEmpty())
                            .map(TrackerAddress::parse)
                            .toList(),
                    properties.stringPropertyNames().stream()
                            .filter(name -> name.startsWith(GROUP))
                            .sorted()
                            .map(properties::getProperty)
                            .toList(),
                    peer.isEmpty() ? null : HostPort.parse(peer),
                    properties.getProperty("space", ""),
                    properties.getProperty("keys", ""),
                    Boolean.parseBoolean(properties.getProperty("insecure-network")),
                    Boolean.parseBoolean(properties.getProperty("serves-others"))));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Writes this descriptor to a node's home directory, readable by all users who can access that directory. */
    public void write(Path home) throws IOException {
        var properties = new Properties();
        properties.setProperty(
                "trackers", trackers.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        for (int i = 0; i < groups.size(); i++) {
            properties.setProperty(GROUP + i, groups.get(i));
        }
        properties.setProperty("peer", peer == null ? "" : peer.toString());
        properties.setProperty("space", space);
        properties.setProperty("keys", keys);
        properties.setProperty("insecure-network", Boolean.toString(insecureNetwork));
        properties.setProperty("serves-others", Boolean.toString(servesOthers));
        var bytes = new ByteArrayOutputStream();
        properties.store(bytes, null);
        PrivateFiles.replace(folderIn(home).resolve(CARD), bytes.toByteArray(), "rw-r--r--");
    }

    /** Deletes the descriptor from a node's home directory, if it exists. */
    public static void remove(Path home) throws IOException {
        Files.deleteIfExists(folderIn(home).resolve(CARD));
    }

    /** Returns the network of the node's grid, for a program that exports objects only on the loopback interface. */
    public GridNetwork network() {
        return new GridNetwork(trackers, groups, GridNetwork.LOOPBACK, insecureNetwork)
                .withPeers(peer == null ? List.of() : List.of(peer));
    }
}
