package org.gridspace.policy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the socket permissions of a task policy and converts them to granted hosts. Stateless. */
final class SocketPermissionValidator {
    private static final Pattern TARGET = Pattern.compile("(\\[[^\\]]*\\]|[^:\\[\\]]*)(?::([^:]*))?");
    private static final Pattern PORTS = Pattern.compile("(\\d{1,5})|(\\d{1,5})-(\\d{1,5})?|-(\\d{1,5})");
    private static final Pattern NAME = Pattern.compile("[a-z0-9_]([a-z0-9_-]{0,62})(\\.[a-z0-9_]([a-z0-9_-]{0,62}))*");
    private static final int MAX_NAME = 253;

    private SocketPermissionValidator() {}

    /** Validates a socket permission and returns the host that it grants. */
    static GrantedHost check(ProblemCollector problems, ParsedPermission entry) throws PolicyProblem {
        checkActions(problems, entry);
        String file = problems.file();
        String target = entry.target(problems, "SocketPermission requires a host, such as \"example.org:443\"");
        Matcher parts = TARGET.matcher(target.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw problem(
                    file, entry.targetAt(), "'" + target + "' is not HOST:PORT; an IPv6 address must be in brackets");
        }
        String host = host(file, entry, parts.group(1));
        int[] ports = ports(file, entry, parts.group(2) == null ? "0-65535" : parts.group(2));
        return new GrantedHost(host, ports[0], ports[1], entry.targetAt());
    }

    private static void checkActions(ProblemCollector problems, ParsedPermission entry) {
        List<String> actions = entry.actions(problems);
        for (String action : actions) {
            if (action.equals("listen") || action.equals("accept")) {
                problems.note(
                        entry.actionsAt(),
                        action + " is refused: tasks cannot accept incoming connections; grant only connect");
            } else if (!action.equals("connect") && !action.equals("resolve")) {
                problems.note(entry.actionsAt(), "SocketPermission supports connect and resolve, not '" + action + "'");
            }
        }
        if (!actions.isEmpty() && actions.stream().allMatch("resolve"::equals)) {
            problems.note(
                    entry.actionsAt(),
                    "resolve alone is refused: a sandbox can resolve only the hosts that it may connect to; add connect");
        }
    }

    private static String host(String file, ParsedPermission entry, String written) throws PolicyProblem {
        if (written.isEmpty()) {
            throw problem(file, entry.targetAt(), "the host is missing: write \"localhost\" for this machine");
        }
        if (written.indexOf('*') >= 0) {
            throw problem(
                    file,
                    entry.targetAt(),
                    "'" + written + "' is refused: a sandbox has no name service to resolve"
                            + " wildcards, and allowing all hosts would include this"
                            + " machine and its local network; list each host");
        }
        if (written.startsWith("[")) {
            return address6(file, entry, written);
        }
        if (written.matches("[0-9.]+")
                ? !isNumeric(written)
                : !NAME.matcher(written).matches()) {
            throw problem(
                    file,
                    entry.targetAt(),
                    "'" + written + "' is not a valid host name or address, such as example.org");
        }
        if (written.length() > MAX_NAME) {
            throw problem(file, entry.targetAt(), "a host name must not exceed " + MAX_NAME + " characters");
        }
        return written;
    }

    private static String address6(String file, ParsedPermission entry, String written) throws PolicyProblem {
        String inner = written.substring(1, written.length() - 1);
        if (inner.matches("[0-9a-f.]*:[0-9a-f:.]*")) {
            try {
                return InetAddress.getByName(inner).getHostAddress(); // a literal address, so there is no DNS lookup
            } catch (UnknownHostException e) {
                throw problem(file, entry.targetAt(), "'" + written + "' is not an IPv6 address, such as [::1]");
            }
        }
        throw problem(file, entry.targetAt(), "'" + written + "' is not an IPv6 address, such as [::1]");
    }

    /** Returns whether the host is an IPv4 address in dotted-decimal form. */
    static boolean isNumeric(String host) {
        String[] numbers = host.split("\\.", -1);
        if (numbers.length != 4) {
            return false;
        }
        for (String number : numbers) {
            if (!number.matches("0|[1-9]\\d{0,2}") || Integer.parseInt(number) > 255) {
                return false;
            }
        }
        return true;
    }

    private static int[] ports(String file, ParsedPermission entry, String written) throws PolicyProblem {
        Matcher ports = PORTS.matcher(written);
        if (ports.matches()) {
            int first = number(ports.group(1), number(ports.group(2), 0));
            int last = number(ports.group(1), number(ports.group(3), number(ports.group(4), GrantedHost.MAX_PORT)));
            if (first <= last && last <= GrantedHost.MAX_PORT) {
                return new int[] {first, last};
            }
        }
        throw problem(
                file,
                entry.targetAt(),
                "'" + written + "' is neither a port nor a range such as 8000-8080; the highest port is 65535");
    }

    private static int number(@Nullable String digits, int otherwise) {
        return digits == null ? otherwise : Integer.parseInt(digits);
    }

    private static PolicyProblem problem(String file, PolicyFilePosition at, String text) {
        return new PolicyProblem(file, at.line(), at.column(), text);
    }
}
