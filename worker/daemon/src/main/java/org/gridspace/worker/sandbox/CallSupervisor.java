package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.Frame;
import org.gridspace.sandbox.runtime.protocol.FrameInput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.jspecify.annotations.Nullable;

/**
 * Reads the replies of a sandbox process, and lets the watchdog enforce the deadline of the call in progress. Confined
 * to one borrower's thread at a time; {@link #current} and {@link #check} may be called from any thread.
 */
final class CallSupervisor {
    /** The time without a value after which a ping makes the running task the last of its batch. */
    private static final long SLOW_TASK_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    private final FrameInput in;
    private final SandboxProcessContext context;
    private final ProcessLivenessTracker heartbeat;
    private final ExitState exitState;
    private final CpuTimeReader cpuTime;
    private final StackRequests stacks;
    private volatile @Nullable SandboxCall call;
    private volatile boolean isAhead;
    private @Nullable Frame unread; // the first frame of the task that a batch has left running

    interface Conversation {
        Frame run() throws IOException, SandboxProcessDiedException;
    }

    CallSupervisor(
            FrameInput in,
            SandboxProcessContext context,
            ProcessLivenessTracker heartbeat,
            ExitState exitState,
            CpuTimeReader cpuTime,
            StackRequests stacks) {
        this.in = in;
        this.context = context;
        this.heartbeat = heartbeat;
        this.exitState = exitState;
        this.cpuTime = cpuTime;
        this.stacks = stacks;
    }

    /** Returns the call in progress, or null if there is none. */
    @Nullable
    SandboxCall current() {
        return call;
    }

    /** Communicates with the process on the calling thread, under the supervision of the watchdog. */
    Frame supervise(SandboxCall next, Conversation conversation) throws SandboxProcessDiedException {
        exitState.begin(next.startNanos());
        call = next;
        context.watchdog().wake();
        try {
            Frame reply = conversation.run();
            if (!next.end()) {
                throw exitState.awaitDeath();
            }
            return reply;
        } catch (BadFrameException e) {
            throw exitState.protocolViolation(e);
        } catch (IOException e) {
            throw exitState.awaitDeath();
        } finally {
            call = null;
        }
    }

    /** Like {@link #supervise}, for a batch. The next {@link #read} returns the frame that ended the conversation. */
    void superviseBatch(SandboxCall next, Conversation conversation) throws SandboxProcessDiedException {
        heartbeat.beat();
        isAhead = true;
        try {
            unread = supervise(next, conversation);
        } finally {
            isAhead = false;
        }
    }

    /** Returns whether a batch has left a task running. */
    boolean hasUnread() {
        return unread != null;
    }

    /** Returns the next frame, after passing on any stacks and positions that precede it. */
    Frame read(int longest) throws IOException, SandboxProcessDiedException {
        Frame frame = unread != null ? unread : in.next(longest);
        unread = null;
        if (frame == null) {
            throw exitState.awaitDeath();
        }
        heartbeat.beat();
        if (frame.type() == FrameType.POSITION) {
            stacks.receivePosition(frame);
            return read(longest);
        } else if (frame.type() != FrameType.STACKS) {
            return frame;
        }
        String text = stacks.receive(frame);
        SandboxCall running = call;
        if (running != null && running.awaitsStack()) {
            exitState.killAt(text);
            throw exitState.awaitDeath();
        }
        return read(longest);
    }

    /** Checks the request in progress and returns whether there is one. Called by the watchdog. */
    boolean check(long nowNanos) {
        SandboxCall current = call;
        if (current == null) {
            return false;
        }
        current.check(nowNanos, context.profile(), cpuTime, exitState, stacks::ask);
        if (current.isRunning() && (isAhead ? heartbeat.isDue(nowNanos, SLOW_TASK_NANOS) : heartbeat.isDue(nowNanos))) {
            heartbeat.announce(nowNanos);
            context.watchdog().runOnHelperThread(heartbeat::ping);
        } else if (heartbeat.isStuck(nowNanos) && !DiagnosticOptions.hasDebugger()) {
            exitState.kill(new ExitReason("stopped reading its input"));
        }
        if (heartbeat.isSilent(nowNanos) && !DiagnosticOptions.hasDebugger()) {
            exitState.kill(new ExitReason("did not respond for 25 s and may have been suspended"));
        }
        return true;
    }
}
