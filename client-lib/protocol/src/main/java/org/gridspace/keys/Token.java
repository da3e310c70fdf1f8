package org.gridspace.keys;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What lets one machine join: {@code gs1.FINGERPRINT.SECRET}, each of 128 bits. Immutable.
 *
 * @param fingerprint of the authority's key, by which the newcomer knows the grid before it says the secret
 */
public record Token(String fingerprint, String secret) {
    private static final Pattern TEXT = Pattern.compile("gs1\\.([0-9a-z]{25})\\.([0-9a-z]{25})");
    private static final int BYTES = 16;
    private static final int DIGITS = 25;

    /** A new one for the grid of that authority. */
    public static Token of(PublicKey authority) {
        var secret = new byte[BYTES];
        new SecureRandom().nextBytes(secret);
        return new Token(digest(authority.getEncoded()), digits(secret));
    }

    /**
     * Reads one.
     *
     * @throws IllegalArgumentException if it isn't one
     */
    public static Token parse(String text) {
        Matcher parts = TEXT.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new IllegalArgumentException("that isn't a whole token: one has 55 characters, and begins with gs1.");
        }
        return new Token(parts.group(1), parts.group(2));
    }

    /** Half of the SHA-256 of some bytes, in the digits of a token. */
    public static String digest(byte[] bytes) {
        try {
            return digits(Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(bytes), BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    private static String digits(byte[] bytes) {
        String digits = new BigInteger(1, bytes).toString(Character.MAX_RADIX);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }

    /** As it is typed. */
    public String text() {
        return "gs1." + fingerprint + "." + secret;
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "Token[" + fingerprint + "]";
    }
}
