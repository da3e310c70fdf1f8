package org.gridspace.grid;

import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Set;

/** Says which setting lets a task connect, where one has failed since it couldn't: as the last part of the exception, whose own words stay. */
final class NetworkAdvice extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int DEEPEST = 20;
    private static final Set<Class<?>> UNREACHABLE =
            Set.of(UnknownHostException.class, NoRouteToHostException.class, UnresolvedAddressException.class);

    private NetworkAdvice() {
        super(
                "tasks connect only to hosts that are named: by LocalOptions.builder().network(\"api.example.org:443\") for Grid.local, and by"
                        + " permission java.net.SocketPermission \"api.example.org:443\", \"connect\" in the policy file of other workers",
                null,
                false,
                false);
    }

    /** The same exception. */
    static Throwable addTo(Throwable thrown) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < DEEPEST; depth++) {
            if (isUnreachable(cause)) {
                thrown.addSuppressed(new NetworkAdvice());
                return thrown;
            }
            cause = cause.getCause();
        }
        return thrown;
    }

    private static boolean isUnreachable(Throwable cause) {
        return UNREACHABLE.contains(cause.getClass())
                || cause instanceof SocketException
                        && String.valueOf(cause.getMessage()).contains("unreachable");
    }
}
