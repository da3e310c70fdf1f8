package org.gridspace.sandbox.runtime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.security.CodeSource;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/** A job's jar, verified against its hash and unpacked in memory. Immutable. */
final class JobJar {
    static final int MAX_ENTRIES = 20_000;
    static final int MAX_UNPACKED = 128 << 20;

    private final String sha256;
    private final Map<String, byte[]> entries;

    private JobJar(String sha256, Map<String, byte[]> entries) {
        this.sha256 = sha256;
        this.entries = entries;
    }

    /**
     * Verifies and unpacks a jar.
     *
     * @throws IOException if the hash does not match, or if the jar is malformed or too large
     */
    static JobJar unpack(String sha256, byte[] jar) throws IOException {
        String actual = hexOfSha256(jar);
        if (!actual.equals(sha256)) {
            throw new IOException("the jar's SHA-256 is " + actual + ", but expected " + sha256);
        }
        Map<String, byte[]> entries = new HashMap<>();
        int remainingBytes = MAX_UNPACKED;
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                byte[] bytes = zip.readNBytes(remainingBytes + 1);
                remainingBytes -= bytes.length;
                if (remainingBytes < 0 || entries.size() == MAX_ENTRIES) {
                    throw new IOException("the jar is too large: the limits are " + MAX_UNPACKED
                            + " unpacked bytes and " + MAX_ENTRIES + " entries");
                }
                if (!entry.isDirectory()) { // Directory entries can have content too, which is counted above.
                    entries.putIfAbsent(entry.getName(), bytes);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("the jar has a malformed entry", e);
        }
        return new JobJar(sha256, entries);
    }

    /** Does not use {@code Sha256}, because that class is in the codec jar, which most jobs never load. */
    static String hexOfSha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available, although every JDK must provide it", e);
        }
    }

    /** Returns the code source of the job's classes. Its URL contains the jar's hash and cannot be opened. */
    CodeSource source() throws MalformedURLException {
        return new CodeSource(url(""), (Certificate[]) null);
    }

    /** Returns a URL that reads an entry from memory. */
    URL url(String entry) throws MalformedURLException {
        return new URL("gridspace", null, -1, "/" + sha256 + "/" + entry, new JobJarUrlHandler(this));
    }

    /** Returns the content of an entry, or null if there is no such entry. */
    byte @Nullable [] entry(String name) {
        return entries.get(name);
    }

    /** Returns the names of all entries. */
    Set<String> names() {
        return Collections.unmodifiableSet(entries.keySet());
    }
}
