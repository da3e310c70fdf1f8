package org.gridspace.vocabulary;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A host and port, parsed and formatted as {@code HOST:PORT} with brackets around an IPv6 address. It is used instead
 * of {@link java.net.URI} and the libraries built on it, which reject underscores in host names such as those that
 * Docker Compose generates. Immutable.
 *
 * @param host a host name or an address without brackets; an IPv6 address may end with a zone, as in
 *     {@code fe80::1%eth0}
 * @param port 0 to 65535, where 0 means any free port
 */
public record HostPort(String host, int port) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern ILLEGAL_HOST_CHARACTERS = Pattern.compile("[\\s\\p{Cntrl}/@?#\\[\\]]");
    private static final Pattern PORT = Pattern.compile(":\\d{1,5}");

    /** A suffix that is typical of a tracker's port and unusual for a hand-written IPv6 address. */
    private static final Pattern LIKELY_PORT = Pattern.compile(":\\d{4}");

    /** Validates the host and port, and removes any brackets around an IPv6 address. */
    public HostPort {
        Objects.requireNonNull(host, "host");
        if (host.startsWith("[") && host.endsWith("]") && isIpv6(host.substring(1, host.length() - 1))) {
            host = host.substring(1, host.length() - 1);
        }
        boolean isName = !host.isEmpty() && host.indexOf(':') < 0;
        if (ILLEGAL_HOST_CHARACTERS.matcher(host).find() || !isName && !isIpv6(host)) {
            throw new IllegalArgumentException(
                    "Invalid host: '" + host + "'; use a host name or an IP address, without a scheme or path");
        }
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("Invalid port: " + port + "; the range is 0 to 65535");
        }
    }

    /**
     * Parses {@code HOST:PORT}.
     *
     * @throws IllegalArgumentException if the text does not have this form
     */
    public static HostPort parse(String text) {
        return parse(text, -1);
    }

    /**
     * Parses {@code HOST:PORT} or {@code HOST}. An IPv6 address needs brackets only if it could be mistaken for a
     * shorter address with a port.
     *
     * @param defaultPort the port to use if the text has none; negative to require one
     * @throws IllegalArgumentException if the text has neither form; the message shows the correct form
     */
    public static HostPort parse(String text, int defaultPort) {
        String all = text.strip();
        if (all.startsWith("[")) {
            int end = all.indexOf(']') + 1;
            // In a URL the percent sign of a zone is written %25.
            return of(all.substring(0, end).replaceFirst("%25(?=[^]])", "%"), all.substring(end), defaultPort, text);
        }
        int colon = all.lastIndexOf(':');
        if (colon < 0) {
            return of(all, "", defaultPort, text);
        }
        if (isIpv6(all)) {
            if (isIpv6(all.substring(0, colon))
                    && LIKELY_PORT.matcher(all.substring(colon)).matches()) {
                throw new IllegalArgumentException(
                        "'" + all + "' could be an IPv6 address with or without a port: write ["
                                + all.substring(0, colon) + "]" + all.substring(colon) + " or [" + all + "]");
            }
            return of(all, "", defaultPort, text);
        }
        return of(all.substring(0, colon), all.substring(colon), defaultPort, text);
    }

    private static HostPort of(String host, String colonPort, int defaultPort, String all) {
        boolean hasPort = PORT.matcher(colonPort).matches();
        if (!hasPort && !(colonPort.isEmpty() && defaultPort >= 0)) {
            throw new IllegalArgumentException("Expected HOST:PORT, but got '" + all + "'"
                    + (all.indexOf(':') == all.lastIndexOf(':')
                            ? ""
                            : "; put an IPv6 address in brackets, as in [::1]:4160"));
        }
        return new HostPort(host, hasPort ? Integer.parseInt(colonPort, 1, colonPort.length(), 10) : defaultPort);
    }

    /** Checks for an IPv6 literal. The brackets prevent a DNS lookup. */
    private static boolean isIpv6(String text) {
        int percent = text.indexOf('%');
        String address = percent < 0 ? text : text.substring(0, percent);
        if (address.indexOf(':') == address.lastIndexOf(':') // spares the usual HOST:PORT an exception
                || percent >= 0 && (percent == text.length() - 1 || text.indexOf(':', percent) >= 0)) {
            return false;
        }
        try {
            InetAddress.getByName("[" + address + "]");
            return true;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Formats a host and any number as {@code HOST:PORT}, without validating them. */
    public static String text(String host, long port) {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }

    /** Returns {@code HOST:PORT} in the form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return text(host, port);
    }
}
