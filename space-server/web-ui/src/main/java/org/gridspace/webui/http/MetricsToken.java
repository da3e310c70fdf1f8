package org.gridspace.webui.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.regex.Pattern;
import org.gridspace.disk.TextFileDecoder;

/**
 * A secret with which a scraper may read {@code /metrics}, and nothing else. The file is read for each request, so
 * replacing it takes effect immediately. Immutable.
 *
 * @param file the file that contains the token
 */
public record MetricsToken(Path file) {
    private static final int MAX_FILE_BYTES = 4096;
    private static final Pattern TOKEN = Pattern.compile("\\p{Graph}{16,1024}");

    /**
     * Returns the token in a file.
     *
     * @throws IllegalArgumentException if the file cannot be read or contains no valid token
     */
    public static MetricsToken in(Path file) {
        var token = new MetricsToken(file);
        token.read();
        return token;
    }

    /**
     * Returns whether a text is this token.
     *
     * @throws IllegalArgumentException if the file is no longer valid
     */
    boolean matches(String presented) {
        return MessageDigest.isEqual(presented.getBytes(UTF_8), read().getBytes(UTF_8));
    }

    private String read() {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(
                    "file not found: " + file + "; create it with the output of `openssl rand -hex 16`");
        }
        try (InputStream in = Files.newInputStream(file)) {
            String text =
                    TextFileDecoder.toText(file, in.readNBytes(MAX_FILE_BYTES)).strip();
            if (!TOKEN.matcher(text).matches()) {
                throw new IllegalArgumentException(file + " must contain one word of 16 to 1024 ASCII characters, such"
                        + " as the output of `openssl rand -hex 16`");
            }
            return text;
        } catch (CharConversionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + "; check its permissions", e);
        }
    }
}
