package org.gridspace.testkit;

import java.io.File;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Keeps a test's jobs from sending the large libraries that only servers and test tools use. A master sends what {@code java.class.path} names, and
 * every new space and worker hashes all of it. This JVM still loads those libraries; a JVM that is started with the property does not.
 */
public final class SmallClassPath implements BeforeAllCallback, AfterAllCallback {
    private static final String PROPERTY = "java.class.path";
    private static final String WHOLE = System.getProperty(PROPERTY);
    private static final Pattern LARGE =
            Pattern.compile("\\b(archunit|byte-buddy|ecj|fastutil|guava|jcodec|lucene|netty|ratis)-.*\\.jar");

    /** Takes the libraries out of the property. For a program that is no test class. */
    public static void apply() {
        String small = Stream.of(WHOLE.split(File.pathSeparator))
                .filter(place -> !LARGE.matcher(new File(place).getName()).find())
                .collect(Collectors.joining(File.pathSeparator));
        System.setProperty(PROPERTY, small);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        apply();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        System.setProperty(PROPERTY, WHOLE);
    }
}
