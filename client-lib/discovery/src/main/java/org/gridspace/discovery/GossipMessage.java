package org.gridspace.discovery;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * The body of one half of a gossip exchange (docs/internals/discovery.md). Immutable.
 *
 * @param sender the authenticated member that sent the message; null in a grid without credentials, and in a message
 *     that this process sends
 * @param knownMembers the number of members that the sender knows; 0 if the message has no valid summary
 * @param query selects members that the reply is to include; null for none
 */
record GossipMessage(
        @Nullable Member sender,
        List<MemberSighting> sightings,
        int knownMembers,
        @Nullable MemberQuery query) {
    private static final int MAX_CHARS_PER_MEMBER = 16_384;
    private static final int MAX_TOTAL_CHARS = 4 << 20;
    private static final int MAX_PARAMETERS = 64;
    private static final List<String> FIELDS = List.of("kind", "name", "id", "address", "since", "attributes");

    /** The kind of the record that holds the size and the query. Unlike the record of a member, it has no time. */
    private static final String SUMMARY = "gossip-summary";

    private static final String HAS_QUERY = "query";

    boolean isFromLender() {
        return sender != null && sender.isLender();
    }

    /** Writes the sightings in order, omitting those that exceed the limits that {@link #read} enforces. */
    void write(DataOutput out) throws IOException {
        int left = MAX_TOTAL_CHARS - write(summary(), 0, false, MAX_TOTAL_CHARS, out);
        for (MemberSighting each : sightings.subList(0, Math.min(MemberSighting.MAX_MEMBERS - 1, sightings.size()))) {
            left -= write(each.member().peer(), each.ageMillis(), each.isOwn(), left, out);
        }
        out.writeBoolean(false);
    }

    private Peer summary() {
        var info = new MemberInfo(
                SUMMARY,
                Integer.toString(knownMembers),
                new UUID(0, 0),
                query == null ? "" : HAS_QUERY,
                query == null ? Map.of() : query.parameters());
        Peer summary = new FoundMember(info, Instant.EPOCH).peer();
        summary.since = "";
        return summary;
    }

    /** Writes a record unless it is too long, and returns the number of characters written. */
    private static int write(Peer record, int ageMillis, boolean isOwn, int charsLeft, DataOutput out)
            throws IOException {
        List<String> texts = texts(record);
        int chars = chars(texts);
        if (chars > Math.min(MAX_CHARS_PER_MEMBER, charsLeft)) {
            return 0;
        }
        out.writeBoolean(true);
        out.writeInt(ageMillis);
        out.writeBoolean(isOwn);
        for (String text : texts) {
            out.writeUTF(text);
        }
        return chars;
    }

    /** Reads a message from an untrusted peer. Skips records that do not describe a valid member. */
    static GossipMessage read(@Nullable Member sender, DataInput in) throws IOException {
        List<MemberSighting> all = new ArrayList<>();
        MemberInfo summary = null;
        int left = MAX_TOTAL_CHARS;
        for (int count = 1; in.readBoolean(); count++) {
            int age = in.readInt();
            boolean isOwn = in.readBoolean();
            Map<String, String> texts = new HashMap<>();
            for (String field : FIELDS) {
                texts.put(field, in.readUTF());
            }
            int chars = chars(texts.values());
            left -= chars;
            if (count > MemberSighting.MAX_MEMBERS || chars > MAX_CHARS_PER_MEMBER || left < 0 || age < 0) {
                throw new IOException("the gossip message exceeds a size limit or contains a negative age");
            } else if (SUMMARY.equals(texts.get("kind")) && "".equals(texts.get("since"))) {
                texts.put("since", Instant.EPOCH.toString());
                summary = FoundMember.of(texts).map(FoundMember::info).orElse(null);
            } else {
                FoundMember.of(texts).ifPresent(member -> all.add(new MemberSighting(member, age, isOwn)));
            }
        }
        return summary == null ? new GossipMessage(sender, all, 0, null) : withSummary(sender, all, summary);
    }

    /** Ignores a summary that is malformed. */
    private static GossipMessage withSummary(@Nullable Member sender, List<MemberSighting> all, MemberInfo summary) {
        try {
            boolean hasQuery =
                    summary.address().equals(HAS_QUERY) && summary.attributes().size() <= MAX_PARAMETERS;
            MemberQuery query = hasQuery ? MemberQuery.parse(summary.attributes()) : null;
            return new GossipMessage(sender, all, Integer.parseInt(summary.name()), query);
        } catch (IllegalArgumentException e) {
            return new GossipMessage(sender, all, 0, null);
        }
    }

    /** Returns whether the description of a member is small enough to be sent. */
    static boolean isWithinSizeLimit(FoundMember member) {
        return chars(texts(member.peer())) <= MAX_CHARS_PER_MEMBER;
    }

    private static List<String> texts(Peer peer) {
        return Stream.of(peer.kind, peer.name, peer.id, peer.address, peer.since, peer.attributes)
                .map(String::valueOf)
                .toList();
    }

    private static int chars(Collection<String> texts) {
        return texts.stream().mapToInt(String::length).sum();
    }
}
