package org.gridspace.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.vocabulary.Refusal;
import org.junit.jupiter.api.Test;

class RefusalMessagesTest {
    private static final String TABLE = "client-lib/protocol/src/main/java/org/gridspace/wire/RefusalMessages.java";
    private static final Pattern CASE_LABEL = Pattern.compile("case\\s+\"([^\"]+)\"");
    private static final Pattern CONSTANT = Pattern.compile("static final String \\w+ =\\s+\"([^\"]+)\"");

    @Test
    void message_ofARefusal_isTranslatedWhileTheDetailIsUnchanged() {
        var refused = new Reply.Refused(1, Refusal.BAD_REQUEST, "a lease is longer than nothing");

        assertThat(refused.message()).isEqualTo("the lease duration must be positive");
        assertThat(refused.detail()).isEqualTo("a lease is longer than nothing");
    }

    @Test
    void of_clearOrUnknownText_returnsItUnchanged() {
        for (String text : List.of(
                "the session ended", "a text of a later release", "", "the lock is busy", "request was acknowledged")) {
            assertThat(RefusalMessages.of(text)).isEqualTo(text);
        }
    }

    @Test
    void of_textWithVariableParts_keepsThem() {
        assertThat(RefusalMessages.of("it would wait for itself, by the monitors of these: a.B, c.D"))
                .contains("deadlock")
                .endsWith("the monitors of: a.B, c.D; lock shared objects in the same order everywhere");
        assertThat(RefusalMessages.of("no monitor is held under the token 7"))
                .isEqualTo("the monitor of a shared object is no longer held with fencing token 7");
        assertThat(RefusalMessages.of("not done for a scoped session: Register"))
                .isEqualTo("tasks are not allowed to send this kind of request: Register");
        assertThat(RefusalMessages.of("the lock my printer isn't held under the token 7"))
                .isEqualTo("the lock my printer was released or lost: it is not held with fencing token 7");
        assertThat(RefusalMessages.of("no transaction 7 of this session"))
                .isEqualTo("transaction 7 does not exist, has ended or belongs to another session; begin a new one");
        assertThat(RefusalMessages.of("request 7 was acknowledged")).startsWith("request 7 cannot be repeated");
    }

    @Test
    void of_heapLimitWithAHintAboutGarbage_translatesBothParts() {
        String limit = "one job, or one name, has at most 1,000,000 shared objects";

        assertThat(RefusalMessages.of(limit + "; those that nothing reaches count, too, as a program, worker or host"
                        + " of an earlier release has had to do with them"))
                .startsWith(RefusalMessages.of(limit) + "; unreachable objects count too");
        assertThat(RefusalMessages.of(limit + "; those count, too, that a program may have which doesn't answer,"
                        + " until it has been silent for ten minutes"))
                .startsWith(RefusalMessages.of(limit) + "; objects that an unresponsive program");
    }

    @Test
    void table_everyTranslatedText_occursInTheEngine() throws IOException {
        String engine = engineSources();

        assertThat(storedTexts(CASE_LABEL))
                .hasSizeGreaterThan(50)
                .allSatisfy(text -> assertThat(RefusalMessages.of(text)).isNotEqualTo(text))
                .filteredOn(text -> !engine.contains('"' + text + '"'))
                .isEmpty();
        assertThat(storedTexts(CONSTANT))
                .isNotEmpty()
                .filteredOn(text -> !engine.contains('"' + text + '"'))
                .isEmpty();
    }

    private static List<String> storedTexts(Pattern pattern) throws IOException {
        return pattern.matcher(Files.readString(SourceCheckout.file(TABLE)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String engineSources() throws IOException {
        var sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(SourceCheckout.file("space-server/engine/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file));
            }
        }
        return sources.toString();
    }
}
