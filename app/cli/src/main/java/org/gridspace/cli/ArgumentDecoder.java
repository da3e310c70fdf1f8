package org.gridspace.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Recovers command-line arguments that the JVM could not decode. The JVM decodes arguments with the locale's encoding
 * and loses non-ASCII characters if that encoding cannot represent them, as in containers and under cron. An entry
 * would then be stored or looked up under the wrong name.
 */
final class ArgumentDecoder {
    /** The character that a decoder substitutes for bytes that it cannot decode. */
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    /** The file in which Linux exposes the raw arguments, each terminated by a zero byte. */
    private static final Path PROC_CMDLINE = Path.of("/proc/self/cmdline");

    /** The arguments of this command belong to the user's program, which receives them as any Java program would. */
    private static final String RUN = "run";

    private ArgumentDecoder() {}

    /**
     * Returns the arguments decoded as UTF-8 if the JVM lost characters and the raw bytes are available; otherwise
     * returns them unchanged.
     */
    static String[] restored(String... words) {
        if (Arrays.stream(words).noneMatch(ArgumentDecoder::isDamaged)) {
            return words;
        }
        try {
            return restored(Files.readAllBytes(PROC_CMDLINE), words);
        } catch (IOException | SecurityException e) {
            return words; // the caller then rejects the undecodable arguments
        }
    }

    /**
     * Returns the last arguments of a raw command line decoded as UTF-8, or {@code words} if the bytes are not valid
     * UTF-8.
     */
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

    /** Returns a one-line error message for the first argument that could not be decoded, if there is one. */
    static Optional<String> findDecodingError(String... words) {
        if (words.length > 0 && words[0].equals(RUN)) {
            return Optional.empty();
        }
        return Arrays.stream(words)
                .filter(ArgumentDecoder::isDamaged)
                .findFirst()
                .map(word -> "cannot decode the argument '" + word
                        + "': it is not valid in UTF-8 or in this locale's encoding, "
                        + System.getProperty("sun.jnu.encoding") + "; convert it to UTF-8");
    }

    private static boolean isDamaged(String word) {
        return word.indexOf(REPLACEMENT_CHARACTER) >= 0;
    }
}
