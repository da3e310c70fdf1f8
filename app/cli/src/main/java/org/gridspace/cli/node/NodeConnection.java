package org.gridspace.cli.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.Gossip;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.TrackerListing;

/**
 * The state of a node's connection to its grid. Immutable.
 *
 * @param trackers one line for each tracker
 * @param problems the reasons why the node is not fully part of the grid
 * @param isolation why the node's worker gets no tasks from the grid; empty if nothing suggests that
 * @param members the registered members of the grid; empty if they were not asked for
 */
record NodeConnection(List<String> trackers, List<String> problems, String isolation, List<MemberInfo> members) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * Asks every tracker whether it lists the node's space and worker at their current addresses.
     *
     * @param configured the trackers that the node is meant to use
     */
    static NodeConnection verified(Gossip gossip, List<TrackerAddress> configured) {
        List<TrackerListing> listings = gossip.listings(TIMEOUT);
        List<MemberInfo> own = gossip.ownMembers();
        List<String> lines = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        boolean isListed = false;
        for (TrackerListing listing : listings) {
            Optional<String> fault = fault(listing, own);
            lines.add(listing.tracker() + fault.map(what -> " " + what).orElse(""));
            fault.ifPresent(what -> problems.add("the tracker at " + listing.tracker() + " " + what));
            isListed |= own.stream()
                    .filter(member -> member.kind().equals(MemberInfo.WORKER))
                    .allMatch(listing::lists);
        }
        lines.addAll(silent(
                configured, listings.stream().map(TrackerListing::tracker).toList()));
        boolean isAlone = configured.isEmpty() && listings.isEmpty();
        Optional<String> refusal = gossip.refusal();
        refusal.ifPresent(problems::add);
        if (listings.isEmpty() && !isAlone && !own.isEmpty() && refusal.isEmpty()) {
            problems.add("no tracker responds" + withoutTracker(gossip));
        }
        String unlisted = isAlone || gossip.replacesTrackers() ? "" : "the grid does not list this worker";
        Stream<FoundMember> listed = listings.stream().flatMap(listing -> listing.members().stream());
        Stream<FoundMember> members =
                listings.stream().anyMatch(TrackerListing::answers) ? listed : gossip.members(MemberQuery.ALL).stream();
        return new NodeConnection(
                lines,
                problems,
                isListed ? "" : refusal.orElse(unlisted),
                Stream.concat(own.stream(), members.map(FoundMember::info)).toList());
    }

    private static String withoutTracker(Gossip gossip) {
        if (gossip.replacesTrackers()) {
            return "; the node finds other members by gossip";
        }
        return gossip.isPostponed() ? "; the node will turn to other members within 30 s" : ", nor any member";
    }

    /** Returns the result of the node's regular probes, without waiting for any tracker. */
    static NodeConnection lastProbed(Gossip gossip, List<TrackerAddress> configured) {
        List<TrackerAddress> answering = gossip.trackers();
        List<String> lines =
                new ArrayList<>(answering.stream().map(String::valueOf).toList());
        lines.addAll(silent(configured, answering));
        Optional<String> refusal = gossip.refusal();
        String unlisted = configured.isEmpty() || gossip.replacesTrackers() ? "" : "no tracker responds";
        return new NodeConnection(
                lines, refusal.stream().toList(), answering.isEmpty() ? refusal.orElse(unlisted) : "", List.of());
    }

    private static List<String> silent(List<TrackerAddress> configured, List<TrackerAddress> answering) {
        return configured.stream()
                .filter(at -> !answering.contains(at))
                .map(at -> at + " does not respond")
                .toList();
    }

    private static Optional<String> fault(TrackerListing listing, List<MemberInfo> own) {
        if (!listing.answers()) {
            return Optional.of(
                    "does not answer lookups on port " + listing.lookup().port());
        }
        return own.stream()
                .filter(member -> !listing.lists(member))
                .findFirst()
                .map(member -> "does not list this node's " + member.kind() + " yet");
    }
}
