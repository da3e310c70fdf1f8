package org.gridspace.client;

import com.sun.jini.outrigger.AdminIterator;
import com.sun.jini.outrigger.JavaSpaceAdmin;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.rmi.RemoteException;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.entry.Entry;
import net.jini.core.transaction.Transaction;
import net.jini.core.transaction.TransactionException;
import net.jini.space.JavaSpace;
import org.jspecify.annotations.Nullable;

/**
 * The administration of a space, as River's service browser uses it: where it is registered, what is in it, and its end. Two are equal if they are
 * of the same space. Thread-safe.
 *
 * <p><b>Who may.</b> As long as no keys are configured everybody who can reach the space, which without {@code --insecure-network} is everybody on this
 * machine: it asks for no more than writing and taking entries does. What is changed lasts until the space's process ends.
 *
 * <p>The methods of {@code JoinAdmin} and {@code DestroyAdmin} call the host over JERI: the one that the space's proxy knows, and if nobody is there any more the one that leads
 * the space now. Attributes may be of any class. Contents are read by this process as any other match set.
 */
final class SpaceAdmin implements JavaSpaceAdmin, Serializable {
    private static final long serialVersionUID = 1L;

    private final RemoteSpace space;
    private final @Nullable SpaceControl control;

    SpaceAdmin(RemoteSpace space, @Nullable SpaceControl control) {
        this.space = space;
        this.control = control;
    }

    private <T> T ask(HostCalls.Call<T> call) throws RemoteException {
        if (control != null) {
            try {
                return call.on(control);
            } catch (RemoteException e) {
                if (!HostCalls.wasHeardByNobody(e)) {
                    throw e;
                }
            }
        }
        return HostCalls.make(call, space);
    }

    private void tell(Order order) throws RemoteException {
        ask(host -> {
            order.to(host);
            return host;
        });
    }

    /** A call without an answer. */
    private interface Order {
        void to(SpaceControl host) throws RemoteException;
    }

    @Override
    public JavaSpace space() {
        return space;
    }

    @Override
    public AdminIterator contents(@Nullable Entry template, @Nullable Transaction transaction)
            throws TransactionException, RemoteException {
        return contents(template, transaction, USE_DEFAULT);
    }

    /**
     * What is in the space.
     *
     * @param template null: everything
     * @param fetchSize how many entries to fetch at a time, a hint; {@link #USE_DEFAULT} or above 0
     */
    @Override
    public AdminIterator contents(@Nullable Entry template, @Nullable Transaction transaction, int fetchSize)
            throws TransactionException, RemoteException {
        if (fetchSize <= 0 && fetchSize != USE_DEFAULT) {
            throw new IllegalArgumentException("a fetch size of " + fetchSize);
        }
        return SpaceContents.open(space, template, transaction);
    }

    /** Ends the host and with it the space, shortly after this has returned. */
    @Override
    public void destroy() throws RemoteException {
        tell(host -> host.destroy());
    }

    @Override
    public Entry[] getLookupAttributes() throws RemoteException {
        return ask(Attributes::of);
    }

    @Override
    public void addLookupAttributes(Entry[] attributes) throws RemoteException {
        tell(host -> Attributes.add(host, attributes));
    }

    @Override
    public void modifyLookupAttributes(Entry[] templates, Entry[] attributes) throws RemoteException {
        tell(host -> Attributes.modify(host, templates, attributes));
    }

    @Override
    public String[] getLookupGroups() throws RemoteException {
        return ask(SpaceControl::getLookupGroups);
    }

    @Override
    public void addLookupGroups(String[] groups) throws RemoteException {
        tell(host -> host.addLookupGroups(groups));
    }

    @Override
    public void removeLookupGroups(String[] groups) throws RemoteException {
        tell(host -> host.removeLookupGroups(groups));
    }

    @Override
    public void setLookupGroups(String[] groups) throws RemoteException {
        tell(host -> host.setLookupGroups(groups));
    }

    @Override
    public LookupLocator[] getLookupLocators() throws RemoteException {
        return ask(SpaceControl::getLookupLocators);
    }

    @Override
    public void addLookupLocators(LookupLocator[] locators) throws RemoteException {
        tell(host -> host.addLookupLocators(locators));
    }

    @Override
    public void removeLookupLocators(LookupLocator[] locators) throws RemoteException {
        tell(host -> host.removeLookupLocators(locators));
    }

    @Override
    public void setLookupLocators(LookupLocator[] locators) throws RemoteException {
        tell(host -> host.setLookupLocators(locators));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SpaceAdmin admin && admin.space.equals(space);
    }

    @Override
    public int hashCode() {
        return space.hashCode();
    }

    @Override
    public String toString() {
        return "administration of " + space;
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        if (space == null) {
            throw new InvalidObjectException("an administration without a space");
        }
    }
}
