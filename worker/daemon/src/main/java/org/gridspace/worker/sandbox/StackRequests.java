package org.gridspace.worker.sandbox;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.gridspace.common.Texts;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.Frame;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/** The unanswered requests for the stacks of one sandbox process, and for the position of its batch. Thread-safe. */
final class StackRequests {
    private final ReplyPipe pipe;
    private final Watchdog watchdog;
    private final Queue<Consumer<String>> receivers = new ConcurrentLinkedQueue<>();
    private final AtomicReference<@Nullable IntConsumer> positionReceiver = new AtomicReference<>();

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
        watchdog.runOnHelperThread(() -> pipe.ask(FrameType.SHOW_STACKS));
    }

    /** Passes on the answer to the oldest request, and returns it. */
    String receive(Frame frame) throws BadFrameException {
        Consumer<String> receiver = receivers.poll();
        if (receiver == null) {
            throw new BadFrameException("unexpected frame " + frame.type());
        }
        String text = Texts.cleanedLines(frame.text().replace("\t", "    "), SandboxProcessSettings.MAX_TRACE);
        receiver.accept(text);
        return text;
    }

    /** Asks for the position, unless the last such request is unanswered. Does not block. */
    void askPosition(IntConsumer receiver) {
        if (positionReceiver.compareAndSet(null, receiver)) {
            watchdog.runOnHelperThread(() -> pipe.ask(FrameType.SHOW_POSITION));
        }
    }

    /** Passes on the position. */
    void receivePosition(Frame frame) throws BadFrameException {
        IntConsumer receiver = positionReceiver.getAndSet(null);
        if (receiver == null) {
            throw new BadFrameException("unexpected frame " + frame.type());
        }
        receiver.accept(frame.number());
    }
}
