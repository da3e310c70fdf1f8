package org.gridspace.cli.system;

import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import org.gridspace.task.GridCallable;

/** A task that prints a line and then blocks until it is stopped. */
public record Talk(int number) implements GridCallable<Integer> {
    @Override
    public Integer call() throws InterruptedException {
        PrintStream out = System.out;
        out.println("number " + number + " is here");
        new CountDownLatch(1).await();
        return number;
    }
}
