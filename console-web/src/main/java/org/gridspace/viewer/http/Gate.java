package org.gridspace.viewer.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.CookieHeaderNames;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who may ask what. Everybody who reaches the console may look, unless it has a member's rights; only a browser that was started with the key may change anything. Other sites' pages may neither: the name under which the
 * console was asked must be its own (or a name of theirs could be made to point here), and so must be the page that asks. Thread-safe.
 */
final class Gate {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int KEY_BYTES = 16;

    private final Set<String> hosts;
    private final String cookieName;
    private final boolean isPrivate;
    private final String key = HexFormat.of().formatHex(random());
    private final String cookie = HexFormat.of().formatHex(random());

    /**
     * A gate.
     *
     * @param hosts under which names it's asked: HOST:PORT
     * @param port which tells the cookies of two consoles on one machine apart
     * @param isPrivate whether looking takes the key, too
     */
    Gate(Set<String> hosts, int port, boolean isPrivate) {
        this.isPrivate = isPrivate;
        this.hosts = Set.copyOf(hosts);
        this.cookieName = "gridspace-" + port;
    }

    private static byte[] random() {
        byte[] bytes = new byte[KEY_BYTES];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /** What unlocks. */
    String key() {
        return key;
    }

    /** Lets a request through, or not: where it was sent to, and from which site. */
    void check(HttpRequest request) {
        String host = request.headers().get(HttpHeaderNames.HOST, "");
        String origin = request.headers().get(HttpHeaderNames.ORIGIN);
        if (!hosts.contains(host)) {
            throw new Refused(HttpResponseStatus.FORBIDDEN, "This console isn't called that.");
        } else if (origin != null && !origin.equals("http://" + host)) {
            throw new Refused(HttpResponseStatus.FORBIDDEN, "Pages of other sites may not ask here.");
        }
        if (request.method().equals(HttpMethod.POST)) {
            CharSequence type = request.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
            if (!type.toString().startsWith(HttpHeaderValues.APPLICATION_JSON.toString())) {
                throw new Refused(HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE, "application/json only");
            }
        }
    }

    /** Lets those through who may look. */
    void checkLooking(HttpRequest request) {
        if (isPrivate && !isUnlocked(request)) {
            throw new Refused(
                    HttpResponseStatus.FORBIDDEN,
                    "This grid has keys: open the address that the console has printed, with all that follows the #.");
        }
    }

    /** Lets only those through who have unlocked. */
    void checkUnlocked(HttpRequest request) {
        if (!isUnlocked(request)) {
            throw new Refused(
                    HttpResponseStatus.FORBIDDEN,
                    "Reading only: open the address that the console has printed, with all that follows the #.");
        }
    }

    boolean isUnlocked(HttpRequest request) {
        String header = request.headers().get(HttpHeaderNames.COOKIE);
        if (header != null) {
            for (Cookie each : ServerCookieDecoder.STRICT.decode(header)) {
                if (each.name().equals(cookieName) && isSame(each.value(), cookie)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The cookie for who has the key; null for who hasn't. */
    @Nullable
    String unlock(String with) {
        if (!isSame(with, key)) {
            return null;
        }
        var made = new DefaultCookie(cookieName, cookie);
        made.setHttpOnly(true);
        made.setPath("/");
        made.setSameSite(CookieHeaderNames.SameSite.Strict);
        return ServerCookieEncoder.STRICT.encode(made);
    }

    private static boolean isSame(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }
}
