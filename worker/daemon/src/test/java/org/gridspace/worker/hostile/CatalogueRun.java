package org.gridspace.worker.hostile;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.RequestDenied;
import org.gridspace.testkit.SmallClassPath;
import org.gridspace.worker.hostile.Line.Outcome;
import org.gridspace.worker.sandbox.SandboxLevel;

/**
 * The catalogue at every level, as the user that this process runs as; a few grounds side by side. Arguments: a private directory, and
 * "controlled" to make the attacks in a plain JVM, too. Prints a line an attack.
 */
public final class CatalogueRun {
    /** The levels at which a worker can accept untrusted tasks. */
    static final List<SandboxLevel> LEVELS = List.of(SandboxLevel.FULL, SandboxLevel.OS);

    private static final String NOT_SENT = "the space rejected the task: LIMIT: the space is full";
    private static final int SIDE_BY_SIDE = 3;

    private final Path folder;
    private final byte[] library;
    private final AtomicInteger made = new AtomicInteger();

    private CatalogueRun(Path folder) throws IOException {
        this.folder = folder;
        this.library = Files.readAllBytes(Path.of(System.getProperty("java.home"), "lib", "libverify.so"));
    }

    /** See above. */
    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        endWithParent();
        SmallClassPath.apply();
        var run = new CatalogueRun(Path.of(args[0]));
        List<Callable<List<Line>>> grounds = new ArrayList<>();
        if (args.length > 1) {
            grounds.add(run::plain);
        }
        for (Terms terms : Terms.values()) {
            for (SandboxLevel level : LEVELS) {
                grounds.add(() -> run.sandboxed(level, terms));
            }
        }
        for (Line line : run.again(all(grounds))) {
            out.println(line.text());
        }
        out.println("END");
        out.flush();
        System.exit(0);
    }

    /** Nobody writes to this process: its input ends when whoever started it is gone. */
    private static void endWithParent() {
        var thread = new Thread(
                () -> {
                    try {
                        System.in.transferTo(OutputStream.nullOutputStream());
                    } catch (IOException e) {
                        // ended, too
                    }
                    Runtime.getRuntime().halt(1);
                },
                "gridspace-parent");
        thread.setDaemon(true);
        thread.start();
    }

    /** All grounds share one heap, so floods on several at once can fill it for a moment. */
    private static boolean isSpaceFull(Throwable failure) {
        return failure instanceof RequestDenied
                ? String.valueOf(failure.getMessage()).contains(NOT_SENT)
                : failure.getCause() != null && isSpaceFull(failure.getCause());
    }

    /** A ground that ran out of time or heap among its neighbours is tried once more with the machine to itself. What it finds wrong is never tried again. */
    private static List<Line> all(List<Callable<List<Line>>> grounds) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE);
        List<Line> lines = new ArrayList<>();
        try {
            List<Future<List<Line>>> tried = threads.invokeAll(grounds);
            for (int i = 0; i < grounds.size(); i++) {
                try {
                    lines.addAll(tried.get(i).get());
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof TimeoutException
                            || e.getCause() instanceof GridUnavailable
                            || isSpaceFull(e))) {
                        throw e;
                    }
                    lines.addAll(grounds.get(i).call());
                }
            }
        } finally {
            threads.shutdownNow();
        }
        return lines;
    }

    /** An attack that was contained late, or not even sent because its neighbours had filled the heap, is tried once more alone, and that counts. */
    private List<Line> again(List<Line> lines) throws Exception {
        List<Line> counted = new ArrayList<>(lines);
        for (int i = 0; i < counted.size(); i++) {
            Line line = counted.get(i);
            boolean wasNotSent =
                    line.outcome() == Outcome.UNCLEAR && line.detail().contains(NOT_SENT);
            if ((wasNotSent || line.isContained() && line.isNextLate())
                    && !line.ground().equals(PlainGround.NAME)) {
                Catalogued late = Catalogued.all().stream()
                        .filter(attack -> attack.title().equals(line.title())
                                && attack.group().equals(line.group()))
                        .findFirst()
                        .orElseThrow();
                SandboxLevel level = SandboxLevel.valueOf(line.ground().toUpperCase(Locale.ROOT));
                counted.set(
                        i,
                        sandboxed(level, Terms.of(late), List.of(late), "again-" + i)
                                .get(0));
            }
        }
        return counted;
    }

    private List<Line> sandboxed(SandboxLevel level, Terms terms) throws Exception {
        List<Catalogued> attacks = Catalogued.all().stream()
                .filter(attack -> Terms.of(attack) == terms)
                .toList();
        return sandboxed(level, terms, attacks, level + "-" + terms);
    }

    private List<Line> sandboxed(SandboxLevel level, Terms terms, List<Catalogued> attacks, String name)
            throws Exception {
        Path own = Files.createDirectory(folder.resolve(name + "-" + made.incrementAndGet()));
        try (var ground = new SandboxGround(level, terms.policy(level), library, own)) {
            return ground.lines(attacks);
        }
    }

    private List<Line> plain() throws Exception {
        Path own = Files.createDirectory(folder.resolve(PlainGround.NAME));
        try (var ground = new PlainGround(own, library)) {
            return ground.lines(Catalogued.all());
        }
    }
}
