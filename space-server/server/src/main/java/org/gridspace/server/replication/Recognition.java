package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gridspace.server.replication.disk.DirectoryMark;
import org.gridspace.server.replication.disk.HostDirectory;
import org.gridspace.server.replication.disk.HostTaken;
import org.gridspace.server.replication.peers.Facts;
import org.gridspace.server.replication.peers.Facts.Fact;
import org.gridspace.server.replication.peers.Greeting;
import org.gridspace.server.replication.peers.HostLine;
import org.gridspace.server.replication.peers.HostPeer;

/**
 * Whether this process is the host that its directory says: it isn't if another one is at work under that identity, and it has forgotten something if the
 * directory was put back from a backup. Other hosts know: each one counts its starts and tells the others the number. So nothing that others keep, too, is opened
 * before as many members as make a majority with this one have had their say. Thread-safe.
 */
final class Recognition {
    private static final Logger LOG = System.getLogger(Recognition.class.getName());

    private final HostDirectory directory;
    private final HostLine line;
    private final long run = UUID.randomUUID().getMostSignificantBits();
    /** Who has answered this process. */
    private final Set<String> heard = ConcurrentHashMap.newKeySet();

    Recognition(HostDirectory directory, HostLine line) {
        this.directory = directory;
        this.line = line;
    }

    /**
     * Looks where this host was last, and where others say that it is, before it takes part in anything.
     *
     * @param own where this process is going to be
     * @throws HostTaken if the host is at work there
     */
    void requireAlone(String own, Executor threads) throws IOException {
        Set<HostPeer> members = new HashSet<>();
        for (UUID space : directory.spaces()) {
            members.addAll(directory.members(space));
        }
        Set<String> places = new HashSet<>(Set.of(directory.mark().address()));
        members.stream().filter(this::isThisHost).map(HostPeer::address).forEach(places::add);
        List<String> others = members.stream()
                .filter(member -> !isThisHost(member))
                .map(HostPeer::address)
                .toList();
        ask(others, own, threads)
                .flatMap(answer -> answer.others().stream())
                .filter(this::isThisHost)
                .map(HostPeer::address)
                .forEach(places::add);
        requireNotAt(places, own, threads);
    }

    /**
     * Looks whether this host is at work at one of these addresses, and not here.
     *
     * @throws HostTaken if it is
     */
    void requireNotAt(Set<String> places, String own, Executor threads) throws HostTaken {
        List<String> elsewhere = places.stream()
                .filter(place -> !place.isEmpty() && !place.equals(own))
                .toList();
        Optional<HostPeer> twin = ask(elsewhere, own, threads)
                .map(Greeting::from)
                .filter(this::isThisHost)
                .findFirst();
        if (twin.isPresent()) {
            throw HostTaken.byProcess(directory.path(), twin.get().address());
        }
    }

    private boolean isThisHost(HostPeer host) {
        return host.id().equals(directory.id());
    }

    /** Asks under a name that nobody knows: a host that is taken for another one would be looked for here. */
    private Stream<Greeting> ask(Collection<String> places, String own, Executor threads) {
        var stranger = new HostPeer(UUID.randomUUID().toString(), own, own);
        var question = new Greeting(stranger, List.of(), Map.of(), Facts.NONE);
        Function<String, CompletableFuture<List<Greeting>>> asking = place -> CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return List.of(line.greet(place, question));
                    } catch (IOException e) {
                        return List.of();
                    }
                },
                threads);
        return places.stream().map(asking).toList().stream().flatMap(answer -> answer.join().stream());
    }

    /**
     * Whether another process is this host, too, and this one gives way to it: the one with the copy, or else the one that was started later, as each start counts.
     *
     * @param from what the other one says of itself
     */
    boolean givesWayTo(HostPeer from, Facts facts) {
        long theirs = facts.said(Fact.RUN);
        if (!isThisHost(from) || theirs == run) {
            return false;
        }
        long starts = facts.said(Fact.STARTS);
        long own = directory.mark().starts();
        long copies = directory.mark().copies() - facts.said(Fact.COPIES);
        boolean gives = copies > 0 || (copies == 0 && (starts < own || (starts == own && theirs < run)));
        if (!gives) {
            LOG.log(
                    Level.WARNING,
                    "a copy of " + directory.path() + " is at work at " + from.address() + ", and has to end");
        }
        return gives;
    }

    /** Looks whether another process is this host, too, at this address; that one hears of this one as well. */
    boolean givesWayAt(HostPeer self, String address) {
        try {
            Greeting answer = line.greet(address, new Greeting(self, List.of(), Map.of(), facts(Facts.NONE)));
            return givesWayTo(answer.from(), answer.facts());
        } catch (IOException e) {
            return false; // it was there once
        }
    }

    /** What this host says of itself. */
    Facts facts(Facts others) {
        DirectoryMark mark = directory.mark();
        return others.and(Fact.STARTS, mark.starts()).and(Fact.RUN, run).and(Fact.COPIES, mark.copies());
    }

    /** Whether the other one is a member of a space that is kept here, which may not be open yet: it takes an answer for all that this host knows. */
    boolean keepsSpacesWith(HostPeer other) throws IOException {
        for (UUID space : directory.spaces()) {
            if (directory.members(space).stream().anyMatch(member -> member.id().equals(other.id()))) {
                return true;
            }
        }
        return false;
    }

    /** What there is to say to another member about itself. */
    Facts answer(Facts own, Greeting greeting) throws IOException {
        long known = directory.memory().hear(greeting.from(), greeting.facts(), greeting.spaces());
        if (known == 0) {
            return own;
        }
        LOG.log(
                Level.WARNING,
                "the host at " + greeting.from().address()
                        + " was put back from a backup, or is a copy of another one");
        return own.and(Fact.PUT_BACK, known);
    }

    /** What to do about having been put back from a backup. */
    @FunctionalInterface
    interface PutBack {
        void note() throws IOException;
    }

    /**
     * A member has answered. It counts as heard when what it knows has been noted: several may be asked at a time.
     *
     * @param putBack done if it knows that this host was put back from a backup, and that is new
     */
    synchronized void hear(Greeting answer, PutBack putBack) throws IOException {
        directory.memory().hear(answer.from(), answer.facts(), answer.spaces());
        long known = answer.facts().said(Fact.PUT_BACK);
        if (known >= directory.mark().starts()) {
            putBack.note();
            directory.countFrom(known);
        }
        heard.add(answer.from().id());
    }

    /** Whether so many of the other members have answered that they are a majority with this one. */
    boolean isBy(Collection<HostPeer> others) {
        long answered = 1 + others.stream().filter(this::hasHeard).count();
        return answered > (others.size() + 1) / 2;
    }

    /** Whether that host has answered this process. */
    boolean hasHeard(HostPeer host) {
        return heard.contains(host.id());
    }
}
