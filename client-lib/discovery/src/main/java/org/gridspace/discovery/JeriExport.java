package org.gridspace.discovery;

import java.util.function.BiConsumer;
import java.util.function.Predicate;
import net.jini.export.Exporter;
import net.jini.id.Uuid;
import net.jini.jeri.ServerEndpoint;
import net.jini.jeri.tcp.TcpServerEndpoint;
import org.gridspace.jeri.GuardedExport;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.ProcessCredentials;

/**
 * Creates exporters that make objects remotely callable over JERI on a single address. Arguments are filtered by
 * {@link JiniFilter}, and only the methods intended for untrusted callers can be called; see {@link GuardedExport}.
 * Stateless.
 */
public final class JeriExport {
    private JeriExport() {}

    /**
     * Returns an exporter for one object.
     *
     * @param host the address to listen on; clients are given {@link GridNetwork#advertised}
     * @param callable tests whether the method with the given name may be called remotely
     */
    public static Exporter on(String host, Predicate<String> callable, Identity identity) {
        return new GuardedExport(callable, method -> new JiniFilter(), identity).on(host, GridNetwork.advertised(host));
    }

    /**
     * Returns an exporter for one object on which all methods may be called.
     *
     * @param host the address to listen on; clients are given {@link GridNetwork#advertised}
     * @param takesStubs tests whether the arguments of the method with the given name may contain Java RMI stubs
     * @param members throws an exception if the given member may not call the method with the given name
     */
    public static Exporter on(
            String host, Predicate<String> takesStubs, BiConsumer<Member, String> members, Identity identity) {
        return on(endpoint(host, identity), takesStubs, members, identity);
    }

    /** Returns the endpoint on which the exporters for an address listen. */
    public static ServerEndpoint endpoint(String host, Identity identity) {
        return GuardedExport.endpoint(host, GridNetwork.advertised(host), identity);
    }

    /** Like the method that takes an address, for any kind of endpoint. */
    public static Exporter on(
            ServerEndpoint endpoint,
            Predicate<String> takesStubs,
            BiConsumer<Member, String> members,
            Identity identity) {
        return new GuardedExport(
                        method -> true,
                        method -> takesStubs.test(method) ? JiniFilter.withStubs() : new JiniFilter(),
                        members,
                        identity)
                .on(endpoint);
    }

    /**
     * Returns an exporter for one object on an existing endpoint. All methods may be called, and Java RMI stubs are not
     * accepted as arguments.
     *
     * @param id the object ID by which callers address the object
     * @param members throws an exception if the given member may not call the method with the given name
     */
    public static Exporter on(
            TcpServerEndpoint endpoint, Uuid id, BiConsumer<Member, String> members, Identity identity) {
        return new GuardedExport(method -> true, method -> new JiniFilter(), members, identity).on(endpoint, id);
    }

    /** Like the method that takes an identity, with the default credentials of the process. */
    public static Exporter on(String host, Predicate<String> callable) {
        return on(host, callable, ProcessCredentials.identity());
    }

    /** Like the method that takes an identity, with the default credentials of the process. */
    public static Exporter on(String host, Predicate<String> takesStubs, BiConsumer<Member, String> members) {
        return on(host, takesStubs, members, ProcessCredentials.identity());
    }

    /** Like the method that takes an identity, with the default credentials of the process. */
    public static Exporter on(TcpServerEndpoint endpoint, Uuid id, BiConsumer<Member, String> members) {
        return on(endpoint, id, members, ProcessCredentials.identity());
    }

    /**
     * Returns an exporter for a listener that only needs to know that the given method was called. The arguments are
     * never deserialized, and the listener receives null for each of them.
     */
    public static Exporter forNudges(String host, String method, Identity identity) {
        return new GuardedExport(method::equals, null, identity).on(host, GridNetwork.advertised(host));
    }

    /** Like the method that takes an identity, with the default credentials of the process. */
    public static Exporter forNudges(String host, String method) {
        return forNudges(host, method, ProcessCredentials.identity());
    }
}
