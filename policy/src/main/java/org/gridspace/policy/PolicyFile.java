package org.gridspace.policy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * A parsed Java policy file. Any file that is accepted here has the same meaning to the JDK. Immutable.
 *
 * <p>The grammar differs from that of the JDK as follows:
 *
 * <ul>
 *   <li>{@code keystore} and {@code signedBy} are rejected, because no code is signed. So is every principal but the
 *       {@link OwnerPrincipal}.
 *   <li>An undefined property, or one without its closing brace, is an error instead of silently dropping the
 *       permission.
 *   <li>The only escapes are {@code \n \t \\ \"}.
 *   <li>A string must end with a quote, not at the end of the line.
 * </ul>
 *
 * @param name the file name, for messages
 * @param grants the grants, in order
 */
public record PolicyFile(String name, List<Grant> grants) {
    /** Maximum size of a policy file in bytes. */
    public static final int MAX_BYTES = 1 << 20;

    /** The value of {@code ${gridspace.scratch}} in a policy file: the path of a task's private scratch space. */
    public static final String SCRATCH = "/scratch";

    private static final String STANDARD = "worker.policy";

    /** Copies the list. */
    public PolicyFile {
        grants = List.copyOf(grants);
    }

    /**
     * Reads a file in UTF-8, or in UTF-16 with a byte order mark.
     *
     * @throws PolicyProblem listing all problems in the file
     */
    public static PolicyFile read(Path file) throws PolicyProblem {
        return draft(file).file();
    }

    /** Parses a file without throwing for syntax errors, so that the caller can add further problems. */
    static PolicyParseResult draft(Path file) throws PolicyProblem {
        return new PolicyParser(new ProblemCollector(file.toString()), PolicyFileReader.read(file)).draft();
    }

    /** Returns the default policy, which ships with Gridspace as {@code policy/worker.policy}. */
    public static PolicyFile standard() {
        try (InputStream in = PolicyFile.class.getResourceAsStream(STANDARD)) {
            if (in == null) {
                throw new IllegalStateException(STANDARD + " is missing from the class path");
            }
            return parse(STANDARD, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException | PolicyProblem e) {
            throw new IllegalStateException("cannot read the default policy", e);
        }
    }

    /** Parses the text of a policy file. {@code name} identifies the file in messages. */
    public static PolicyFile parse(String name, String text) throws PolicyProblem {
        return new PolicyParser(new ProblemCollector(name), text).draft().file();
    }
}
