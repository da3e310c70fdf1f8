package org.gridspace.server.engine.command;

/**
 * The levels of a space. All its replicas apply the same commands, so what comes of a command may only change where all of them change it at the same place: at
 * {@link ServiceCommand.RaiseLevel}. Below that an engine does what the release did whose level it was. A release knows all levels up to its own, as whatever was stored opens.
 *
 * <ol>
 *   <li>The first release, and how every space begins.
 *   <li>What a session took and hasn't confirmed is held while no client is attached to it. Registrations outlive sessions that end without having been closed.
 *       Templates can be for all versions of a class. There are heaps of shared objects.
 *   <li>Steps in heaps have holders, and the garbage of heaps is collected. Writes and takes are counted alike by all replicas. The log keeps requests as their messages.
 * </ol>
 */
public final class Level {
    /** That of an empty space, in every release: so each log means the same from its beginning. */
    public static final int FIRST = 1;

    /** The oldest that this release follows: the first one, for good. */
    public static final int OLDEST = FIRST;

    /** The newest that this release follows. */
    public static final int NEWEST = 3;

    private Level() {}
}
