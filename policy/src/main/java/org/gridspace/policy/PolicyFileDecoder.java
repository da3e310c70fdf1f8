package org.gridspace.policy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads the text of a policy file in UTF-8, or in UTF-16 with the byte order mark that Windows writes. Stateless. */
final class PolicyFileDecoder {
    private PolicyFileDecoder() {}

    /** Reads a file. Invalid encoding is recorded as a problem, and the rest of the file is still read. */
    static String read(Path file, ProblemCollector problems) throws PolicyProblem {
        String name = problems.file();
        try {
            return decode(bytes(file, name), problems);
        } catch (NoSuchFileException e) {
            throw new PolicyProblem(name, "there is no such policy file; check the path");
        } catch (AccessDeniedException e) {
            throw new PolicyProblem(name, "cannot be read: permission denied; make it readable for this user");
        } catch (IOException e) {
            throw new PolicyProblem(
                    name,
                    Files.isDirectory(file)
                            ? "is a directory, not a policy file; add the file's name"
                            : "cannot be read: " + e.getMessage());
        }
    }

    /** Reads the file up to the size limit, even if it is a pipe or device without a known size. */
    private static byte[] bytes(Path file, String name) throws PolicyProblem, IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(PolicyFile.MAX_BYTES + 1);
            if (bytes.length > PolicyFile.MAX_BYTES) {
                throw new PolicyProblem(
                        name, "is larger than " + PolicyFile.MAX_BYTES + " bytes, the maximum for a policy file");
            }
            return bytes;
        }
    }

    private static String decode(byte[] bytes, ProblemCollector problems) throws PolicyProblem {
        String wide = utf16(bytes);
        if (wide != null) {
            return wide;
        }
        CharBuffer text = CharBuffer.allocate(bytes.length);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        boolean broken =
                StandardCharsets.UTF_8.newDecoder().decode(in, text, true).isError();
        String decoded = text.flip().toString();
        if (!broken) {
            return decoded;
        }
        problems.note(PolicyTokenizer.end(decoded), "invalid UTF-8 at this position; save the file as UTF-8");
        String rest = StandardCharsets.ISO_8859_1.decode(in).toString();
        if (rest.chars().anyMatch(c -> c < ' ' && !Character.isWhitespace(c))) {
            problems.throwIfAny(); // a binary file, so further messages would be useless
        }
        return decoded + rest;
    }

    private static @Nullable String utf16(byte[] bytes) {
        Charset charset = null;
        if (bytes.length > 1 && bytes[0] == (byte) 0xff && bytes[1] == (byte) 0xfe) {
            charset = StandardCharsets.UTF_16LE;
        } else if (bytes.length > 1 && bytes[0] == (byte) 0xfe && bytes[1] == (byte) 0xff) {
            charset = StandardCharsets.UTF_16BE;
        }
        try {
            return charset == null
                    ? null
                    : charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
