package org.gridspace.discovery;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A grid member as listed by a tracker. The member may have died since it was listed. Immutable.
 *
 * @param info the description that the member has registered
 * @param since the time at which the member joined
 */
public record FoundMember(MemberInfo info, Instant since) {
    /** Returns the Jini attribute under which this member is registered. */
    public Peer peer() {
        Peer peer = new Peer();
        peer.kind = info.kind();
        peer.name = info.name();
        peer.id = info.id().toString();
        peer.address = info.address();
        peer.since = since.toString();
        StringBuilder text = new StringBuilder();
        new TreeMap<>(info.attributes())
                .forEach((key, value) -> text.append(text.isEmpty() ? "" : "&")
                        .append(URLEncoder.encode(key, StandardCharsets.UTF_8))
                        .append('=')
                        .append(URLEncoder.encode(value, StandardCharsets.UTF_8)));
        peer.attributes = text.toString();
        return peer;
    }

    /**
     * Creates a member from the text fields of a {@link Peer} attribute. Returns an empty optional if a required field
     * is missing or malformed. Malformed additional attributes are skipped.
     */
    public static Optional<FoundMember> of(Map<String, String> texts) {
        String kind = texts.get("kind");
        String name = texts.get("name");
        String id = texts.get("id");
        String address = texts.get("address");
        if (kind == null || name == null || id == null || address == null) {
            return Optional.empty();
        }
        try {
            Map<String, String> attributes = attributes(texts.getOrDefault("attributes", ""));
            MemberInfo info = new MemberInfo(kind, name, UUID.fromString(id), address, attributes);
            return Optional.of(new FoundMember(info, Instant.parse(texts.getOrDefault("since", ""))));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Map<String, String> attributes(String text) {
        Map<String, String> attributes = new TreeMap<>();
        for (String pair : text.split("&")) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                try {
                    attributes.put(
                            URLDecoder.decode(pair.substring(0, equals), StandardCharsets.UTF_8),
                            URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8));
                } catch (IllegalArgumentException e) {
                    // Skip a malformed escape from an untrusted peer; the other attributes are still useful.
                    continue;
                }
            }
        }
        return attributes;
    }
}
