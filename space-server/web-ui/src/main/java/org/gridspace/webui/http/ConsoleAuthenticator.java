package org.gridspace.webui.http;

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
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLSession;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests to the console. In a grid without credentials, the users whom the grid admits may read,
 * unless the console is private. To make changes, or to read in any other case, a browser must log in with the key that the console printed or with a
 * member's {@link ConsoleLoginLink}. Pages of other sites may neither read nor make changes, because the Host and
 * Origin headers must both name this console. The check of the Host header prevents DNS rebinding. Thread-safe.
 */
final class ConsoleAuthenticator {
    /** The time for which a login link is valid. */
    static final Duration LINK_LIFETIME = Duration.ofMinutes(10);

    private static final Duration LOGIN_LIFETIME = Duration.ofHours(12);

    private final URI uri;
    private final Set<String> hosts;
    private final String cookieName;
    private final @Nullable MemberCredentials keys;
    private final Clock clock;
    private final boolean isPrivate;
    private final String key = LoginTokenStore.newToken();
    private final LoginTokenStore links = new LoginTokenStore();
    private final LoginTokenStore logins = new LoginTokenStore();

    /**
     * Creates an authenticator.
     *
     * @param uri the URL of the console
     * @param port its port, which distinguishes the cookies of several consoles on one machine
     * @param hosts the accepted values of the Host header, as HOST:PORT
     * @param keys the credentials, or null in a grid without credentials
     * @param isPrivate whether reading requires a login even without credentials
     */
    ConsoleAuthenticator(
            URI uri, int port, Set<String> hosts, @Nullable MemberCredentials keys, boolean isPrivate, Clock clock) {
        this.isPrivate = isPrivate;
        this.uri = uri;
        this.hosts = Set.copyOf(hosts);
        this.cookieName = "gridspace-" + port;
        this.keys = keys;
        this.clock = clock;
    }

    /** Returns the login URL for the user who started the console. */
    String ownLink() {
        return linkWith(key);
    }

    private String linkWith(String token) {
        return uri + "/#k=" + token;
    }

    private boolean isEncrypted() {
        return uri.getScheme().equals("https");
    }

    /** Checks the encryption, host, origin and content type of a request, and throws if one is not acceptable. */
    void check(HttpRequest request, boolean cameEncrypted) {
        String host = request.headers().get(HttpHeaderNames.HOST, "");
        if (isEncrypted() && !cameEncrypted) {
            throw forbidden("This console requires HTTPS. Run `gridspace console --link` to get its address.");
        } else if (!hosts.contains(host)) {
            throw forbidden(
                    "The host name in the request does not belong to this console. Open the address that the console printed when it started.");
        }
        requireSameOrigin(request, cameEncrypted);
        if (request.method().equals(HttpMethod.POST)) {
            CharSequence type = request.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
            if (!type.toString().startsWith(HttpHeaderValues.APPLICATION_JSON.toString())) {
                throw new HttpStatusException(
                        HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE, "The content type must be application/json.");
            }
        }
    }

    /** Throws if a request comes from a page of another site. */
    static void requireSameOrigin(HttpRequest request, boolean cameEncrypted) {
        String origin = request.headers().get(HttpHeaderNames.ORIGIN);
        String own =
                (cameEncrypted ? "https://" : "http://") + request.headers().get(HttpHeaderNames.HOST, "");
        if (origin != null && !origin.equals(own)) {
            throw forbidden(
                    "Requests from pages of other sites are not allowed. Open the console in a tab of its own.");
        }
    }

    /** Checks that a request may read. Returns its login, or null if reading requires no login. */
    @Nullable
    BrowserLogin authorizeRead(HttpRequest request, boolean isOfStranger) {
        if (isOfStranger && login(request) == null) {
            throw forbidden("This console belongs to another user of this machine. Open the full address that it"
                    + " printed, including the part after the #.");
        }
        return keys == null && !isPrivate ? login(request) : requireLogin(request);
    }

    /** Returns the login of a request for metrics, if any. Only a private console requires one from a scraper. */
    @Nullable
    BrowserLogin scraperLogin(HttpRequest request) {
        return isPrivate ? requireLogin(request) : login(request);
    }

    /** Returns the login of a request, and throws if it has none. */
    BrowserLogin requireLogin(HttpRequest request) {
        BrowserLogin login = login(request);
        if (login == null && isPrivate) {
            throw forbidden("This console is private. Open the full address that the program printed, including the"
                    + " part after the #.");
        } else if (login == null && keys == null) {
            throw forbidden("The console is read-only. To make changes, open the full address that"
                    + " the console printed, including the part after the #.");
        } else if (login == null) {
            String ended = "Your login has expired or was revoked, or the console has restarted. ";
            throw forbidden((tokenOf(request).isEmpty() ? "" : ended)
                    + "This grid requires a login. Open the full link that `gridspace console"
                    + " --link` prints, including the part after the #.");
        }
        return login;
    }

    /** Returns the login that the request's cookie identifies, or null if there is none. */
    @Nullable
    BrowserLogin login(HttpMessage request) {
        return logins.find(tokenOf(request));
    }

    private String tokenOf(HttpMessage request) {
        return ServerCookieDecoder.STRICT.decode(request.headers().get(HttpHeaderNames.COOKIE, "")).stream()
                .filter(each -> each.name().equals(cookieName))
                .map(Cookie::value)
                .findFirst()
                .orElse("");
    }

    /** Returns why a request may not read, or an empty string if it may. */
    String refusalToRead(HttpRequest request, boolean isOfStranger) {
        try {
            authorizeRead(request, isOfStranger);
            return "";
        } catch (HttpStatusException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * Creates a login link for the member at the other end of a TLS session. {@code session} is null if the connection
     * is not encrypted.
     */
    String link(@Nullable SSLSession session) {
        if (keys == null || session == null) {
            throw forbidden("Login links are issued only to members that present a"
                    + " certificate. Run `gridspace console --link`.");
        }
        try {
            return linkWith(links.issue(guest(keys, keys.admit(session), LINK_LIFETIME)));
        } catch (NotAdmitted e) {
            throw forbidden(String.valueOf(e.getMessage()));
        }
    }

    /** Exchanges the console's key or the token of a link for a login cookie. */
    String unlock(String with) {
        BrowserLogin login = isSame(with, key)
                ? new BrowserLogin(keys == null ? null : keys.member(), false, () -> false)
                : linkedBy(with);
        return cookie(logins.issue(login));
    }

    /** Ends the login of a request, if it has one, and returns a cookie that removes the browser's. */
    String logOut(HttpRequest request) {
        logins.consume(tokenOf(request));
        return cookie("");
    }

    private String cookie(String token) {
        var made = new DefaultCookie(cookieName, token);
        made.setMaxAge(token.isEmpty() ? 0 : Cookie.UNDEFINED_MAX_AGE);
        made.setHttpOnly(true);
        made.setSecure(isEncrypted());
        made.setPath("/");
        made.setSameSite(CookieHeaderNames.SameSite.Strict);
        return ServerCookieEncoder.STRICT.encode(made);
    }

    private BrowserLogin linkedBy(String token) {
        if (keys == null) {
            throw forbidden("The access key in the URL belongs to another console or to an earlier run of this console."
                    + " Open the URL that this console printed when it started.");
        }
        BrowserLogin linked = links.consume(token);
        if (linked == null) {
            throw forbidden("The link has already been used, has expired, or is from an earlier run of the"
                    + " console. Run `gridspace console --link` to get a new one.");
        }
        return guest(keys, Objects.requireNonNull(linked.member()), LOGIN_LIFETIME);
    }

    private BrowserLogin guest(MemberCredentials credentials, Member member, Duration lifetime) {
        Instant end = clock.instant().plus(lifetime);
        return new BrowserLogin(member, true, () -> clock.instant().isAfter(end) || credentials.isRevoked(member));
    }

    private static HttpStatusException forbidden(String why) {
        return new HttpStatusException(HttpResponseStatus.FORBIDDEN, why);
    }

    private static boolean isSame(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(UTF_8), other.getBytes(UTF_8));
    }
}
