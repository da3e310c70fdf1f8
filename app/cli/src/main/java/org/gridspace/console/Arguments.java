package org.gridspace.console;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * The words of the command line. Java decodes them by the locale, and where that has no encoding, as in containers and under cron, loses
 * what isn't ASCII: an entry would be stored, or looked for, under another name. Static functions.
 */
final class Arguments {
    /** What a decoder puts in the place of bytes that are no character to it. */
    private static final char UNDECODED = '\uFFFD';

    /** Where Linux keeps the bytes, each word ended by a zero. */
    private static final Path WRITTEN = Path.of("/proc/self/cmdline");

    /** What follows it belongs to somebody's own program, which gets what Java gives any program. */
    private static final String RUN = "run";

    private Arguments() {}

    /** The words as they were typed, in UTF-8, if Java has lost something of them and that can be found out. */
    static String[] restored(String... words) {
        if (Arrays.stream(words).noneMatch(Arguments::isDamaged)) {
            return words;
        }
        try {
            return restored(Files.readAllBytes(WRITTEN), words);
        } catch (IOException | SecurityException e) {
            return words; // then they are refused
        }
    }

    /** The words at the end of a process's command line, decoded as UTF-8; those given if they aren't that. */
    static String[] restored(byte[] commandLine, String... words) {
        try {
            String all = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(commandLine))
                    .toString();
            String[] parts = all.split("\0", -1);
            int end = parts.length - 1;
            return end < words.length ? words : Arrays.copyOfRange(parts, end - words.length, end);
        } catch (CharacterCodingException e) {
            return words;
        }
    }

    /** One line about a word that isn't what was typed. */
    static Optional<String> damaged(String... words) {
        if (words.length > 0 && words[0].equals(RUN)) {
            return Optional.empty();
        }
        return Arrays.stream(words)
                .filter(Arguments::isDamaged)
                .findFirst()
                .map(word -> "'" + word + "' isn't what was typed: that is no text in UTF-8, nor in this locale's "
                        + System.getProperty("sun.jnu.encoding"));
    }

    private static boolean isDamaged(String word) {
        return word.indexOf(UNDECODED) >= 0;
    }
}
