package org.gridspace.server.log;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Outcome;

/**
 * Puts commands into the order in which they are applied, on every replica of a space. Who submits stamps them with space time;
 * the log drives one {@link Replica} and tells the submitter what came of it. Everything here and all callbacks happen on the
 * space's one thread.
 *
 * <p>Commands are applied in the order of their submission. What was submitted and not applied when the log says {@link
 * Replica#follows} has an unknown fate: it is applied later, before anything that is submitted from then on, or never; its receiver
 * isn't called. Only the receipts in the engine's sessions tell which it was.
 */
public interface CommandLog extends AutoCloseable {
    /** The state machine that the log drives. Its methods mustn't throw. */
    interface Replica {
        /** Applies a command at its stamp. The same commands come in the same order on every replica. */
        Outcome apply(Command command, long nowMillis);

        /** The state as it is now. Quick: the space does nothing else meanwhile. */
        Image image();

        /**
         * Replaces the state by one that an image holds.
         *
         * @throws IOException if it can't be read or isn't one; the state is then what it was
         */
        void restore(InputStream image) throws IOException;

        /** The same with an engine that was made of an image, if this replica's owner has had that done. */
        default void adopt(SpaceEngine restored) {
            throw new UnsupportedOperationException("this replica's state is no engine");
        }

        /** Commands can be submitted: everything that could have been acknowledged earlier has been applied. */
        void leads();

        /** Commands can't be submitted any more; those that were and haven't been applied have an unknown fate. */
        void follows();

        /** The space's level, as far as commands have been applied here. */
        default int level() {
            return 1;
        }

        /** Whoever keeps a replica can follow the space to this level, which is higher than its own. Only while this one leads. */
        default void rise(int level) {}

        /** Who keeps replicas now, as far as it is known here. */
        void members(List<Member> members);
    }

    /** A state at one moment, which doesn't change. */
    @FunctionalInterface
    interface Image {
        /** Writes it, on any thread. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * One that keeps a replica.
     *
     * @param host where clients find it
     * @param port where clients find it
     * @param leads whether it leads, as far as it is known
     */
    record Member(String host, int port, boolean leads) {}

    /**
     * Room on a disk, in bytes.
     *
     * @param free how much there is
     * @param size how much there is altogether; 0 without a disk
     */
    record Disk(long free, long size) {
        /** Nothing is kept on one. */
        public static final Disk NONE = new Disk(0, 0);

        /** Where a directory lies; {@link #NONE} if that can't be asked, as where a policy of an earlier release doesn't allow it. */
        public static Disk of(Path directory) {
            try {
                FileStore store = Files.getFileStore(directory);
                return new Disk(store.getUsableSpace(), store.getTotalSpace());
            } catch (IOException | SecurityException e) {
                return NONE;
            }
        }
    }

    /** Where the outcome of one command goes. */
    @FunctionalInterface
    interface Receiver {
        /** The command was applied at this stamp. */
        void applied(Outcome outcome, long nowMillis);
    }

    /** Makes a log. */
    @FunctionalInterface
    interface Maker {
        /**
         * A log for a replica, not started.
         *
         * @param thread runs tasks on the space's one thread, in their order
         * @param clientPort where clients find the replica
         * @throws IOException if it can't be made, or what is kept of it can't be trusted
         */
        CommandLog make(Replica replica, Executor thread, int clientPort) throws IOException;
    }

    /** From here on the replica is driven. */
    void start();

    /**
     * Submits a command; allowed while the replica leads.
     *
     * @param command what to do; it belongs to the log from here on
     * @param nowMillis its stamp in space time, never less than that of an earlier one
     * @param receiver called once the command was applied, maybe before this returns
     */
    void submit(Command command, long nowMillis, Receiver receiver);

    /**
     * Does something when it is certain that this replica still led when it was asked, with everything applied here that had been
     * acknowledged by then: an answer from its state is then as good as one through the log. Never does it if that isn't so. Allowed
     * while the replica leads; maybe done before this returns.
     */
    void confirm(Runnable task);

    /** Whether sessions outlive this process. */
    boolean isDurable();

    /** How much room there is where the log is kept. */
    default Disk disk() {
        return Disk.NONE;
    }

    /** Ends the log; nothing is called any more. */
    @Override
    void close();
}
