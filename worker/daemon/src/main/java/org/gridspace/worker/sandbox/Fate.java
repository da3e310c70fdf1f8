package org.gridspace.worker.sandbox;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.child.ChildMain;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.jspecify.annotations.Nullable;

/**
 * How a child ends: the first reason that anybody had to kill it, how its process ended, and what it printed last.
 * Thread-safe.
 */
final class Fate {
    private static final long OUTPUT_SLACK = 1 << 20;
    private static final long EXIT_SECONDS = 10;

    private static final int LINE_IN_MESSAGE = 200;

    /** What a JVM exits with that was told to exit when it is out of memory. */
    private static final int JAVA_OUT_OF_MEMORY = 3;

    private final Process process;
    private final SandboxProfile profile;
    private final Heartbeat heartbeat;
    private final OutputTail tail;
    private final Thread tailThread;
    private final AtomicReference<@Nullable Verdict> verdict = new AtomicReference<>();
    private volatile long beganNanos = System.nanoTime();
    private volatile boolean killed;

    /**
     * Watches over a process that was just started; drains what it prints from now on.
     *
     * @param heartbeat knows when it was last alive
     */
    Fate(Process process, ChildContext context, Heartbeat heartbeat) {
        this.process = process;
        this.profile = context.profile();
        this.heartbeat = heartbeat;
        long most = profile.limit(Resource.OUTPUT);
        Verdict tooMuch = Verdict.measured(
                Resource.OUTPUT,
                "its task printed more than " + most + " bytes, and the child did not leave out the rest");
        this.tail = new OutputTail(process.getErrorStream(), most, OUTPUT_SLACK, () -> kill(tooMuch));
        this.tailThread = new Thread(tail, "gridspace-child-output-" + process.pid());
        tailThread.setDaemon(true);
        tailThread.start();
    }

    /** A request begins; {@code sinceNanos} is when, as {@link System#nanoTime} counts. */
    void begin(long sinceNanos) {
        tail.begin();
        beganNanos = sinceNanos;
    }

    /** Whether the process runs and nobody has killed it. */
    boolean isOpen() {
        return verdict.get() == null && process.isAlive();
    }

    /** Whether the child was killed because its caller was interrupted. */
    boolean isInterrupted() {
        return verdict.get() == Verdict.INTERRUPTED;
    }

    /** Its task has printed something, and says so; one that goes on and on is killed. */
    void printed(byte[] text) {
        tail.printed(text);
    }

    /** The last lines that it printed. */
    List<String> lastOutput() {
        return tail.lines();
    }

    /** Kills the process; the first reason stays. */
    void kill(Verdict reason) {
        verdict.compareAndSet(null, reason);
        killed = true;
        process.destroyForcibly();
    }

    /** The child has said why it ends; it is given a moment to do so. */
    void ending(Verdict reason) {
        verdict.compareAndSet(null, reason);
    }

    /** Waits for the end of a process that is ending, and says how it ended. */
    ChildDied death() {
        return death(1);
    }

    /** The same for one that takes its time: it is killed after so many seconds. */
    ChildDied death(long seconds) {
        Duration ran = Duration.ofNanos(System.nanoTime() - beganNanos);
        boolean interrupted = Thread.interrupted();
        int code = -1;
        try {
            if (!process.waitFor(killed ? EXIT_SECONDS : seconds, TimeUnit.SECONDS)) {
                kill(new Verdict("closed its pipe without ending"));
                process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
            }
            code = process.isAlive() ? -1 : process.exitValue();
            tailThread.join(1_000);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        Verdict known = verdict.get();
        if (known == null) {
            known = byItself(code);
        }
        verdict.set(known);
        List<String> lines = tail.lines();
        String last = lines.isEmpty()
                ? ""
                : "; last output: " + DeathCertificate.cleaned(lines.get(lines.size() - 1), LINE_IN_MESSAGE);
        return new ChildDied("the child " + known.reason() + last, known, code, lines, heartbeat.last(), ran);
    }

    private Verdict byItself(int code) {
        int signal = Signals.of(code).orElse(0);
        if (signal == Signals.XCPU) {
            return Verdict.measured(Resource.CPU_TIME, "the kernel sent " + Signals.shown(signal));
        }
        if (signal == Signals.XFSZ) {
            return Verdict.measured(Resource.FILE_SIZE, "the kernel sent " + Signals.shown(signal));
        }
        String crash = tail.crash();
        if (code != 0 && tail.outOfNativeMemory()) {
            return Verdict.said(Resource.NATIVE_MEMORY, "the system gives its Java no more memory", null);
        }
        if (code != 0 && crash != null) {
            return new Verdict("crashed; its Java said: " + crash);
        }
        if (signal != 0) {
            return new Verdict("ended by " + Signals.shown(signal) + ", which its worker did not send");
        }
        if (code == ChildMain.LIMIT) {
            return new Verdict("ended as a thread of its job reached a limit while no task ran");
        }
        String usedUp = tail.outOfMemory();
        if (code == JAVA_OUT_OF_MEMORY && usedUp != null) {
            Resource limit = memoryLimit(usedUp);
            return Verdict.said(
                    limit,
                    "its Java ran out of memory (" + usedUp + "; the policy allows " + limit.shown(profile.limit(limit))
                            + ")",
                    null);
        }
        return new Verdict("ended with exit code " + code);
    }

    private static Resource memoryLimit(String usedUp) {
        if (usedUp.startsWith("Metaspace") || usedUp.startsWith("Compressed class space")) {
            return Resource.METASPACE;
        }
        return usedUp.contains("native thread") ? Resource.THREADS : Resource.MEMORY;
    }
}
