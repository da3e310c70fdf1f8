package org.gridspace.jeri;

import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.lang.reflect.Method;
import java.rmi.Remote;
import java.rmi.server.ExportException;
import java.util.Collection;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jini.core.constraint.InvocationConstraints;
import net.jini.export.Exporter;
import net.jini.id.Uuid;
import net.jini.io.context.ClientHost;
import net.jini.jeri.BasicILFactory;
import net.jini.jeri.BasicInvocationDispatcher;
import net.jini.jeri.BasicJeriExporter;
import net.jini.jeri.InboundRequest;
import net.jini.jeri.InvocationDispatcher;
import net.jini.jeri.ServerCapabilities;
import net.jini.jeri.ServerEndpoint;
import net.jini.jeri.tcp.TcpServerEndpoint;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Exports objects for JERI remote calls with restricted access. It listens on a single address (River listens on all
 * addresses, regardless of the one it is given), filters the arguments, and exposes only the methods intended for
 * remote callers. Distributed garbage collection is disabled, so the caller must keep a reference to each exported
 * object. Immutable.
 *
 * @param callable tests whether the method with the given name may be called remotely
 * @param filters creates the filter for the arguments of one call of the named method; if null, only {@code long}
 *     arguments are read and all object arguments are null
 * @param members if the identity has credentials, receives the calling member and the method name, and throws an
 *     exception to deny the call
 * @param identity the identity that accepts the calls, and with which stubs among the arguments connect
 */
public record GuardedExport(
        Predicate<String> callable,
        @Nullable Function<String, ObjectInputFilter> filters,
        BiConsumer<Member, String> members,
        Identity identity) {
    /** Creates export rules that allow calls from all members of the identity's grid. */
    public GuardedExport(
            Predicate<String> callable, @Nullable Function<String, ObjectInputFilter> filters, Identity identity) {
        this(callable, filters, (member, method) -> {}, identity);
    }

    /**
     * Returns an exporter for one object that listens on the default port of {@code host}. Callers connect to the name
     * {@code advertised}.
     */
    public Exporter on(String host, String advertised) {
        return on(endpoint(host, advertised, identity), null);
    }

    /** Returns the endpoint that listens on the default port of {@code host}. */
    public static TcpServerEndpoint endpoint(String host, String advertised, Identity identity) {
        return TcpServerEndpoint.getInstance(
                advertised,
                0,
                BoundServerSocketFactory.localClientSockets(identity),
                new BoundServerSocketFactory(host, identity));
    }

    /** Returns an exporter for one object on any kind of endpoint, with a random ID. */
    public Exporter on(ServerEndpoint endpoint) {
        return new BasicJeriExporter(endpoint, new Factory(this), false, false, null);
    }

    /**
     * Returns an exporter for one object.
     *
     * @param id the object ID that callers use, or null for a random ID that cannot be guessed
     */
    public Exporter on(TcpServerEndpoint endpoint, @Nullable Uuid id) {
        return new BasicJeriExporter(endpoint, new Factory(this), false, false, id);
    }

    private static final class Factory extends BasicILFactory {
        private final GuardedExport rules;

        Factory(GuardedExport rules) {
            super(null, null, GuardedExport.class.getClassLoader());
            this.rules = rules;
        }

        @Override
        protected InvocationDispatcher createInvocationDispatcher(
                Collection methods, Remote impl, ServerCapabilities capabilities) throws ExportException {
            return new Dispatcher(methods, capabilities, getClassLoader(), rules);
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    private static final class Dispatcher extends BasicInvocationDispatcher {
        private final GuardedExport rules;

        Dispatcher(Collection methods, ServerCapabilities capabilities, ClassLoader loader, GuardedExport rules)
                throws ExportException {
            super(methods, capabilities, null, null, loader);
            this.rules = rules;
        }

        @Override
        protected Object[] unmarshalArguments(Remote impl, Method method, ObjectInputStream in, Collection context)
                throws IOException, ClassNotFoundException {
            if (in instanceof NumericArgumentInput numbers) {
                return numbers.read(method.getParameterTypes());
            }
            var guarded = (FilteredArgumentInput) in;
            guarded.guard(Objects.requireNonNull(rules.filters).apply(method.getName()), method.getParameterTypes());
            try {
                return super.unmarshalArguments(impl, method, in, context);
            } catch (InvalidClassException e) {
                throw guarded.named(e);
            }
        }

        @Override
        protected ObjectInputStream createMarshalInputStream(
                Object impl, InboundRequest request, boolean integrity, Collection context) throws IOException {
            return rules.filters == null
                    ? new NumericArgumentInput(request.getRequestInputStream())
                    : new FilteredArgumentInput(
                            request.getRequestInputStream(), getClassLoader(), context, rules.identity);
        }

        @Override
        protected void checkAccess(Remote impl, Method method, InvocationConstraints constraints, Collection context) {
            if (!rules.callable.test(method.getName())) {
                throw new SecurityException(method.getName() + " cannot be called remotely");
            }
            if (rules.identity.isMember()) {
                rules.members.accept(caller(context), method.getName());
            }
        }

        private static Member caller(Collection<?> context) {
            return context.stream()
                    .filter(ClientHost.class::isInstance)
                    .flatMap(host -> Stream.ofNullable(Member.behind(((ClientHost) host).getClientHost())))
                    .findFirst()
                    .orElseThrow(() -> new PolicyDenied("cannot identify the caller"));
        }
    }
}
