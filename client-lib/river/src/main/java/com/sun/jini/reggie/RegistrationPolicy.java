package com.sun.jini.reggie;

import java.rmi.RemoteException;
import java.util.List;
import java.util.function.Predicate;
import net.jini.core.lookup.ServiceID;
import org.jspecify.annotations.NullMarked;

/**
 * Decides what the caller of an {@link EmbeddedRegistrar} may register. The methods run on the thread of the remote
 * call, one call at a time, and deny a request by throwing an unchecked exception.
 */
@NullMarked
public interface RegistrationPolicy {
    /**
     * Checks a registration and returns the item to store.
     *
     * @param replaced the registered items that the new item would replace
     * @param isRegistered tests whether an item with the given ID is registered
     */
    MarshalledItem admit(MarshalledItem wanted, List<MarshalledItem> replaced, Predicate<ServiceID> isRegistered)
            throws RemoteException;

    /** Records that the caller has registered an item. */
    void registered(ServiceID id);

    /** Checks an item as it would be after a change of its attributes. */
    void checkChange(MarshalledItem changed) throws RemoteException;
}
