package org.gridspace.verify.simulation;

import org.gridspace.client.RemoteSpace;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Recorder;
import org.gridspace.verify.history.Result;

/** What a client has around it. */
interface Setting {
    World world();

    Recorder recorder();

    Numbers numbers();

    Taste taste();

    Holders holders();

    /** A machine in the same network. */
    SimulatedMachine newMachine();

    /** The space's proxy as it is found on that machine. */
    RemoteSpace spaceFor(SimulatedMachine machine);

    /** A client is gone, or has lost it, and the session isn't gone. */
    void orphaned(long session);

    /** The space has confirmed the end of a session. */
    void leftInOrder(long session);

    /** For how long a client has to live so that all that it was given while the space was away is its own; 0 if it wasn't. */
    long unsettledMillis();

    /** A client has its answer to what it asked then. */
    void answered(Client client, long askedMillis, Action question, Result answer);
}
