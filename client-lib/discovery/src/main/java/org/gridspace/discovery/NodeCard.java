package org.gridspace.discovery;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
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
import org.gridspace.disk.FileClaim;
import org.gridspace.disk.OwnFile;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Keys;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * What a running node leaves for the programs of its machine. Immutable.
 *
 * @param trackers those that it was given, and those that answer it
 * @param groups its groups
 * @param peer where it answers if no tracker does
 * @param space its own; empty if it has none
 * @param keys the folder with its keys; empty if it has none
 * @param insecureNetwork as its settings say
 * @param servesOthers whether other users' tasks would be run
 */
public record NodeCard(
        List<TrackerAddress> trackers,
        List<String> groups,
        @Nullable HostPort peer,
        String space,
        String keys,
        boolean insecureNetwork,
        boolean servesOthers) {
    /** The attribute of a node's space. */
    public static final String ATTRIBUTE = "node";

    private static final String CARD = "card";
    private static final String GROUP = "group.";
    private static final long STARTING_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Copies. */
    public NodeCard {
        trackers = List.copyOf(trackers);
        groups = List.copyOf(groups);
    }

    /** The folder that a node has below that of its user. */
    public static Path folderIn(Path home) {
        return home.resolve("node");
    }

    /** The file that a node has claimed for as long as it runs. */
    public static Path claimIn(Path home) {
        return folderIn(home).resolve("lock");
    }

    /** The homes of the nodes that run: this user's, then the machine's. */
    public static List<Path> running() {
        return (UserFolder.isOwnNamed()
                        ? Stream.of(UserFolder.own())
                        : Stream.of(UserFolder.own(), UserFolder.ofMachine()))
                .filter(NodeCard::isRunning)
                .toList();
    }

    private static boolean isRunning(Path home) {
        try {
            return FileClaim.isClaimed(claimIn(home));
        } catch (IOException | SecurityException e) {
            return false;
        }
    }

    /** That of the first running node which is of use to this process: it has the same keys, or none as it. A user's own may also do without them. */
    public static Optional<NodeCard> find() {
        String own = Boolean.getBoolean("gridspace.insecure-network")
                ? ""
                : Keys.folder()
                        .filter(KeyFolder::hasKeys)
                        .map(folder -> folder.path().toString())
                        .orElse("");
        return running().stream()
                .flatMap(home -> await(home)
                        .filter(card -> home.equals(UserFolder.own())
                                ? card.keys.equals(own) || card.insecureNetwork
                                : card.keys.equals(own) && card.servesOthers)
                        .stream())
                .findFirst();
    }

    /** Why a node that runs is of no use to this process; empty if there's none, or it is. */
    public static Optional<String> whyNot() {
        return find().isPresent()
                ? Optional.empty()
                : cards().filter(card -> !card.keys.isEmpty())
                        .map(
                                card -> "this machine's node has the keys in " + card.keys
                                        + ", and this process doesn't; the users of the group gridspace do: sudo adduser USER gridspace, and log in again")
                        .findFirst();
    }

    private static Stream<NodeCard> cards() {
        return running().stream().flatMap(home -> await(home).stream());
    }

    /** A node that is starting has none yet. */
    private static Optional<NodeCard> await(Path home) {
        long start = System.nanoTime();
        while (Files.notExists(folderIn(home).resolve(CARD))
                && isRunning(home)
                && System.nanoTime() - start < STARTING_NANOS
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return read(home);
    }

    /** The card in a node's home; empty if there's none that can be read. */
    private static Optional<NodeCard> read(Path home) {
        var said = new Properties();
        try (InputStream in = Files.newInputStream(folderIn(home).resolve(CARD))) {
            said.load(in);
            String peer = said.getProperty("peer", "");
            return Optional.of(new NodeCard(
                    Arrays.stream(said.getProperty("trackers", "").split(" "))
                            .filter(word -> !word.isEmpty())
                            .map(TrackerAddress::parse)
                            .toList(),
                    said.stringPropertyNames().stream()
                            .filter(name -> name.startsWith(GROUP))
                            .sorted()
                            .map(said::getProperty)
                            .toList(),
                    peer.isEmpty() ? null : HostPort.parse(peer),
                    said.getProperty("space", ""),
                    said.getProperty("keys", ""),
                    Boolean.parseBoolean(said.getProperty("insecure-network")),
                    Boolean.parseBoolean(said.getProperty("serves-others"))));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Leaves it in a node's home, for all who may look there. */
    public void write(Path home) throws IOException {
        var said = new Properties();
        said.setProperty("trackers", trackers.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        for (int i = 0; i < groups.size(); i++) {
            said.setProperty(GROUP + i, groups.get(i));
        }
        said.setProperty("peer", peer == null ? "" : peer.toString());
        said.setProperty("space", space);
        said.setProperty("keys", keys);
        said.setProperty("insecure-network", Boolean.toString(insecureNetwork));
        said.setProperty("serves-others", Boolean.toString(servesOthers));
        var bytes = new ByteArrayOutputStream();
        said.store(bytes, null);
        OwnFile.replace(folderIn(home).resolve(CARD), bytes.toByteArray(), "rw-r--r--");
    }

    /** Takes it away. */
    public static void remove(Path home) throws IOException {
        Files.deleteIfExists(folderIn(home).resolve(CARD));
    }

    /** The node's grid, for a program that exports nothing beyond loopback. */
    public GridNetwork network() {
        return new GridNetwork(trackers, groups, GridNetwork.LOOPBACK, insecureNetwork)
                .withPeers(peer == null ? List.of() : List.of(peer));
    }
}
