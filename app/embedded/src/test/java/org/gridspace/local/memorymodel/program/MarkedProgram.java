package org.gridspace.local.memorymodel.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A program in which a task or subtask writes an entry at a random point, so that a test can act while the program is
 * running.
 *
 * @param entryName the name in that entry
 */
public record MarkedProgram(Program program, String entryName) {
    public static MarkedProgram of(Program plain, Random random) {
        var mark = new Synchronizer(plain.synchronizers().size(), Kind.READ_ENTRY, false, false, 0, null);
        List<Synchronizer> synchronizers = new ArrayList<>(plain.synchronizers());
        synchronizers.add(mark);

        List<Program.Code> threads = new ArrayList<>(plain.threads());
        int[] tasks = IntStream.range(0, threads.size())
                .filter(i -> List.of(Start.TASK, Start.SUBTASK)
                        .contains(threads.get(i).start()))
                .toArray();
        int task = tasks[random.nextInt(tasks.length)];
        List<Step> steps = new ArrayList<>(threads.get(task).steps());
        steps.add(random.nextInt(steps.size() + 1), new Step.Send(mark, 1));
        threads.set(task, new Program.Code(threads.get(task).start(), steps));

        var marked = new Program(plain.seed(), plain.namedStores(), synchronizers, threads, plain.mastersWait());
        return new MarkedProgram(marked, marked.nameOf(mark));
    }
}
