package org.gridspace.code;

import java.security.MessageDigest;
import java.security.Signature;
import java.util.Calendar;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Checksum;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import org.gridspace.code.VariableUsage.Effect;

/**
 * Knows the JDK's classes that carry their state from one call to the next. Code that uses one as scratch space discards
 * that state at some point. Code that does not would continue where the previous task has stopped. Stateless.
 */
final class StatefulTools {
    private static final Pattern TOOLS = Pattern.compile(
            "java/util/(\\w*Calendar|regex/Matcher)"
                    + "|java/util/zip/(Checksum|CRC32C?|Adler32)|java/security/(MessageDigest|Signature)|javax/crypto/(Mac|Cipher)");
    private static final Pattern ADVANCING = Pattern.compile("add|roll|update|find");
    private static final Pattern RESTARTING =
            Pattern.compile("reset|clear|set(Time|TimeInMillis)?|region|init\\w*|digest|doFinal|sign|verify");
    private static final Pattern STREAMS =
            Pattern.compile("(java/util/zip/Checked|java/security/Digest)(Input|Output)Stream");

    private StatefulTools() {}

    static boolean includes(Object object) {
        return object instanceof Calendar
                || object instanceof Matcher
                || object instanceof Checksum
                || object instanceof MessageDigest
                || object instanceof Signature
                || object instanceof Mac
                || object instanceof Cipher;
    }

    /** Returns what a method does with the state of its object, or empty if it does neither or belongs to no tool. */
    static Optional<Effect> effectOf(String owner, String method) {
        if (!TOOLS.matcher(owner).matches()) {
            return Optional.empty();
        } else if (RESTARTING.matcher(method).matches()) {
            return Optional.of(Effect.RESTARTS);
        }
        return ADVANCING.matcher(method).matches() ? Optional.of(Effect.ADVANCES) : Optional.empty();
    }

    /** Returns whether a class is a stream that passes its bytes to a checksum or digest, its second argument. */
    static boolean isFeedingStream(String owner) {
        return STREAMS.matcher(owner).matches();
    }
}
