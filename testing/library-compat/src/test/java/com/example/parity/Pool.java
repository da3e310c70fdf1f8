package com.example.parity;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.gridspace.grid.Grid;
import org.gridspace.task.GridCallable;

/**
 * Runs pieces of a program, one after the other, and prints what each gives: on a thread pool, or as tasks of the grid that the property {@code gridspace.uri} names. Used by one
 * thread.
 */
public final class Pool implements AutoCloseable {
    /** How a line begins that has an answer; a program may print others. */
    public static final String MARK = "\u00bb ";

    /** How an answer begins that is an exception. */
    static final String THROWN = "!";

    private static final Logger LOG = System.getLogger("parity");
    private static final int LONGEST = 600;

    private final ExecutorService executor;
    private final AutoCloseable grid;

    private Pool(ExecutorService executor, AutoCloseable grid) {
        this.executor = executor;
        this.grid = grid;
    }

    /** What needs the executor itself. */
    @FunctionalInterface
    public interface Program {
        Object run(ExecutorService executor) throws Exception;
    }

    /** The one that this process has been started for. */
    public static Pool open() {
        String uri = System.getProperty("gridspace.uri");
        if (uri == null) {
            ExecutorService threads = Executors.newFixedThreadPool(2);
            return new Pool(threads, threads::shutdownNow);
        }
        Grid grid = Grid.connect(uri);
        return new Pool(grid.executor("parity"), grid);
    }

    /**
     * What a program does with a library.
     *
     * @param work its main job, with an object in a static field
     * @param captured uses an object of the library that the program made
     * @param returned gives one to the program
     * @param description tells what is in that
     */
    public static <T> void library(
            GridCallable<?> work,
            GridCallable<?> captured,
            GridCallable<T> returned,
            Function<? super T, ?> description)
            throws Exception {
        try (Pool pool = open()) {
            pool.run("work", work);
            pool.run("captured", captured);
            pool.run("returned", returned, description);
        }
    }

    /** The same for an object that tells by {@code toString} what is in it. */
    public static void library(GridCallable<?> work, GridCallable<?> captured, GridCallable<?> returned)
            throws Exception {
        library(work, captured, returned, result -> result);
    }

    /** One task. */
    public void run(String name, GridCallable<?> task) {
        run(name, task, result -> result);
    }

    /** One task, whose result doesn't tell by {@code toString} what is in it. */
    public <T> void run(String name, GridCallable<T> task, Function<? super T, ?> description) {
        program(name, threads -> description.apply(threads.submit(task).get(5, TimeUnit.MINUTES)));
    }

    /** A piece of a program that submits as it likes. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // what the program is for
    public void program(String name, Program program) {
        String answer = answer(name, program).replaceAll("\\s+", " ").strip();
        System.out.println(MARK + name + ": " + answer.substring(0, Math.min(LONGEST, answer.length())));
    }

    private String answer(String name, Program program) {
        try {
            return text(program.run(executor));
        } catch (ExecutionException e) {
            return thrown(name, e.getCause());
        } catch (Exception | LinkageError | StackOverflowError e) {
            return thrown(name, e);
        }
    }

    private static String text(Object result) {
        String inBrackets = Arrays.deepToString(new Object[] {result});
        return inBrackets.substring(1, inBrackets.length() - 1);
    }

    private static String thrown(String name, Throwable e) {
        LOG.log(Level.INFO, name, e); // where it's from
        var all = new StringJoiner(" <- ", THROWN, "");
        for (Throwable each = e; each != null; each = each.getCause()) {
            all.add(each.toString());
        }
        return all.toString();
    }

    @Override
    public void close() throws Exception {
        executor.shutdown();
        grid.close();
    }
}
