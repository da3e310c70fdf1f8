package org.gridspace.keys;

import java.math.BigInteger;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.Sha256;

/**
 * A token that lets one machine join a secured grid: {@code gs1.FINGERPRINT.SECRET}, with 128 bits in each part.
 * Immutable.
 *
 * @param fingerprint the fingerprint of the certificate authority's key, with which the joining machine verifies the
 *     grid before it sends the secret
 */
public record JoinToken(String fingerprint, String secret) {
    private static final Pattern TEXT = Pattern.compile("gs1\\.([0-9a-z]{25})\\.([0-9a-z]{25})");
    private static final int BYTES = 16;
    private static final int DIGITS = 25;

    /** Generates a token for the grid of the given certificate authority. */
    public static JoinToken of(PublicKey authority) {
        var secret = new byte[BYTES];
        new SecureRandom().nextBytes(secret);
        return new JoinToken(digest(authority.getEncoded()), digits(secret));
    }

    /**
     * Parses a token.
     *
     * @throws IllegalArgumentException if the text is not a token
     */
    public static JoinToken parse(String text) {
        Matcher parts = TEXT.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "not a complete token: copy all 55 characters from `gridspace keys issue`, starting with gs1.");
        }
        return new JoinToken(parts.group(1), parts.group(2));
    }

    /** Returns the first 128 bits of the SHA-256 hash of the bytes, in base 36 as in a token. */
    public static String digest(byte[] bytes) {
        return digits(Arrays.copyOf(Sha256.of(bytes), BYTES));
    }

    private static String digits(byte[] bytes) {
        String digits = new BigInteger(1, bytes).toString(Character.MAX_RADIX);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }

    /** Returns the complete token as a user enters it. */
    public String text() {
        return "gs1." + fingerprint + "." + secret;
    }

    /** Returns a description that omits the secret. */
    @Override
    public String toString() {
        return "Token[" + fingerprint + "]";
    }
}
