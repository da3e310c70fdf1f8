package org.gridspace.river.activation;

import java.rmi.RemoteException;

/** Stand-in for an RMI group of activatable objects. No instance ever exists. */
public abstract class ActivationGroup {
    private ActivationGroup() {}

    /** Always throws, because there is no activation system. */
    public static ActivationSystem getSystem() throws ActivationException {
        throw new ActivationException("RMI activation is not supported by Gridspace");
    }

    /** Always throws, because no object is ever active. */
    public static boolean inactiveObject(ActivationID id) throws ActivationException, RemoteException {
        throw new UnknownObjectException("RMI activation is not supported by Gridspace");
    }
}
