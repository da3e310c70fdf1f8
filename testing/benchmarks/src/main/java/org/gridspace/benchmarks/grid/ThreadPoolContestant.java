package org.gridspace.benchmarks.grid;

import com.example.benchmark.ThreadPoolSystem;
import java.io.IOException;
import java.util.List;

/** Starts programs that run their tasks in a JDK thread pool. */
final class ThreadPoolContestant implements Contestant {
    @Override
    public String startGrid(Session session) {
        return "";
    }

    @Override
    public Command program(Session session, String address) throws IOException {
        return standalone(session);
    }

    @Override
    public boolean hasStandalone() {
        return true;
    }

    @Override
    public Command standalone(Session session) throws IOException {
        return new JavaProgram(ProgramJars.programClasses(), List.of(), List.of())
                .command(session, ThreadPoolSystem.class.getName());
    }
}
