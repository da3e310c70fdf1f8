package org.gridspace.discovery;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A gossip record which states that a member was recently seen alive. Immutable.
 *
 * @param ageMillis how long ago the member was seen; an age is used so that clocks need not be synchronized
 * @param isOwn whether the member runs in the process that sends the record
 */
record MemberSighting(FoundMember member, int ageMillis, boolean isOwn) {
    /** Maximum number of members in one message and in the membership table of a process. */
    static final int MAX_MEMBERS = 4_096;

    private static final int MAX_CHARS_PER_MEMBER = 16_384;
    private static final int MAX_TOTAL_CHARS = 4 << 20;
    private static final List<String> FIELDS = List.of("kind", "name", "id", "address", "since", "attributes");

    /** Writes the sightings in order, omitting those that exceed the limits that {@link #read} enforces. */
    static void write(List<MemberSighting> all, DataOutput out) throws IOException {
        int left = MAX_TOTAL_CHARS;
        for (MemberSighting sighting : all.subList(0, Math.min(MAX_MEMBERS, all.size()))) {
            List<String> texts = texts(sighting.member);
            int chars = chars(texts);
            if (chars <= Math.min(MAX_CHARS_PER_MEMBER, left)) {
                left -= chars;
                out.writeBoolean(true);
                out.writeInt(sighting.ageMillis);
                out.writeBoolean(sighting.isOwn);
                for (String text : texts) {
                    out.writeUTF(text);
                }
            }
        }
        out.writeBoolean(false);
    }

    /** Reads sightings from an untrusted peer. Skips records that do not describe a valid member. */
    static List<MemberSighting> read(DataInput in) throws IOException {
        List<MemberSighting> all = new ArrayList<>();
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
            if (count > MAX_MEMBERS || chars > MAX_CHARS_PER_MEMBER || left < 0 || age < 0) {
                throw new IOException("the gossip message exceeds a size limit or contains a negative age");
            }
            FoundMember.of(texts).ifPresent(member -> all.add(new MemberSighting(member, age, isOwn)));
        }
        return all;
    }

    /** Returns whether the description of a member is small enough to be sent. */
    static boolean isWithinSizeLimit(FoundMember member) {
        return chars(texts(member)) <= MAX_CHARS_PER_MEMBER;
    }

    private static List<String> texts(FoundMember member) {
        Peer peer = member.peer();
        return Stream.of(peer.kind, peer.name, peer.id, peer.address, peer.since, peer.attributes)
                .map(String::valueOf)
                .toList();
    }

    private static int chars(Collection<String> texts) {
        return texts.stream().mapToInt(String::length).sum();
    }
}
