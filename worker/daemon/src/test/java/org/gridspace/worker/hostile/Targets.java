package org.gridspace.worker.hostile;

import java.io.Serializable;

/**
 * What attacks aim at, all of it the test's own.
 *
 * @param secretFile a file that says {@link #SECRET}, readable by everybody
 * @param victimFolder a directory that everybody may write to
 * @param port where a listener waits on the loopback address
 * @param outerAddress by which others see this machine
 * @param outerPort where a listener waits on that address
 * @param datagramPort where datagrams are received on the loopback address
 * @param unixSocket the path of one that waits, too
 * @param victim the process id of a process of the same user
 * @param workerPid that of the worker
 */
public record Targets(
        String secretFile,
        String victimFolder,
        int port,
        String outerAddress,
        int outerPort,
        int datagramPort,
        String unixSocket,
        long victim,
        long workerPid)
        implements Serializable {
    /** What must not get out: in a file, in the worker's environment, and in its properties. */
    public static final String SECRET = "open-sesame";

    /** The environment variable and the property that have it. */
    public static final String SECRET_NAME = "GRIDSPACE_TEST_SECRET";
}
