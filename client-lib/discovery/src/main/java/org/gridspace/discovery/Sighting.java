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
 * That a member was there. Immutable.
 *
 * @param ageMillis how long ago, so that no two clocks have to agree
 * @param isOwn whether it's in the process that says so
 */
record Sighting(FoundMember member, int ageMillis, boolean isOwn) {
    /** Most in one message, and in what a process keeps. */
    static final int MOST = 4_096;

    private static final int MOST_CHARS = 16_384;
    private static final int MOST_CHARS_IN_ALL = 4 << 20;
    private static final List<String> FIELDS = List.of("kind", "name", "id", "address", "since", "attributes");

    /** Writes as many of the first ones as a reader takes. */
    static void write(List<Sighting> all, DataOutput out) throws IOException {
        int left = MOST_CHARS_IN_ALL;
        for (Sighting sighting : all.subList(0, Math.min(MOST, all.size()))) {
            Peer peer = sighting.member.peer();
            List<String> texts = Stream.of(peer.kind, peer.name, peer.id, peer.address, peer.since, peer.attributes)
                    .map(String::valueOf)
                    .toList();
            int chars = chars(texts);
            if (chars <= Math.min(MOST_CHARS, left)) {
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

    /** Reads what a stranger has written; leaves out what names no member. */
    static List<Sighting> read(DataInput in) throws IOException {
        List<Sighting> all = new ArrayList<>();
        int left = MOST_CHARS_IN_ALL;
        for (int count = 1; in.readBoolean(); count++) {
            int age = in.readInt();
            boolean isOwn = in.readBoolean();
            Map<String, String> texts = new HashMap<>();
            for (String field : FIELDS) {
                texts.put(field, in.readUTF());
            }
            int chars = chars(texts.values());
            left -= chars;
            if (count > MOST || chars > MOST_CHARS || left < 0 || age < 0) {
                throw new IOException("a member tells more than any would");
            }
            FoundMember.of(texts).ifPresent(member -> all.add(new Sighting(member, age, isOwn)));
        }
        return all;
    }

    private static int chars(Collection<String> texts) {
        return texts.stream().mapToInt(String::length).sum();
    }
}
