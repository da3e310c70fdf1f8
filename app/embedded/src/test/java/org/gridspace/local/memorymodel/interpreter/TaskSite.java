package org.gridspace.local.memorymodel.interpreter;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Lock;
import org.gridspace.local.memorymodel.program.Kind;
import org.gridspace.local.memorymodel.program.Start;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;
import org.gridspace.task.JobTransaction;
import org.gridspace.task.Shared;

/** Runs the threads of a task or subtask. Thread-safe. */
record TaskSite(JobSpace job) implements Site {
    /** One thread of a program, as a task or subtask. */
    record Task(World world, int thread) implements GridCallable<Map<String, Long>> {
        @Override
        public Map<String, Long> call() throws Exception {
            return Interpreter.run(world, new TaskSite(JobSpace.current()), thread);
        }
    }

    @Override
    public Callable<Map<String, Long>> fork(World world, int thread) {
        if (world.program().threads().get(thread).start() == Start.SUBTASK) {
            return job.submit(new Task(world, thread))::get;
        }
        return PlainThreads.start(thread, () -> Interpreter.run(world, this, thread))::get;
    }

    @Override
    public Lock lock(String name) {
        return job.lock(name);
    }

    @Override
    public void writeEntry(String name, int number, boolean inTransaction) {
        Signal signal = Signal.of(job.jobId(), name, number);
        if (inTransaction) {
            try (JobTransaction transaction = job.begin(Signal.LONG_TIME)) {
                transaction.write(signal, Signal.LONG_TIME);
                transaction.commit();
            }
        } else {
            job.write(signal, Signal.LONG_TIME);
        }
    }

    @Override
    public void awaitEntry(String name, int number, Kind kind) {
        Signal template = Signal.of(job.jobId(), name, number);
        switch (kind) {
            case READ_ENTRY -> job.read(template, Signal.LONG_TIME).orElseThrow();
            case TAKEN_ENTRY -> job.take(template, Signal.LONG_TIME).orElseThrow();
            default -> {
                try (JobTransaction transaction = job.begin(Signal.LONG_TIME)) {
                    transaction.take(template, Signal.LONG_TIME).orElseThrow();
                    transaction.commit();
                }
            }
        }
    }

    @Override
    public Shared<Integer> shared(String name) {
        return job.shared(name, 0);
    }

    @Override
    public void checkpoint(Progress progress) {
        job.checkpoint(progress);
    }

    @Override
    public Optional<Progress> restore() {
        return job.restore();
    }
}
