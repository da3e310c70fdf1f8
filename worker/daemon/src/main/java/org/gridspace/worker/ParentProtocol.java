package org.gridspace.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.OwnerSecret;

/**
 * Encodes the text lines that a program exchanges with a worker process that it has started, so that they need no
 * tracker. The program writes its owner secret and then the address of its space to the worker's standard input, and the
 * worker prints its description whenever that changes. A line consists of a keyword and form-encoded words. Stateless.
 */
public final class ParentProtocol {
    /** Starts a line with a warning for the user. */
    public static final String NOTICE = "NOTICE ";

    /** The last line of a worker that has stopped its tasks and closed its connections. */
    public static final String STOPPED = "STOPPED";

    private static final String SECRET = "SECRET ";
    private static final String SPACE = "SPACE ";
    private static final String MEMBER = "MEMBER ";

    /** The number of words that precede the names and values of a worker's attributes. */
    private static final int MEMBER_WORDS = 3;

    private ParentProtocol() {}

    /** Returns the line that gives the program's secret to the worker. It must be the first line. */
    public static String secretLine(OwnerSecret secret) {
        return SECRET + secret.encode();
    }

    /** Returns the secret in a line, or empty if the line is of another kind. */
    static Optional<OwnerSecret> secret(String line) {
        return line.startsWith(SECRET)
                ? Optional.of(OwnerSecret.decode(line.substring(SECRET.length())))
                : Optional.empty();
    }

    /** Returns the line that names the space from which the worker takes tasks. */
    public static String spaceLine(SpaceAddress space) {
        return line(
                SPACE,
                List.of(
                        space.host(),
                        Integer.toString(space.port()),
                        space.spaceId().toString(),
                        space.name()));
    }

    /** Returns the space that a line names, or empty if the line is of another kind. */
    static Optional<SpaceAddress> space(String line) {
        if (!line.startsWith(SPACE)) {
            return Optional.empty();
        }
        List<String> words = words(SPACE, line);
        return Optional.of(new SpaceAddress(
                words.get(0), Integer.parseInt(words.get(1)), UUID.fromString(words.get(2)), words.get(3)));
    }

    /** Returns the line that describes a worker. */
    static String memberLine(MemberInfo worker) {
        List<String> words = new ArrayList<>(List.of(worker.name(), worker.id().toString(), worker.address()));
        for (Map.Entry<String, String> attribute : worker.attributes().entrySet()) {
            words.add(attribute.getKey());
            words.add(attribute.getValue());
        }
        return line(MEMBER, words);
    }

    /** Returns the worker that a line describes, or empty if the line is of another kind or is incomplete. */
    public static Optional<MemberInfo> member(String line) {
        if (!line.startsWith(MEMBER)) {
            return Optional.empty();
        }
        try {
            List<String> words = words(MEMBER, line);
            Map<String, String> attributes = new HashMap<>();
            for (int i = MEMBER_WORDS; i < words.size(); i += 2) {
                attributes.put(words.get(i), words.get(i + 1));
            }
            return Optional.of(new MemberInfo(
                    MemberInfo.WORKER, words.get(0), UUID.fromString(words.get(1)), words.get(2), attributes));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) { // the worker died while it printed
            return Optional.empty();
        }
    }

    private static String line(String keyword, List<String> words) {
        var line = new StringJoiner(" ", keyword, "");
        for (String word : words) {
            line.add(URLEncoder.encode(word, UTF_8));
        }
        return line.toString();
    }

    private static List<String> words(String keyword, String line) {
        List<String> words = new ArrayList<>();
        for (String word : line.substring(keyword.length()).split(" ", -1)) {
            words.add(URLDecoder.decode(word, UTF_8));
        }
        return words;
    }
}
