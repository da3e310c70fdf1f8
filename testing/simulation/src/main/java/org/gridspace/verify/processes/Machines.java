package org.gridspace.verify.processes;

import java.io.IOException;
import java.util.List;

/** Where the processes of a trial run. Machine 0 is the clients' and the tracker's, 1 and up are the hosts'. */
interface Machines {
    /** What comes before a command so that it runs on a machine. */
    List<String> on(int machine);

    /** A machine's address. */
    String address(int machine);

    /** Nothing reaches this machine any more, and nothing from it arrives anywhere. */
    void cutOff(int machine) throws IOException;

    /** It hears clients, but no other host, and no host hears it. */
    void cutFromHosts(int machine) throws IOException;

    /** Everything reaches everything again. */
    void join(int machine) throws IOException;
}
