package org.gridspace.local.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A command that yields a shell, and the logins that it needs. Immutable.
 *
 * @param servers identifies the servers at which it logs in: the first jump host, if there is one, and the host
 * @param isSsh whether it runs ssh, which may ask questions
 */
record Route(List<String> command, List<String> servers, boolean isSsh) {
    /**
     * Like scp, a worker's ssh uses a shared connection but never provides one, and switches off the settings for interactive logins. It
     * also notices a dead link, and reports a refusal.
     */
    private static final List<String> OPTIONS = List.of(
            "-T",
            "-x",
            "-oControlMaster=no",
            "-oControlPersist=no",
            "-oClearAllForwardings=yes",
            "-oPermitLocalCommand=no",
            "-oServerAliveInterval=20",
            "-oLogLevel=INFO");

    /** Older versions of ssh refuse these options, so each is passed only if ssh lists it. */
    private static final List<String> NEWER_OPTIONS =
            List.of("remotecommand=none", "sessiontype=default", "stdinnull=no", "forkafterauthentication=no");

    /** Returns the route of any command. */
    static Route of(List<String> command) {
        boolean isSsh = command.stream().anyMatch(word -> word.matches("(.*/)?ssh"));
        return new Route(command, isSsh ? List.of(Shell.quote(command)) : List.of(), isSsh);
    }

    /** Returns the route to a host, according to the user's ssh configuration. Does not connect, but may block. */
    static Route ssh(String host) throws IOException {
        var query = new Shell(List.of("ssh", "-G", host), Map.of(), line -> false);
        query.input().close();
        return ssh(host, new String(query.output().readAllBytes(), UTF_8));
    }

    /** @param configuration as {@code ssh -G} prints it */
    static Route ssh(String host, String configuration) {
        Map<String, String> settings = new HashMap<>();
        configuration
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(pair -> settings.put(pair[0], pair[pair.length - 1]));
        List<String> command = new ArrayList<>(List.of("ssh"));
        command.addAll(OPTIONS);
        NEWER_OPTIONS.stream()
                .filter(option -> settings.containsKey(option.split("=", 2)[0]))
                .forEach(option -> command.add("-o" + option));
        command.addAll(List.of(host, "sh"));
        String proxy = settings.getOrDefault("proxyjump", settings.getOrDefault("proxycommand", ""));
        String server =
                settings.get("user") + "@" + settings.getOrDefault("hostname", host) + ":" + settings.get("port");
        return new Route(
                command,
                proxy.isEmpty() ? List.of(server) : List.of(proxy.split(",", 2)[0], proxy + " " + server),
                true);
    }

    /** Returns this route with further options of ssh, which take precedence. */
    Route with(String... options) {
        return new Route(
                Stream.of(command.subList(0, 1), List.of(options), command.subList(1, command.size()))
                        .flatMap(List::stream)
                        .toList(),
                servers,
                isSsh);
    }

    /** Returns this route for a connection that is open already. */
    Route withoutLogin() {
        return new Route(command, List.of(), isSsh);
    }
}
