package org.gridspace.vocabulary;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Where something listens, and the one way in which that is read and written: {@code HOST:PORT}, with brackets around an IPv6 address. {@link java.net.URI}
 * and the libraries that parse with it know no underscore in a host's name, and Docker Compose makes such names. Immutable.
 *
 * @param host a name or an address, without brackets; one of IPv6 may end with a zone, as {@code fe80::1%eth0} does
 * @param port 0 to 65535; 0 where any free one will do
 */
public record HostPort(String host, int port) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern NO_NAME = Pattern.compile("[\\s\\p{Cntrl}/@?#\\[\\]]");
    private static final Pattern PORT = Pattern.compile(":\\d{1,5}");

    /** No address that people write ends like this, and every port of a tracker does. */
    private static final Pattern SURELY_PORT = Pattern.compile(":\\d{4}");

    /** Checks the parts; an IPv6 address may have its brackets. */
    public HostPort {
        Objects.requireNonNull(host, "host");
        if (host.startsWith("[") && host.endsWith("]") && isIpv6(host.substring(1, host.length() - 1))) {
            host = host.substring(1, host.length() - 1);
        }
        boolean isName = !host.isEmpty() && host.indexOf(':') < 0;
        if (NO_NAME.matcher(host).find() || !isName && !isIpv6(host)) {
            throw new IllegalArgumentException("Not a host: '" + host + "'");
        }
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("Not a port: " + port);
        }
    }

    /**
     * Reads {@code HOST:PORT}.
     *
     * @throws IllegalArgumentException if it isn't that
     */
    public static HostPort parse(String text) {
        return parse(text, -1);
    }

    /**
     * Reads {@code HOST:PORT} or {@code HOST}. An IPv6 address needs no brackets where it can't be taken for another one with a port.
     *
     * @param defaultPort if there's none; negative if there must be one
     * @throws IllegalArgumentException if it isn't one of them; it shows the right form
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
                    && SURELY_PORT.matcher(all.substring(colon)).matches()) {
                throw new IllegalArgumentException("'" + all + "' is an address, or one with a port: write ["
                        + all.substring(0, colon) + "]" + all.substring(colon) + " or [" + all + "]");
            }
            return of(all, "", defaultPort, text);
        }
        return of(all.substring(0, colon), all.substring(colon), defaultPort, text);
    }

    private static HostPort of(String host, String colonPort, int defaultPort, String all) {
        boolean hasPort = PORT.matcher(colonPort).matches();
        if (!hasPort && !(colonPort.isEmpty() && defaultPort >= 0)) {
            throw new IllegalArgumentException("Not HOST:PORT: '" + all + "'"
                    + (all.indexOf(':') == all.lastIndexOf(':') ? "" : "; with an IPv6 address it is [::1]:4160"));
        }
        return new HostPort(host, hasPort ? Integer.parseInt(colonPort, 1, colonPort.length(), 10) : defaultPort);
    }

    /** Nothing is looked up: in brackets only an address is taken. */
    private static boolean isIpv6(String text) {
        int percent = text.indexOf('%');
        String address = percent < 0 ? text : text.substring(0, percent);
        if (address.indexOf(':') < 0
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

    /** {@code HOST:PORT}, for any number that stands behind a host. */
    public static String text(String host, long port) {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }

    /** {@code HOST:PORT}, which {@link #parse} reads. */
    @Override
    public String toString() {
        return text(host, port);
    }
}
