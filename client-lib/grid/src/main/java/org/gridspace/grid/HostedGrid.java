package org.gridspace.grid;

import java.rmi.RemoteException;
import java.util.function.BiConsumer;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;

/** A grid for whoever runs its workers, too, and so is the first to know when none can run. Programs need not know it. */
public interface HostedGrid extends Grid {
    /**
     * The grid of a space that is at hand, with workers that are this program's own.
     *
     * @param network where they are
     * @throws GridUnavailable if it can't be reached
     */
    static HostedGrid connect(RemoteSpace space, GridNetwork network) {
        return ConnectedGrid.connect(space, network, ProgramTravel.LOCAL);
    }

    /**
     * The grid around a space that is at hand, without workers but this program.
     *
     * @param onCode hears of each task's code, by its hash, and of the loader of the program's own classes behind it, before the task is sent
     * @throws GridUnavailable if it can't be reached
     */
    static HostedGrid around(RemoteSpace space, BiConsumer<String, ClassLoader> onCode) {
        try {
            return new ConnectedGrid(space, space.client(), onCode, null, ProgramTravel.NEAR);
        } catch (RemoteException e) {
            throw new GridUnavailable("the space can't be reached: " + e.getMessage(), e);
        }
    }

    /** The grid is closed and its space about to end: nothing more is asked of that. */
    void forgetSpace();

    /** Nothing will run here any more: unfinished tasks fail with this, and further ones are rejected because of it. */
    void breakOff(GridException why);
}
