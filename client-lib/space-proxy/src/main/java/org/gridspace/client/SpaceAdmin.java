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
 * The administration object of a space, as used by River's service browser. It controls where the space is registered,
 * lists its contents and destroys it. Two instances are equal if they administer the same space. Thread-safe.
 *
 * <p><b>Access control.</b> In a grid without credentials, anyone who can reach the space can administer it, just as
 * they can write and take entries. Without {@code --insecure-network}, that means only its own Unix user and root. Changes
 * last until the space's process exits.
 *
 * <p>The methods of {@code JoinAdmin} and {@code DestroyAdmin} call a host over JERI: first the host whose address is
 * in the space's proxy and, if that host is gone, the current leader. Attributes may be of any class. Contents are read
 * by this process like any other match set.
 */
final class SpaceAdmin implements JavaSpaceAdmin, Serializable {
    private static final long serialVersionUID = 1L;

    private final RemoteSpace space;
    private final @Nullable SpaceControl control;

    SpaceAdmin(RemoteSpace space, @Nullable SpaceControl control) {
        this.space = space;
        this.control = control;
    }

    private <T> T callHost(HostCalls.Call<T> call) throws RemoteException {
        if (control != null) {
            try {
                return call.on(control);
            } catch (RemoteException e) {
                if (!HostCalls.wasNotDelivered(e)) {
                    throw e;
                }
            }
        }
        return HostCalls.make(call, space);
    }

    private void execute(AdminCommand command) throws RemoteException {
        callHost(host -> {
            command.applyTo(host);
            return host;
        });
    }

    /** A call to the host that returns no result. */
    private interface AdminCommand {
        void applyTo(SpaceControl host) throws RemoteException;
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
     * Returns an iterator over the matching entries in the space.
     *
     * @param template the template, or null to match all entries
     * @param fetchSize a hint for the number of entries to fetch at a time; positive or {@link #USE_DEFAULT}
     */
    @Override
    public AdminIterator contents(@Nullable Entry template, @Nullable Transaction transaction, int fetchSize)
            throws TransactionException, RemoteException {
        if (fetchSize <= 0 && fetchSize != USE_DEFAULT) {
            throw new IllegalArgumentException("the fetch size must be positive or USE_DEFAULT: " + fetchSize);
        }
        return AdminContentsIterator.open(space, template, transaction);
    }

    /** Stops the host, and with it the space, shortly after this method returns. */
    @Override
    public void destroy() throws RemoteException {
        execute(host -> host.destroy());
    }

    @Override
    public Entry[] getLookupAttributes() throws RemoteException {
        return callHost(LookupAttributeEditor::of);
    }

    @Override
    public void addLookupAttributes(Entry[] attributes) throws RemoteException {
        execute(host -> LookupAttributeEditor.add(host, attributes));
    }

    @Override
    public void modifyLookupAttributes(Entry[] templates, Entry[] attributes) throws RemoteException {
        execute(host -> LookupAttributeEditor.modify(host, templates, attributes));
    }

    @Override
    public String[] getLookupGroups() throws RemoteException {
        return callHost(SpaceControl::getLookupGroups);
    }

    @Override
    public void addLookupGroups(String[] groups) throws RemoteException {
        execute(host -> host.addLookupGroups(groups));
    }

    @Override
    public void removeLookupGroups(String[] groups) throws RemoteException {
        execute(host -> host.removeLookupGroups(groups));
    }

    @Override
    public void setLookupGroups(String[] groups) throws RemoteException {
        execute(host -> host.setLookupGroups(groups));
    }

    @Override
    public LookupLocator[] getLookupLocators() throws RemoteException {
        return callHost(SpaceControl::getLookupLocators);
    }

    @Override
    public void addLookupLocators(LookupLocator[] locators) throws RemoteException {
        execute(host -> host.addLookupLocators(locators));
    }

    @Override
    public void removeLookupLocators(LookupLocator[] locators) throws RemoteException {
        execute(host -> host.removeLookupLocators(locators));
    }

    @Override
    public void setLookupLocators(LookupLocator[] locators) throws RemoteException {
        execute(host -> host.setLookupLocators(locators));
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
            throw new InvalidObjectException("the serialized SpaceAdmin has no space");
        }
    }
}
