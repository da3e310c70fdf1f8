package org.gridspace.code;

import org.gridspace.common.Sha256;

/**
 * A jar of classes and resources, identified by the hash of its content. Treated as immutable: callers must not modify
 * {@code bytes}. Two jars are equal if their hashes are equal.
 *
 * @param sha256 the SHA-256 of {@code bytes}, as 64 lower-case hexadecimal digits
 * @param bytes the content of the jar
 */
public record CodeJar(String sha256, byte[] bytes) {

    /**
     * Verifies the bytes against the hash, so that a jar from any source can be trusted to be the one that was
     * requested.
     *
     * @throws IllegalArgumentException if the hash does not match
     */
    public CodeJar {
        String actual = Sha256.hexOf(bytes);
        if (!actual.equals(sha256)) {
            throw new IllegalArgumentException(
                    "expected a jar with SHA-256 " + sha256 + ", but its content has SHA-256 " + actual);
        }
    }

    /** Creates a jar from the given bytes and computes its hash. */
    public static CodeJar of(byte[] bytes) {
        return new CodeJar(Sha256.hexOf(bytes), bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CodeJar that && sha256.equals(that.sha256);
    }

    @Override
    public int hashCode() {
        return sha256.hashCode();
    }

    @Override
    public String toString() {
        return "CodeJar[" + sha256 + ", " + bytes.length + " bytes]";
    }
}
