package org.gridspace.discovery;

import java.util.function.BiConsumer;
import java.util.function.Predicate;
import net.jini.export.Exporter;
import net.jini.id.Uuid;
import net.jini.jeri.tcp.TcpServerEndpoint;
import org.gridspace.jeri.GuardedExport;
import org.gridspace.keys.Member;

/**
 * Exports objects for remote calls over JERI on one address only, with arguments behind {@link JiniFilter} and only those methods that
 * strangers are meant to call, as {@link GuardedExport} says. Stateless.
 */
public final class JeriExport {
    private JeriExport() {}

    /**
     * An exporter for one object.
     *
     * @param host the address to listen on; what clients are told is {@link GridNetwork#advertised}
     * @param callable whether a method of this name may be called from outside
     */
    public static Exporter on(String host, Predicate<String> callable) {
        return new GuardedExport(callable, method -> new JiniFilter()).on(host, GridNetwork.advertised(host));
    }

    /**
     * An exporter for one object whose methods all may be called.
     *
     * @param host the address to listen on; what clients are told is {@link GridNetwork#advertised}
     * @param takesStubs whether stubs of Java's own RMI may be among a method's arguments
     * @param members throws if a member may not call the method of that name
     */
    public static Exporter on(String host, Predicate<String> takesStubs, BiConsumer<Member, String> members) {
        return new GuardedExport(
                        method -> true,
                        method -> takesStubs.test(method) ? JiniFilter.withStubs() : new JiniFilter(),
                        members)
                .on(host, GridNetwork.advertised(host));
    }

    /**
     * The same without stubs of RMI, at an endpoint that there is.
     *
     * @param id by which callers know it
     */
    public static Exporter on(TcpServerEndpoint endpoint, Uuid id, BiConsumer<Member, String> members) {
        return new GuardedExport(method -> true, method -> new JiniFilter(), members).on(endpoint, id);
    }

    /**
     * An exporter for a listener that only wants to know that it was called: all arguments are null, whatever the caller
     * sent stays unread.
     */
    public static Exporter forNudges(String host, String method) {
        return new GuardedExport(method::equals, null).on(host, GridNetwork.advertised(host));
    }
}
