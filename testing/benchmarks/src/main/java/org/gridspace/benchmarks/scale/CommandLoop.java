package org.gridspace.benchmarks.scale;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executor;

/** Answers the commands that the benchmark sends to one of its processes, one line each. Stateless. */
final class CommandLoop {
    private CommandLoop() {}

    /** Executes commands. */
    interface Handler {
        /** Returns the answer to a command, without line breaks. */
        Object execute(String command, List<String> arguments) throws Exception;
    }

    /** Executes each command on {@code thread}, and halts the process as soon as standard input is closed. */
    static void serve(Handler handler, Executor thread) {
        PrintStream out = System.out;
        try {
            var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                List<String> words = List.of(line.split(" ", -1));
                thread.execute(() -> out.println("@" + answer(handler, words)));
            }
        } catch (IOException e) {
            out.println("cannot read standard input: " + e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static String answer(Handler handler, List<String> words) {
        try {
            return "ready " + handler.execute(words.get(0), words.subList(1, words.size()));
        } catch (Exception | OutOfMemoryError e) { // the error also stands for a thread that cannot be started
            return words.get(0) + " failed: " + e.toString().replace('\n', ' ');
        }
    }
}
