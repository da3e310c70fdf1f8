package org.gridspace.worker.sandbox;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.gridspace.child.protocol.BadFrameException;
import org.gridspace.child.protocol.Frame;
import org.gridspace.child.protocol.SandboxProcessSettings;
import org.gridspace.failure.DeathCertificate;

/** The unanswered requests for the stacks of one sandbox process. Thread-safe. */
final class StackRequests {
    private final ReplyPipe pipe;
    private final Watchdog watchdog;
    private final Queue<Consumer<String>> receivers = new ConcurrentLinkedQueue<>();

    StackRequests(ReplyPipe pipe, Watchdog watchdog) {
        this.pipe = pipe;
        this.watchdog = watchdog;
    }

    /** Asks for stacks that only the caller of {@link #receive} needs. Does not block. */
    void ask() {
        ask(text -> {});
    }

    /** Asks for the stacks. Does not block. */
    void ask(Consumer<String> receiver) {
        receivers.add(receiver);
        watchdog.runOnHelperThread(pipe::showStacks);
    }

    /** Passes on the answer to the oldest request, and returns it. */
    String receive(Frame frame) throws BadFrameException {
        Consumer<String> receiver = receivers.poll();
        if (receiver == null) {
            throw new BadFrameException("unexpected frame " + frame.type());
        }
        String text =
                DeathCertificate.cleanedLines(frame.text().replace("\t", "    "), SandboxProcessSettings.MAX_TRACE);
        receiver.accept(text);
        return text;
    }
}
