package com.example.parity;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.gridspace.grid.Grid;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridCallable;

/**
 * Runs the parts of a test program one after another and prints the result of each. They run on a thread pool, or as
 * tasks on the grid that the property {@code gridspace.uri} names. Confined to one thread.
 */
public final class Pool implements AutoCloseable {
    /** The prefix of lines that contain a result, which distinguishes them from the program's other output. */
    public static final String MARK = "\u00bb ";

    /** The prefix of a result that is an exception. */
    static final String THROWN = "!";

    /** If set, {@link #library} runs nothing, and passes on the task that returns an object and its description. */
    public static final ThreadLocal<BiConsumer<Callable<?>, Function<Object, String>>> RETURNED_ONLY =
            new ThreadLocal<>();

    private static final Logger LOG = System.getLogger("parity");
    private static final int LONGEST = 600;

    private final ExecutorService executor;
    private final AutoCloseable grid;

    private Pool(ExecutorService executor, AutoCloseable grid) {
        this.executor = executor;
        this.grid = grid;
    }

    /** A program part that uses the executor directly. */
    @FunctionalInterface
    public interface Program {
        Object run(ExecutorService executor) throws Exception;
    }

    /** Opens a grid executor if {@code gridspace.uri} is set, and a thread pool otherwise. */
    public static Pool open() {
        String uri = System.getProperty("gridspace.uri");
        if (uri == null) {
            ExecutorService threads = Executors.newFixedThreadPool(2);
            return new Pool(threads, threads::shutdownNow);
        }
        Grid grid = Grid.connect(uri);
        String accepted = System.getProperty("parity.acceptResults", "");
        JobOptions.Builder options =
                JobOptions.builder().acceptResults(accepted.isEmpty() ? new String[0] : accepted.split(","));
        if (Boolean.getBoolean("parity.allowLocalChanges")) {
            options.allowLocalChanges();
        }
        return new Pool(grid.executor("parity", options.build()), grid);
    }

    /**
     * Runs the standard checks for a library.
     *
     * @param work a typical use of the library, with an object in a static field
     * @param captured a task that uses a library object created by the program
     * @param returned a task that returns a library object to the program
     * @param description describes the contents of the returned object
     */
    @SuppressWarnings("unchecked") // the description gets what the task has returned
    public static <T> void library(
            GridCallable<?> work,
            GridCallable<?> captured,
            GridCallable<T> returned,
            Function<? super T, ?> description)
            throws Exception {
        if (RETURNED_ONLY.get() != null) {
            RETURNED_ONLY.get().accept(returned, result -> text(description.apply((T) result)));
            return;
        }
        try (Pool pool = open()) {
            if (System.getProperty("parity.acceptResults") == null) {
                pool.run("work", work);
                pool.run("captured", captured);
            }
            pool.run("returned", returned, description);
        }
    }

    /** Runs the standard checks for a library whose returned object has a descriptive {@code toString}. */
    public static void library(GridCallable<?> work, GridCallable<?> captured, GridCallable<?> returned)
            throws Exception {
        library(work, captured, returned, result -> result);
    }

    /**
     * Checks that a captured object and a returned one equal an object that is made where they arrive, and refer to the
     * same constant.
     *
     * @param maker creates equal objects
     * @param constant returns a constant of the library to which such an object refers
     */
    public static <T> void compareCopies(GridCallable<T> maker, Function<? super T, ?> constant) throws Exception {
        if (RETURNED_ONLY.get() != null || System.getProperty("parity.acceptResults") != null) {
            return;
        }
        T original = maker.call();
        try (Pool pool = open()) {
            pool.run("captured copy", () -> compare(original, maker.call(), constant));
            pool.run("returned copy", maker, copy -> compare(copy, original, constant));
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private static <T> String compare(T copy, T local, Function<? super T, ?> constant) {
        return "equal: " + copy.equals(local) + ", same constant: " + (constant.apply(copy) == constant.apply(local));
    }

    /** Runs one task and prints its result. */
    public void run(String name, GridCallable<?> task) {
        run(name, task, result -> result);
    }

    /** Runs one task whose result has no descriptive {@code toString}, and prints the given description of it. */
    public <T> void run(String name, GridCallable<T> task, Function<? super T, ?> description) {
        program(name, threads -> description.apply(threads.submit(task).get(5, TimeUnit.MINUTES)));
    }

    /** Runs a program part that submits its own tasks, and prints its result. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // printing results is this class's purpose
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
        LOG.log(Level.INFO, name, e); // records the stack trace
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
