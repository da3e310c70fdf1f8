package org.gridspace.verify.client;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.session.Routes;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;

/**
 * A client that is killed before it confirms what it took: it takes all there is in some spaces, says TAKEN, and waits for its end. Arguments: the
 * tracker, the lease of its sessions in milliseconds, and the spaces' names.
 */
public final class DoomedProgram {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private DoomedProgram() {}

    /** Never returns, unless something is wrong. */
    public static void main(String[] args) throws Exception {
        PrintStream told = System.out;
        System.setOut(System.err); // nothing else may come in between
        var machine = LeasedMachine.silent(Long.parseLong(args[1]));
        try (GridDiscovery discovery = GridDiscovery.open(GridNetwork.loopback(TrackerAddress.parse(args[0])))) {
            for (String name : List.of(args).subList(2, args.length)) {
                RemoteSpace space =
                        discovery.awaitSpace(name, PATIENCE).orElseThrow().proxy();
                Routes.simulate(space.address().spaceId(), machine);
                Collection<?> taken = space.take(
                        Collections.singletonList(new Thing()), null, PATIENCE.toMillis(), Integer.MAX_VALUE);
                if (taken.isEmpty()) {
                    throw new IllegalStateException(name + " is empty");
                }
            }
        }
        told.println("TAKEN");
        new CountDownLatch(1).await();
    }
}
