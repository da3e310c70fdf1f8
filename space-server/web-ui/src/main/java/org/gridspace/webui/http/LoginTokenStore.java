package org.gridspace.webui.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.keys.JoinToken;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Issues random tokens that each identify a member for a limited time. If a member has more than {@link #MAX_TOKENS_PER_MEMBER} tokens,
 * the oldest is discarded. Thread-safe.
 */
final class LoginTokenStore {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int BYTES = 16;
    private static final int MAX_TOKENS_PER_MEMBER = 64;

    private final MemberCredentials keys;
    private final Clock clock;
    private final Duration lifetime;

    /** Logins by token hash, oldest first. Hashing prevents timing attacks on the lookup. */
    private final Map<String, BrowserLogin> issued = new LinkedHashMap<>();

    LoginTokenStore(MemberCredentials keys, Clock clock, Duration lifetime) {
        this.keys = keys;
        this.clock = clock;
        this.lifetime = lifetime;
    }

    static String newToken() {
        var bytes = new byte[BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    synchronized String issue(Member member) {
        issued.values().removeIf(BrowserLogin::isExpired);
        List<BrowserLogin> logins = issued.values().stream()
                .filter(login -> member.equals(login.member()))
                .toList();
        if (logins.size() >= MAX_TOKENS_PER_MEMBER) {
            issued.values().remove(logins.get(0));
        }
        Instant end = clock.instant().plus(lifetime);
        String token = newToken();
        issued.put(
                hash(token),
                new BrowserLogin(member, true, () -> clock.instant().isAfter(end) || keys.isRevoked(member)));
        return token;
    }

    /** Returns the login for a token, or null if the token is unknown or has expired. */
    synchronized @Nullable BrowserLogin find(String token) {
        BrowserLogin login = issued.get(hash(token));
        return login == null || login.isExpired() ? null : login;
    }

    /** Like {@link #find}, but also invalidates the token. */
    synchronized @Nullable BrowserLogin consume(String token) {
        BrowserLogin login = find(token);
        issued.remove(hash(token));
        return login;
    }

    private static String hash(String token) {
        return JoinToken.digest(token.getBytes(UTF_8));
    }
}
