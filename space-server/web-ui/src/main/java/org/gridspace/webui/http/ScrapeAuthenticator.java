package org.gridspace.webui.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.NetUtil;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;
import javax.net.ssl.SSLSession;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests for {@code /metrics}. A scraper presents a member certificate or the {@link MetricsToken}, and
 * may then use any host name. It needs neither only as a local user whom a grid without credentials admits, if no token is set.
 * The Host header is then checked to prevent DNS rebinding. Thread-safe.
 */
final class ScrapeAuthenticator {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(ScrapeAuthenticator.class.getName());
    private static final String BEARER = "Bearer ";

    private final @Nullable MemberCredentials keys;
    private final @Nullable MetricsToken token;
    private final String host;
    private final boolean requiresTls;
    private volatile String tokenProblem = "";

    /**
     * Creates an authenticator.
     *
     * @param keys the credentials, or null in a grid without credentials
     * @param token the token, or null if none is set
     * @param host the name or address at which the server listens
     */
    ScrapeAuthenticator(
            @Nullable MemberCredentials keys, @Nullable MetricsToken token, String host, boolean requiresTls) {
        this.keys = keys;
        this.token = token;
        this.host = host;
        this.requiresTls = requiresTls;
    }

    /** Returns the credentials of this process, or null in a grid without credentials. */
    @Nullable
    MemberCredentials keys() {
        return keys;
    }

    /**
     * Returns the login whose rights apply to a request, or null if the request may see all that this process sees.
     *
     * @param isLocalUser whether the scraper is on this machine, and a user whom a grid without credentials admits
     * @param tls the TLS session, or null if the connection is not encrypted
     * @param browser the login that the request's cookie identifies, if any
     * @throws HttpStatusException if the request is refused
     */
    @Nullable
    BrowserLogin authorize(
            HttpRequest request, boolean isLocalUser, @Nullable SSLSession tls, @Nullable BrowserLogin browser) {
        if (requiresTls && tls == null) {
            throw forbidden("The metrics require HTTPS.");
        }
        ConsoleAuthenticator.requireSameOrigin(request, tls != null);
        String authorization = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
        if (token != null && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            requireToken(token, authorization.substring(BEARER.length()).strip());
            return null;
        } else if (browser != null) {
            return browser;
        } else if (keys != null) {
            return member(keys, tls);
        } else if (token != null || !isLocalUser) {
            throw forbidden("The metrics require the bearer token that is set with --metrics-token.");
        } else if (!isLocalName(request.headers().get(HttpHeaderNames.HOST, ""))) {
            throw forbidden("Use an IP address or localhost as the host name, or set a token with --metrics-token.");
        }
        return null;
    }

    private void requireToken(MetricsToken expected, String presented) {
        try {
            boolean matches = expected.matches(presented);
            tokenProblem = "";
            if (matches) {
                return;
            }
        } catch (IllegalArgumentException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(tokenProblem)) {
                tokenProblem = problem;
                LOG.log(
                        Level.WARNING,
                        "Refusing all scrapes with a token until the token file is repaired: " + problem);
            }
        }
        throw forbidden("The bearer token differs from the one that is set with --metrics-token.");
    }

    private static BrowserLogin member(MemberCredentials keys, @Nullable SSLSession tls) {
        String rule = "The metrics require HTTPS with a member certificate, or the bearer token that is set with"
                + " --metrics-token";
        if (tls == null) {
            throw forbidden(rule + ".");
        }
        try {
            keys.refresh(); // a scraper keeps its connection, and may have been revoked since it connected
            Member member = keys.admit(tls);
            return new BrowserLogin(member, !member.equals(keys.member()), () -> false);
        } catch (NotAdmitted e) {
            throw forbidden(rule + ": " + e.getMessage());
        }
    }

    /** Returns whether no other site can own the name in a Host header. Any port is accepted, for tunnels. */
    private boolean isLocalName(String header) {
        String name = header.replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
        return name.equals("localhost")
                || name.equalsIgnoreCase(host)
                || NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name);
    }

    private static HttpStatusException forbidden(String why) {
        return new HttpStatusException(HttpResponseStatus.FORBIDDEN, why);
    }
}
