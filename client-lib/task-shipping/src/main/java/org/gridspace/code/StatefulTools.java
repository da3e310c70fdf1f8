package org.gridspace.code;

import java.security.MessageDigest;
import java.security.Signature;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import org.gridspace.code.VariableUsage.Effect;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Knows the JDK's classes that carry their state from one call to the next. Code that uses one as scratch space discards
 * that state at some point. Code that does not would continue where the previous task has stopped. Stateless.
 */
final class StatefulTools {
    private static final List<Class<?>> TOOLS = List.of(
            Calendar.class,
            GregorianCalendar.class,
            Matcher.class,
            Checksum.class,
            CRC32.class,
            CRC32C.class,
            Adler32.class,
            MessageDigest.class,
            Signature.class,
            Mac.class,
            Cipher.class);

    /** Matches the start of a method's name and descriptor. Setting or clearing one field of a calendar keeps the others. */
    private static final Pattern ADVANCING =
            Pattern.compile("(add|roll|update)\\(|find\\(\\)|set\\(II\\)|clear\\(I\\)");

    private static final Pattern RESTARTING =
            Pattern.compile("(reset|clear|find|set|setTime\\w*|region|init\\w*|digest|doFinal|sign|verify)\\(");
    private static final Pattern FEEDING_STREAMS =
            Pattern.compile("(java/util/zip/Checked|java/security/Digest)(Input|Output)Stream");

    private StatefulTools() {}

    /** Returns the tool with the given internal name, or null if that class is none. */
    static @Nullable Class<?> named(String owner) {
        return TOOLS.stream()
                .filter(tool -> Type.getInternalName(tool).equals(owner))
                .findFirst()
                .orElse(null);
    }

    /** Returns what a method of a tool does with its state, or empty if it does neither. */
    static Optional<Effect> effectOf(String method, String descriptor) {
        if (ADVANCING.matcher(method + descriptor).lookingAt()) {
            return Optional.of(Effect.ADVANCES);
        }
        return RESTARTING.matcher(method + descriptor).lookingAt() ? Optional.of(Effect.RESTARTS) : Optional.empty();
    }

    /** Returns the tool to which a stream class passes its bytes, as the second argument of its constructor, or else null. */
    static @Nullable Class<?> fedBy(String owner) {
        if (!FEEDING_STREAMS.matcher(owner).matches()) {
            return null;
        }
        return owner.startsWith("java/util/") ? Checksum.class : MessageDigest.class;
    }
}
