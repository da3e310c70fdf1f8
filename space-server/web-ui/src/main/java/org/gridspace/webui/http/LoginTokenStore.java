package org.gridspace.webui.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.keys.JoinToken;
import org.jspecify.annotations.Nullable;

/**
 * Issues random tokens that each identify a login until it ends. If a member has more than {@link #MAX_TOKENS_PER_MEMBER} tokens,
 * the least recently used one is discarded. Thread-safe.
 */
final class LoginTokenStore {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int BYTES = 16;
    private static final int MAX_TOKENS_PER_MEMBER = 64;

    /** Logins by token hash, least recently used first. Hashing prevents timing attacks on the lookup. */
    private final Map<String, BrowserLogin> issued = new LinkedHashMap<>(16, 0.75f, true);

    static String newToken() {
        var bytes = new byte[BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the token of a login like the given one, which also ends when that token is discarded. */
    synchronized String issue(BrowserLogin login) {
        issued.values().removeIf(BrowserLogin::isExpired);
        List<BrowserLogin> others = issued.values().stream()
                .filter(each -> Objects.equals(login.member(), each.member()))
                .toList();
        if (others.size() >= MAX_TOKENS_PER_MEMBER) {
            issued.values().remove(others.getFirst());
        }
        String token = newToken();
        String hash = hash(token);
        issued.put(hash, new BrowserLogin(login.member(), login.isGuest(), () -> !holds(hash) || login.isExpired()));
        return token;
    }

    private synchronized boolean holds(String hash) {
        return issued.containsKey(hash);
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
