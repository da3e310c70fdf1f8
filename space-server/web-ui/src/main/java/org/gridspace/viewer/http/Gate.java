package org.gridspace.viewer.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.CookieHeaderNames;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import java.net.URI;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLSession;
import org.gridspace.keys.Membership;
import org.gridspace.keys.NotAdmitted;
import org.jspecify.annotations.Nullable;

/**
 * Who may ask. Without keys everybody who reaches the console may look; with keys, and to change anything, a browser has to have come with the
 * console's key or with a member's link. Other sites' pages may do neither: the name under which the console was asked must be its own (or a name of theirs
 * could be made to point here), and so must be the page that asks. Thread-safe.
 */
final class Gate {
    /** How long a link is good. */
    static final Duration LINK = Duration.ofMinutes(10);

    private static final Duration LOGIN = Duration.ofHours(12);

    private final URI uri;
    private final Set<String> hosts;
    private final String cookieName;
    private final @Nullable Members members;
    private final Login own;
    private final String key = Secrets.newWord();
    private final String cookie = Secrets.newWord();

    private record Members(Membership keys, Secrets links, Secrets logins) {}

    /**
     * A gate.
     *
     * @param uri where the console is; its port tells the cookies of two on one machine apart
     * @param hosts under which names it's asked: HOST:PORT
     * @param keys null without
     */
    Gate(URI uri, Set<String> hosts, @Nullable Membership keys, Clock clock) {
        this.uri = uri;
        this.hosts = Set.copyOf(hosts);
        this.cookieName = "gridspace-" + uri.getPort();
        this.members = keys == null
                ? null
                : new Members(keys, new Secrets(keys, clock, LINK), new Secrets(keys, clock, LOGIN));
        this.own = new Login(keys == null ? null : keys.member(), false, () -> false);
    }

    /** The address for who has started the console. */
    String ownLink() {
        return linkWith(key);
    }

    private String linkWith(String word) {
        return uri + "/#k=" + word;
    }

    private boolean isEncrypted() {
        return uri.getScheme().equals("https");
    }

    /** Lets a request through, or not: how and where it was sent, and from which site. */
    void check(HttpRequest request, boolean cameEncrypted) {
        String host = request.headers().get(HttpHeaderNames.HOST, "");
        String origin = request.headers().get(HttpHeaderNames.ORIGIN);
        if (isEncrypted() && !cameEncrypted) {
            throw forbidden("This console speaks HTTPS only: `gridspace console --link` prints its address.");
        } else if (!hosts.contains(host)) {
            throw forbidden("This console isn't called that.");
        } else if (origin != null && !origin.equals((cameEncrypted ? "https://" : "http://") + host)) {
            throw forbidden("Pages of other sites may not ask here.");
        }
        if (request.method().equals(HttpMethod.POST)) {
            CharSequence type = request.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
            if (!type.toString().startsWith(HttpHeaderValues.APPLICATION_JSON.toString())) {
                throw new Refused(HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE, "application/json only");
            }
        }
    }

    /** Lets those through who may look; null for one who needs no login for that. */
    @Nullable
    Login looking(HttpRequest request) {
        return members == null ? null : changing(request);
    }

    /** Lets only those through who have logged in. */
    Login changing(HttpRequest request) {
        Login login = login(request);
        if (login == null) {
            throw forbidden(
                    members == null
                            ? "Reading only: open the address that the console has printed, with all that follows the #."
                            : "This grid has keys: open the link that `gridspace console --link` prints, with all that follows the #.");
        }
        return login;
    }

    /** Who a request is of; null if it doesn't say. */
    @Nullable
    Login login(HttpMessage request) {
        for (Cookie each : ServerCookieDecoder.STRICT.decode(request.headers().get(HttpHeaderNames.COOKIE, ""))) {
            if (each.name().equals(cookieName)) {
                return isSame(each.value(), cookie) ? own : members == null ? null : members.logins.find(each.value());
            }
        }
        return null;
    }

    /** A link for the member at the other end of a connection, which is null if it isn't encrypted. */
    String link(@Nullable SSLSession session) {
        if (members == null || session == null) {
            throw forbidden("Links are for members, who show their certificates: `gridspace console --link`.");
        }
        try {
            return linkWith(members.links.give(members.keys.admit(session)));
        } catch (NotAdmitted e) {
            throw forbidden(String.valueOf(e.getMessage()));
        }
    }

    /** The cookie for who has the console's key, or that of a link. */
    String unlock(String with) {
        var made = new DefaultCookie(cookieName, isSame(with, key) ? cookie : logIn(with));
        made.setHttpOnly(true);
        made.setSecure(isEncrypted());
        made.setPath("/");
        made.setSameSite(CookieHeaderNames.SameSite.Strict);
        return ServerCookieEncoder.STRICT.encode(made);
    }

    private String logIn(String word) {
        if (members == null) {
            throw forbidden("That key is of another console, or of an earlier start.");
        }
        Login linked = members.links.use(word);
        if (linked == null) {
            throw forbidden(
                    "That link is used, over, or of an earlier start: `gridspace console --link` prints another.");
        }
        return members.logins.give(Objects.requireNonNull(linked.member()));
    }

    private static Refused forbidden(String why) {
        return new Refused(HttpResponseStatus.FORBIDDEN, why);
    }

    private static boolean isSame(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(UTF_8), other.getBytes(UTF_8));
    }
}
