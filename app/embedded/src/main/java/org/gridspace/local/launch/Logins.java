package org.gridspace.local.launch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Starts the shells of one grid so that no site bans the user. A server gets one login at a time, unless it has just accepted one without
 * a question, and none for five minutes after a refusal. Thread-safe.
 */
final class Logins implements AutoCloseable {
    /** After this time without an answer or a question, a login no longer holds up others. */
    static final long SLOW_MILLIS = 5_000;

    /** By default, fail2ban bans an address after five failures in ten minutes. */
    static final long REFUSED_MILLIS = 300_000;

    /** By default, sshd starts to refuse connections when ten have not logged in yet. */
    private static final int MAX_LOGINS = 8;

    /** A quiet proxy ends in the same way whether it has been refused or has not reached the host. This many ends count as a refusal. */
    private static final int MAX_UNEXPLAINED = 3;

    private static final long POLL_MILLIS = 200;
    private static final Pattern REFUSAL =
            Pattern.compile("Permission denied \\(|Too many authentication failures|Authentication failed"
                    + "|Host key verification failed|Access denied|(?i:password|account) has expired");
    private static final Pattern PROXY_ENDED = Pattern.compile("_exchange_identification|closed by UNKNOWN");

    private final LongSupplier clockMillis;
    private final Semaphore terminal = new Semaphore(1);
    private final List<Login> running = new ArrayList<>(); // guarded by this, as are the next fields
    private final Map<String, Server> servers = new HashMap<>();
    private long progressAtMillis;
    private boolean isClosed;

    /** The state of a server, which is guarded by the {@link Logins}. */
    private static final class Server {
        long trustedUntilMillis = Long.MIN_VALUE;
        long refusedUntilMillis = Long.MIN_VALUE;
        String refusal = "";
        int unexplained;
    }

    /** A login in progress, which is guarded by the {@link Logins}. */
    private static final class Login {
        final List<Server> route;
        final Prompter prompter = new Prompter();
        long activeAtMillis;
        boolean hasAsked;
        boolean isExplained;
        String refusal = "";

        Login(List<Server> route) {
            this.route = route;
        }
    }

    Logins(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
        this.progressAtMillis = clockMillis.getAsLong();
    }

    /**
     * Waits for the route's turn, and returns its shell as soon as that has answered.
     *
     * @param takesError see {@link Shell#Shell}
     * @param onStart gets the shell before it has answered, and may end it
     */
    Shell open(Route route, Predicate<String> takesError, Consumer<Shell> onStart)
            throws IOException, InterruptedException {
        Login login = enter(route);
        try {
            var shell = new Shell(route.command(), route.isSsh() ? login.prompter.install() : Map.of(), line -> {
                onError(login, line);
                return takesError.test(line);
            });
            onStart.accept(shell);
            login.prompter.serve(shell, terminal, () -> onQuestion(login));
            shell.run("say OPEN");
            shell.answer();
            onAccepted(login);
            return shell;
        } catch (IOException e) {
            throw onFailed(login, e);
        } finally {
            login.prompter.close();
            leave(login);
        }
    }

    private synchronized Login enter(Route route) throws IOException, InterruptedException {
        var login = new Login(route.servers().stream()
                .map(name -> servers.computeIfAbsent(name, absent -> new Server()))
                .toList());
        while (!mayStart(login, clockMillis.getAsLong())) {
            wait(POLL_MILLIS);
        }
        login.activeAtMillis = clockMillis.getAsLong();
        running.add(login);
        return login;
    }

    private boolean mayStart(Login login, long nowMillis) throws IOException {
        if (isClosed) {
            throw new IOException("the grid is closed");
        }
        List<Login> active = running.stream()
                .filter(other -> nowMillis - other.activeAtMillis < SLOW_MILLIS)
                .toList();
        for (Server server : login.route) {
            if (nowMillis < server.refusedUntilMillis) {
                throw new IOException(server.refusal);
            } else if (nowMillis >= server.trustedUntilMillis
                    && active.stream().anyMatch(other -> other.route.contains(server))) {
                return false;
            }
        }
        return active.stream().filter(other -> !other.hasAsked).count() < MAX_LOGINS;
    }

    private synchronized void leave(Login login) {
        running.remove(login);
        notifyAll();
    }

    private synchronized void onError(Login login, String line) {
        login.isExplained |= !PROXY_ENDED.matcher(line).find();
        if (REFUSAL.matcher(line).find()) {
            login.refusal = line.replaceFirst("\\.$", "");
        }
    }

    private synchronized void onQuestion(Login login) {
        progressAtMillis = clockMillis.getAsLong();
        login.activeAtMillis = progressAtMillis;
        login.hasAsked = true;
    }

    private synchronized void onAccepted(Login login) {
        progressAtMillis = clockMillis.getAsLong();
        for (Server server : login.route) {
            server.unexplained = 0;
            server.trustedUntilMillis = login.hasAsked ? Long.MIN_VALUE : progressAtMillis + SLOW_MILLIS;
        }
    }

    /** Records a refusal, and returns the exception that explains the failure. */
    private synchronized IOException onFailed(Login login, IOException failure) {
        if (login.route.isEmpty()) {
            return failure;
        }
        boolean hasProxyEnded =
                PROXY_ENDED.matcher(String.valueOf(failure.getMessage())).find();
        Server server = login.route.get(hasProxyEnded ? 0 : login.route.size() - 1);
        boolean isUnexplained = hasProxyEnded && login.route.size() > 1 && !login.isExplained;
        if (login.refusal.isEmpty() && !(isUnexplained && ++server.unexplained >= MAX_UNEXPLAINED)) {
            return failure;
        }
        server.refusal = (login.refusal.isEmpty() ? failure.getMessage() : login.refusal)
                + ". Sites ban repeated failures, so this login is not tried again for five minutes";
        server.refusedUntilMillis = clockMillis.getAsLong() + REFUSED_MILLIS;
        return new IOException(server.refusal, failure);
    }

    /** Returns for how long no login has succeeded or has waited for the user. */
    synchronized long quietMillis() {
        return clockMillis.getAsLong() - progressAtMillis;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        running.forEach(login -> login.prompter.close());
    }
}
