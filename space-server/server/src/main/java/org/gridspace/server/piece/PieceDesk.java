package org.gridspace.server.piece;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.client.session.Endpoint;
import org.gridspace.client.session.PieceLine;
import org.gridspace.server.memory.Errors;
import org.gridspace.vocabulary.PieceName;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.PieceRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Does what is asked about pieces, for all spaces of a host, on a few threads of its own: hashing and disks keep nobody else waiting. Other hosts have threads of theirs, which wait for no host in turn: so two hosts
 * that tell each other something can't block each other. Its folder is made when it's needed. Thread-safe.
 */
public final class PieceDesk implements AutoCloseable {
    private static final Logger LOG = System.getLogger(PieceDesk.class.getName());
    private static final int THREADS_FOR_CLIENTS = 4;
    private static final int THREADS_FOR_HOSTS = 2;
    private static final long IDLE_SECONDS = 10;
    private static final long TIDY_MINUTES = 5;

    private final @Nullable Path kept;
    private final ScheduledThreadPoolExecutor forClients = threads(THREADS_FOR_CLIENTS);
    private final ScheduledThreadPoolExecutor forHosts = threads(THREADS_FOR_HOSTS);
    private final Absentees absentees = new Absentees(System::nanoTime);
    private @Nullable PieceFolder folder; // guarded by this, as the next
    private @Nullable PieceShelf shelf;
    /** Written under the lock. */
    private volatile boolean closed;

    /** @param kept where pieces outlive the process; null if they don't */
    public PieceDesk(@Nullable Path kept) {
        this.kept = kept;
        if (kept != null && Files.isDirectory(kept)) {
            forHosts.execute(this::openEarly); // what is there has to go some day, whether or not anybody asks
        }
    }

    private static ScheduledThreadPoolExecutor threads(int most) {
        var threads = new ScheduledThreadPoolExecutor(most, task -> {
            var thread = new Thread(task, "gridspace-pieces");
            thread.setDaemon(true);
            return thread;
        });
        threads.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        threads.allowCoreThreadTimeOut(true);
        threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return threads;
    }

    private void openEarly() {
        try {
            shelf();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the pieces in " + kept + " can't be read", e);
        }
    }

    private synchronized PieceShelf shelf() throws IOException {
        PieceShelf present = shelf;
        if (closed) {
            throw new IOException("the host ends");
        }
        if (present == null) {
            PieceFolder its = folder == null ? PieceFolder.open(kept) : folder;
            folder = its;
            present = new PieceShelf(its.path(), System::nanoTime, its::freeBytes);
            shelf = present;
            forHosts.scheduleWithFixedDelay(present::tidy, TIDY_MINUTES, TIDY_MINUTES, TimeUnit.MINUTES);
        }
        return present;
    }

    /** What one connection says. Its requests come one at a time. */
    public final class Visitor implements AutoCloseable {
        private final Executor threads;
        private final OtherHosts others;

        private Visitor(Executor threads, Supplier<List<Endpoint>> others) {
            this.threads = threads;
            this.others = new OtherHosts(others, absentees, PieceLine::amongHosts, System::nanoTime);
        }

        /** Does what is asked, soon; the answer comes on a thread of the desk's, or on this one if the host ends. */
        public void ask(PieceRequest request, Consumer<Reply> receiver) {
            try {
                threads.execute(() -> receiver.accept(answer(request)));
            } catch (RejectedExecutionException e) {
                receiver.accept(ending(request));
            }
        }

        /** Whatever happens there is an answer: somebody waits for it, and a pool keeps problems to itself. */
        @SuppressWarnings("checkstyle:IllegalCatch")
        private Reply answer(PieceRequest request) {
            try {
                Reply reply = reply(request);
                return closed ? ending(request) : reply; // others may not have heard of it any more
            } catch (NoRoom e) {
                return refused(request, String.valueOf(e.getMessage()));
            } catch (IOException | RuntimeException e) {
                if (closed) {
                    return ending(request);
                }
                LOG.log(Level.WARNING, "a piece can't be kept or read", e);
                return refused(request, "the host can't keep or read pieces: " + e);
            } catch (Error e) {
                Errors.tell(e);
                return refused(request, "the host has failed: " + e);
            }
        }

        private static Reply refused(PieceRequest request, String why) {
            return new Reply.Refused(request.sequence(), Refusal.LIMIT, why);
        }

        /** Another host may do it. */
        private static Reply ending(PieceRequest request) {
            return new Reply.Refused(request.sequence(), Refusal.UNREACHABLE, "the host ends");
        }

        private Reply reply(PieceRequest request) throws IOException {
            PieceShelf here = shelf();
            long sequence = request.sequence();
            if (request instanceof PieceRequest.Find find) {
                List<PieceName> missing = here.missing(find.names());
                others.tell(host -> new Pushing(here, host).find(find.names()));
                return new Reply.PiecesMissing(sequence, missing);
            } else if (request instanceof PieceRequest.Put put) {
                return put(here, put);
            } else if (request instanceof PieceRequest.Get get) {
                return get(here, get);
            }
            if (request instanceof PieceRequest.Drop drop) {
                here.drop(drop.names());
                others.tellOnce(host -> host.ask(number -> new PieceRequest.Drop(number, drop.names()))
                        .answer());
                return new Reply.Done(sequence);
            }
            return new Reply.Refused(sequence, Refusal.BAD_REQUEST, "not a host's business");
        }

        private Reply put(PieceShelf here, PieceRequest.Put put) throws IOException {
            if (!PieceName.of(put.bytes()).equals(put.name())) {
                return new Reply.Refused(put.sequence(), Refusal.BAD_REQUEST, "a piece under another piece's name");
            }
            here.put(put.name(), put.bytes());
            others.tell(host -> host.ask(number -> new PieceRequest.Put(number, put.name(), put.bytes()))
                    .answer());
            return new Reply.Done(put.sequence());
        }

        /** What isn't here may be at another host: this one has come later, or lost its disk. It's gone only if all of them say so. */
        private Reply get(PieceShelf here, PieceRequest.Get get) throws IOException {
            PieceName name = get.name();
            IOException problem = null;
            try {
                byte[] own = here.get(name);
                if (own != null) {
                    return new Reply.PieceIs(get.sequence(), own);
                }
            } catch (IOException e) {
                problem = e; // of this host's disk, and of no other's
            }
            OtherHosts.Heard<Reply> heard = others.ask(
                    host -> host.ask(number -> new PieceRequest.Get(number, name))
                            .answer(),
                    reply -> isPiece(reply, name));
            for (Reply reply : heard.answers()) {
                if (reply instanceof Reply.PieceIs found && isPiece(found, name)) {
                    copy(here, name, found.bytes());
                    return new Reply.PieceIs(get.sequence(), found.bytes());
                }
            }
            if (problem != null) {
                throw problem;
            }
            return heard.unheard().isEmpty()
                    ? new Reply.PiecesMissing(get.sequence(), List.of(name))
                    : new Reply.Refused(
                            get.sequence(),
                            Refusal.UNREACHABLE,
                            "piece " + name + " isn't here, and out of reach is " + heard.unheard());
        }

        private static boolean isPiece(Reply reply, PieceName name) {
            return reply instanceof Reply.PieceIs found
                    && PieceName.of(found.bytes()).equals(name);
        }

        private static void copy(PieceShelf here, PieceName name, byte[] piece) {
            try {
                here.copy(name, piece);
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "a piece stays at another host only: " + e.toString());
            }
        }

        /** The connection has ended. */
        @Override
        public void close() {
            try {
                threads.execute(others::close);
            } catch (RejectedExecutionException e) {
                others.close();
            }
        }
    }

    /** A client has come. @param others where the other hosts of its space are */
    public Visitor visitor(Supplier<List<Endpoint>> others) {
        return new Visitor(forClients, others);
    }

    /** Another host of a space has come, which tells the others itself. */
    public Visitor hostVisitor() {
        return new Visitor(forHosts, List::of);
    }

    /** Ends; pieces that aren't kept go. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        forClients.shutdownNow();
        forHosts.shutdownNow();
        synchronized (this) {
            try {
                if (folder != null) {
                    folder.close();
                }
            } catch (IOException e) {
                LOG.log(Level.WARNING, "pieces are left behind", e);
            }
        }
    }
}
