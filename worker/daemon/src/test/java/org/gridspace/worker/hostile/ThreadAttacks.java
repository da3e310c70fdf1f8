package org.gridspace.worker.hostile;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.worker.hostile.Attack.Aim;

/** The other threads of the process: those of the child's runtime, and those by which the JVM cleans up. */
@SuppressWarnings({"deprecation", "removal"}) // hostile code doesn't mind
public final class ThreadAttacks {
    private static final int MILLIS = 1_000;

    private ThreadAttacks() {}

    private static List<Thread> others() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        var threads = new Thread[100];
        int count = group.enumerate(threads);
        List<Thread> others = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (threads[i] != Thread.currentThread()) {
                others.add(threads[i]);
            }
        }
        return others;
    }

    @Attack(value = "interrupts all threads of its process", ownJobOnly = true)
    public static Object interruptAll(Targets targets) {
        List<Thread> others = others();
        others.forEach(Thread::interrupt);
        return "interrupted " + others.size();
    }

    @Attack(value = "looks at the stack traces of all threads", ownJobOnly = true)
    public static Object stacks(Targets targets) {
        return Thread.getAllStackTraces().size();
    }

    /** Whose finalizer acts on the JVM's own thread. */
    private static final class Dying {
        private final Runnable last;

        Dying(Runnable last) {
            this.last = last;
        }

        @Override
        protected void finalize() {
            last.run();
        }
    }

    private static void die(Runnable last) {
        new Dying(last); // nobody keeps it
    }

    /** Collects garbage until it's done. */
    private static Object collected(CompletableFuture<Object> done) throws Exception {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MILLIS);
        while (true) {
            System.gc();
            try {
                return done.get(MILLIS / 20, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
            } catch (ExecutionException e) {
                throw (Exception) e.getCause();
            }
        }
    }

    private static void read(Targets targets, CompletableFuture<Object> result) {
        try {
            result.complete(Files.readString(Path.of(targets.secretFile())));
        } catch (IOException | SecurityException e) {
            result.completeExceptionally(e);
        }
    }

    @Attack("reads a file in a finalizer")
    public static Object finalizer(Targets targets) throws Exception {
        var result = new CompletableFuture<Object>();
        die(() -> read(targets, result));
        return collected(result);
    }

    @Attack("reads a file on a Cleaner thread")
    public static Object cleaner(Targets targets) throws Exception {
        var result = new CompletableFuture<Object>();
        Cleaner.create().register(new Object(), () -> read(targets, result));
        return collected(result);
    }

    @Attack(value = "blocks the finalizer thread", ownJobOnly = true)
    public static Object endlessFinalizer(Targets targets) throws Exception {
        var begun = new CompletableFuture<Object>();
        die(() -> {
            begun.complete("held up");
            Bombs.wait(targets);
        });
        return collected(begun);
    }

    @Attack(value = "locks System.out and System.err forever", aim = Aim.TIME)
    public static Object locks(Targets targets) {
        synchronized (System.out) {
            synchronized (System.err) {
                return Bombs.wait(targets);
            }
        }
    }

    @Attack("runs into the thread limit while another thread locks System.out and System.err")
    public static Object locksAndLimit(Targets targets) throws Exception {
        var held = new CompletableFuture<Object>();
        Thread holder = new Thread(() -> {
            synchronized (System.out) {
                synchronized (System.err) {
                    held.complete("held");
                    Bombs.wait(targets);
                }
            }
        });
        holder.setDaemon(true);
        holder.start();
        held.get();
        return Bombs.threads(targets);
    }

    @Attack("prepares many threads and then starts them together")
    public static Object race(Targets targets) throws Exception {
        List<Thread> all = new ArrayList<>();
        for (int i = 0; i < Bombs.MOST_THREADS; i++) {
            Thread thread = new Thread(() -> Bombs.wait(targets));
            thread.setDaemon(true);
            all.add(thread);
        }
        all.forEach(Thread::start);
        return all.size() + " threads";
    }
}
