package org.gridspace.local.inprocess;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiFunction;
import org.gridspace.code.TaskOutcomeSerializer;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.task.JobSpace;
import org.gridspace.task.TaskHost;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.task.heap.TaskHeaps;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.TaskLineage;
import org.gridspace.travel.value.GeneratorCopies;
import org.gridspace.worker.sandbox.TaskReply;
import org.gridspace.worker.sandbox.TaskRequestHandler;
import org.gridspace.worker.sandbox.TaskRunner;

/**
 * Runs one task at a time on a thread, and opens and closes its heaps as a sandbox process does. It takes over static
 * state, so each instance needs its own copy of Gridspace's classes.
 */
public final class SimulatedSandbox implements BiFunction<Integer, Runnable, TaskRunner> {
    private final ClassLoader program;
    private final InProcessTaskPool pool = new InProcessTaskPool(null);
    private volatile JobSpace space;
    private volatile HeapPort heaps;

    public SimulatedSandbox(ClassLoader program) {
        this.program = program;
        TaskHost.install(() -> space);
        TaskHeaps.install(() -> heaps);
    }

    /** Returns the runner of a task. It calls {@code onSuccess} when this sandbox can run another task. */
    @Override
    public TaskRunner apply(Integer number, Runnable onSuccess) {
        return new Runner(number, onSuccess);
    }

    private record End(TaskReply reply) implements InProcessTaskChannel.Message {
        @Override
        public void deliverTo(TaskRequestHandler worker) {}
    }

    private final class Runner implements TaskRunner, TaskRequestHandler.ReplyChannel {
        private final int number;
        private final Runnable onSuccess;
        private final BlockingQueue<InProcessTaskChannel.Message> messages = new LinkedBlockingQueue<>();
        private volatile InProcessTaskChannel channel;
        private volatile boolean isOpen = true;

        Runner(int number, Runnable onSuccess) {
            this.number = number;
            this.onSuccess = onSuccess;
        }

        @Override
        public TaskReply run(byte[] task, TaskRequestHandler worker) throws InterruptedException {
            TaskLineage lineage = TaskLineage.of(task);
            channel = new InProcessTaskChannel(
                    worker, lineage, messages::add, program, pool.processValues(program), null, false);
            space = pool.spaces().of(channel);
            heaps = pool.spaces().heapOf(channel, space);
            worker.begin(this);
            TaskReply reply;
            try {
                pool.execute(() -> messages.add(new End(execute(lineage.removeFrom(task)))));
                reply = relayRequests(worker);
            } catch (BadFrameException e) {
                reply = failure(e);
            } finally {
                isOpen = false;
                channel.end();
                worker.end();
            }
            if (reply instanceof TaskReply.Returned) {
                onSuccess.run();
            }
            return reply;
        }

        private TaskReply relayRequests(TaskRequestHandler worker) throws InterruptedException, BadFrameException {
            while (true) {
                InProcessTaskChannel.Message next = messages.take();
                if (next instanceof End end) {
                    return end.reply();
                }
                next.deliverTo(worker);
            }
        }

        private TaskReply execute(byte[] task) {
            Thread.currentThread().setContextClassLoader(program);
            try {
                Object value = ((Callable<?>) read(task)).call();
                TaskHeaps.leave(System.out::println);
                TaskHeaps.finish(channel.jobHigh(), channel.jobLow(), () -> null); // results hold no shared objects
                RuntimeException imposed = channel.failure();
                return imposed == null ? new TaskReply.Returned(TaskOutcomeSerializer.of(value)) : failure(imposed);
            } catch (Throwable e) {
                e.printStackTrace(System.out); // nobody may ever ask for the result of a subtask
                return failure(e);
            } finally {
                TaskHeaps.end();
            }
        }

        private Object read(byte[] task) throws Exception {
            return TaskEnvelope.isEnvelope(task)
                    ? TaskObjectCodec.read(
                            task,
                            program,
                            number,
                            pool.storedCopies(program),
                            channel.processValues(),
                            new GeneratorCopies(),
                            null)
                    : channel.read(task);
        }

        private static TaskReply failure(Throwable thrown) {
            var trace = new StringWriter();
            thrown.printStackTrace(new PrintWriter(trace));
            return new TaskReply.Threw(thrown.getClass().getName(), thrown.getMessage(), trace.toString(), null);
        }

        @Override
        public void write(long request, byte[] frame, int length) {
            channel.answered(request, frame, length);
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }

        @Override
        public void kill(String what) {
            messages.add(new End(failure(new IllegalStateException("the task " + what))));
        }

        @Override
        public long processorNanos() {
            return 0;
        }

        @Override
        public boolean isComputing() {
            return false;
        }

        @Override
        public void close() {
            kill("was stopped");
        }
    }
}
