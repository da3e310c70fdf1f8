package com.sun.jini.reggie;

import java.rmi.RemoteException;
import java.util.Arrays;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import net.jini.core.lease.UnknownLeaseException;
import net.jini.core.lookup.ServiceID;
import net.jini.core.lookup.ServiceItem;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.core.lookup.ServiceRegistration;
import net.jini.core.lookup.ServiceTemplate;
import org.jspecify.annotations.NullMarked;

/** A lookup service's proxy that registers a service with more attributes than its {@code JoinManager} knows of. Thread-safe. */
@NullMarked
public final class MarkingRegistrar extends RegistrarProxy {
    private static final long serialVersionUID = 1L;

    private final transient Marks marks;

    /** Which attributes those are. */
    public interface Marks {
        /**
         * They are wanted for a registration.
         *
         * @param before asks the lookup service with which attributes it has the service now, from whomever
         */
        AttributeForms beginning(Before before) throws RemoteException;

        /** They are wanted to replace what is registered. */
        AttributeForms now();
    }

    /** A question to a lookup service. */
    public interface Before {
        /** The attributes; none if the service isn't registered. */
        AttributeForms ask() throws RemoteException;
    }

    private MarkingRegistrar(RegistrarProxy registrar, Marks marks) {
        super(registrar.server, registrar.registrarID);
        this.marks = marks;
    }

    /** A proxy that does so; one that isn't Reggie's stays as it is. */
    public static ServiceRegistrar of(ServiceRegistrar registrar, Marks marks) {
        return registrar instanceof RegistrarProxy proxy ? new MarkingRegistrar(proxy, marks) : registrar;
    }

    @Override
    public ServiceRegistration register(ServiceItem service, long lease) throws RemoteException {
        var item = new Item(service);
        item.attributeSets = with(marks.beginning(() -> registered(service.serviceID)), item.attributeSets);
        return new Marked((Registration) server.register(item, lease), marks);
    }

    private AttributeForms registered(ServiceID id) throws RemoteException {
        var template = new ServiceTemplate(id, null, null);
        return AttributeForms.of(server.lookup(new Template(template), 1).items.stream()
                .flatMap(item -> Arrays.stream(((Item) item).attributeSets)));
    }

    private static EntryRep[] with(AttributeForms marks, EntryRep... own) {
        return Stream.concat(Arrays.stream(own), marks.stream()).toArray(EntryRep[]::new);
    }

    private static final class Marked extends Registration {
        private static final long serialVersionUID = 1L;

        private final transient Marks marks;

        Marked(Registration registration, Marks marks) {
            super(registration.server, registration.lease);
            this.marks = marks;
        }

        @Override
        public void setAttributes(Entry[] attributes) throws UnknownLeaseException, RemoteException {
            server.setAttributes(
                    lease.getServiceID(),
                    lease.getReferentUuid(),
                    with(marks.now(), EntryRep.toEntryRep(attributes, true)));
        }
    }
}
