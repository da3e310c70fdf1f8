package org.gridspace.testkit;

import java.io.File;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Prevents the jobs of a test from shipping large libraries that only servers and test tools use. A program that
 * submits a job ships every entry of {@code java.class.path}, and each new space and worker hashes all of them. This
 * JVM can still load the removed libraries, but a JVM that is started with the reduced class path cannot.
 */
public final class SmallClassPath implements BeforeAllCallback, AfterAllCallback {
    private static final String PROPERTY = "java.class.path";
    private static final String ORIGINAL = System.getProperty(PROPERTY);
    private static final Pattern LARGE = Pattern.compile(
            "\\b(archunit|byte-buddy|ecj|fastutil|guava|jcodec|lucene|netty|opentelemetry|ratis|selenium)-.*\\.jar");

    /** Removes the large libraries from the system property. Call this from programs that are not test classes. */
    public static void apply() {
        keep(entry -> !LARGE.matcher(new File(entry).getName()).find());
    }

    /** Leaves only the client library and the module's tests, until the end of a class that has this extension. */
    public static void keepOnlyTheClient() {
        keep(entry -> new File(entry).getName().matches("gridspace-(client|river)-.*|test-classes"));
    }

    private static void keep(Predicate<String> isKept) {
        System.setProperty(
                PROPERTY,
                Stream.of(ORIGINAL.split(File.pathSeparator))
                        .filter(isKept)
                        .collect(Collectors.joining(File.pathSeparator)));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        apply();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        System.setProperty(PROPERTY, ORIGINAL);
    }
}
