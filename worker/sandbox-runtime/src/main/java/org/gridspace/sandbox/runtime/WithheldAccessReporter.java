package org.gridspace.sandbox.runtime;

import java.net.URL;
import java.nio.charset.StandardCharsets;
import org.gridspace.travel.ClassPathEntry;
import org.gridspace.travel.WarningReceiver;
import org.gridspace.travel.WithheldNames;

/**
 * Tells the program, through the task's output, that a task has asked for a resource, system property or variable that the master
 * withheld from this worker. Thread-safe.
 */
final class WithheldAccessReporter {
    private static final String TRUST_OR =
            " Use the job option trustedWorkersOnly(), or trust(\"OWNER\") with the name of this worker's owner."
                    + " If it is not confidential, send it to every worker with ";

    private final WarningReceiver warnings;
    private final boolean isTrusted;
    private final WithheldNames trustedOnly;
    private final WithheldNames unsent;

    /** @param program the class path, which has decrypted entries only if the job trusts this worker */
    WithheldAccessReporter(JobJar code, URL[] program, WarningReceiver warnings) {
        this.warnings = warnings;
        boolean hasSealedEntry = false;
        for (URL entry : program) {
            hasSealedEntry |= entry.getPath().endsWith("/" + ClassPathEntry.SEALED);
        }
        isTrusted = hasSealedEntry;
        trustedOnly = isTrusted ? WithheldNames.NONE : names(code, WithheldNames.TRUSTED_RESOURCES);
        unsent = names(code, WithheldNames.UNSENT_RESOURCES);
    }

    private static WithheldNames names(JobJar code, String file) {
        byte[] text = code.entry(file);
        try {
            return text == null ? WithheldNames.NONE : WithheldNames.parse(new String(text, StandardCharsets.US_ASCII));
        } catch (IllegalArgumentException malformed) {
            return WithheldNames.NONE;
        }
    }

    /** Returns whether this process has the parts of the class path that only trusted workers receive. */
    boolean isTrusted() {
        return isTrusted;
    }

    /**
     * Reports a lookup on the class path if the resource was withheld.
     *
     * @param isFound whether the lookup found something, which may be a library's file of the same name
     */
    void resourceRequested(String name, boolean isFound) {
        if (name.endsWith(".class")) {
            return;
        }
        if (trustedOnly.contains(name)) {
            report(
                    "the resource \"",
                    name,
                    "\" from this untrusted worker, because it is not known to be free of settings and credentials."
                            + TRUST_OR + resourceOption(name));
        } else if (!isFound && unsent.containsPath(name)) {
            report(
                    "the resource \"",
                    name,
                    "\" from all workers, because it is hidden or not part of the program. To send it to every worker, use the job option "
                            + resourceOption(name));
        }
    }

    private static String resourceOption(String resource) {
        return "resource(\"" + resource + "\", bytes)";
    }

    /** Reports that a task has read a withheld system property. */
    void propertyRequested(String name) {
        report(
                "the system property \"",
                name,
                "\" from this untrusted worker, because the property looks like a credential or its name does not appear in the task's own code."
                        + TRUST_OR + "property(\"" + name + "\")");
    }

    /** Reports that a task has read an environment variable that only its program has. */
    void variableRequested(String name) {
        report(
                "the environment variable \"",
                name,
                "\" from the sandbox. To send it to every worker, use the job option env(\"" + name + "\")");
    }

    private void report(String kind, String name, String rest) {
        warnings.accept(WithheldNames.NOTICE + kind + name + rest);
    }
}
