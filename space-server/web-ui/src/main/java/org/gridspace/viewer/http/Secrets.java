package org.gridspace.viewer.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.gridspace.keys.Token;
import org.jspecify.annotations.Nullable;

/** Words that nobody can guess, each of which stands for a member for some time. Of one member's, the oldest go beyond {@value #MOST}. Thread-safe. */
final class Secrets {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int BYTES = 16;
    private static final int MOST = 64;

    private final Membership keys;
    private final Clock clock;
    private final Duration life;

    /** By their hashes, so that the time of a search tells nothing; the oldest first. */
    private final Map<String, Login> given = new LinkedHashMap<>();

    Secrets(Membership keys, Clock clock, Duration life) {
        this.keys = keys;
        this.clock = clock;
        this.life = life;
    }

    static String newWord() {
        var bytes = new byte[BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    synchronized String give(Member member) {
        given.values().removeIf(Login::isOver);
        List<Login> its = given.values().stream()
                .filter(login -> member.equals(login.member()))
                .toList();
        if (its.size() >= MOST) {
            given.values().remove(its.get(0));
        }
        Instant end = clock.instant().plus(life);
        String word = newWord();
        given.put(hash(word), new Login(member, true, () -> clock.instant().isAfter(end) || keys.isRevoked(member)));
        return word;
    }

    /** Whom a word stands for; null if for nobody, or no longer. */
    synchronized @Nullable Login find(String word) {
        Login login = given.get(hash(word));
        return login == null || login.isOver() ? null : login;
    }

    /** The same, for the last time. */
    synchronized @Nullable Login use(String word) {
        Login login = find(word);
        given.remove(hash(word));
        return login;
    }

    private static String hash(String word) {
        return Token.digest(word.getBytes(UTF_8));
    }
}
