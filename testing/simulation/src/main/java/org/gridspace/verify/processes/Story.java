package org.gridspace.verify.processes;

import java.io.IOException;
import java.util.List;

/** What happens in one round. Confined to one thread. */
interface Story {
    /**
     * Lives through it.
     *
     * @return how long each client wasn't served, in milliseconds
     * @throws NotServed if somebody isn't any more
     */
    List<Long> run() throws IOException, InterruptedException;
}
