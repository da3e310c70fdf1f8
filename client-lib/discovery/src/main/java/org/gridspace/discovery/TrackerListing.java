package org.gridspace.discovery;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.jeri.BasicObjectEndpoint;
import net.jini.jeri.tcp.TcpEndpoint;

/**
 * The result of asking one discovered tracker for its members just now. Without a session, lookups use another port,
 * so a tracker can be discovered and still not answer. Immutable.
 *
 * @param tracker the address at which the tracker answers discovery
 * @param lookup the address to which lookups are sent
 * @param answers whether the tracker has answered the lookup
 * @param members the listed members; empty if the tracker has not answered
 */
public record TrackerListing(
        TrackerAddress tracker, TrackerAddress lookup, boolean answers, List<FoundMember> members) {
    /** Asks the given trackers one after the other, and waits at most {@code timeout} for each. */
    static List<TrackerListing> of(Map<TrackerAddress, ServiceRegistrar> trackers, Duration timeout) {
        try (var calls = new TrackerClient()) {
            return trackers.entrySet().stream()
                    .map(each -> {
                        var reply = calls.queryMembers(
                                new ServiceRegistrar[] {each.getValue()},
                                registrar -> Optional.empty(),
                                MemberQuery.ALL,
                                timeout.toNanos());
                        return new TrackerListing(
                                each.getKey(),
                                lookupAddress(each.getKey(), each.getValue()),
                                reply.answers() > 0,
                                reply.members());
                    })
                    .toList();
        }
    }

    /**
     * Returns the address to which a proxy sends lookups, or the tracker's own for a session or a proxy of an unknown
     * kind. The proxy reveals its endpoint only when it is serialized.
     */
    static TrackerAddress lookupAddress(TrackerAddress tracker, ServiceRegistrar registrar) {
        try (var finder = new EndpointFinder(tracker)) {
            finder.writeObject(registrar);
            return finder.found;
        } catch (IOException | IllegalArgumentException e) {
            return tracker;
        }
    }

    private static final class EndpointFinder extends ObjectOutputStream {
        TrackerAddress found;
        private boolean usesSession;

        EndpointFinder(TrackerAddress fallback) throws IOException {
            super(OutputStream.nullOutputStream());
            found = fallback;
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object part) {
            if (part instanceof BasicObjectEndpoint object) {
                usesSession = object.getEndpoint() instanceof SessionEndpoint;
            } else if (part instanceof TcpEndpoint endpoint && !usesSession) {
                found = new TrackerAddress(endpoint.getHost(), endpoint.getPort());
            }
            return part;
        }
    }

    /** Returns whether the tracker lists the member at its current address. */
    public boolean lists(MemberInfo member) {
        return members.stream()
                .map(FoundMember::info)
                .anyMatch(listed ->
                        listed.id().equals(member.id()) && listed.address().equals(member.address()));
    }
}
