package org.gridspace.policy;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.gridspace.disk.TextFileDecoder;

/** Reads the text of a policy file. Stateless. */
final class PolicyFileReader {
    private PolicyFileReader() {}

    static String read(Path file) throws PolicyProblem {
        String name = file.toString();
        try {
            return TextFileDecoder.toText("the policy", bytes(file, name));
        } catch (CharConversionException e) {
            throw new PolicyProblem(name, String.valueOf(e.getMessage()));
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
}
