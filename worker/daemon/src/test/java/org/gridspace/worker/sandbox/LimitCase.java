package org.gridspace.worker.sandbox;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A task that exceeds a resource limit, and the expected outcome. As a program, {@code LimitCase DIRECTORY} runs all
 * cases as the current user and prints one line for each.
 *
 * @param bomb a kind of {@link LimitTasks.Bomb}
 * @param limit the limit that must stop the task
 * @param measured whether the worker detects the violation itself
 * @param needs the isolation that is required to enforce the limit
 */
record LimitCase(String bomb, String limit, boolean measured, Needs needs) {
    static final String POLICY = """
            permission org.gridspace.policy.ResourcePermission "direct-memory", "8m";
            permission org.gridspace.policy.ResourcePermission "metaspace", "24m";
            permission org.gridspace.policy.ResourcePermission "native-memory", "128m";
            permission org.gridspace.policy.ResourcePermission "file-size", "1m";
            permission org.gridspace.policy.ResourcePermission "files", "200";
            permission org.gridspace.policy.ResourcePermission "scratch", "2m";
            """;

    /** The isolation that is required to enforce a limit. */
    enum Needs {
        NOTHING,
        /** Needs OS isolation. */
        ISOLATION;

        boolean isMetBy(SandboxLevel level) {
            return this == NOTHING || level.isolated();
        }
    }

    static final List<LimitCase> ALL = List.of(
            new LimitCase("heap", "memory", false, Needs.NOTHING),
            new LimitCase("array", "memory", false, Needs.NOTHING),
            new LimitCase("direct", "direct-memory", false, Needs.NOTHING),
            new LimitCase("direct, in a thread", "direct-memory", false, Needs.NOTHING),
            new LimitCase("classes", "metaspace", false, Needs.NOTHING),
            new LimitCase("native", "native-memory", false, Needs.NOTHING),
            new LimitCase("threads", "threads", false, Needs.ISOLATION),
            new LimitCase("program", "processes", false, Needs.ISOLATION),
            new LimitCase("result", "result", false, Needs.NOTHING),
            new LimitCase("large file", "file-size", false, Needs.NOTHING),
            new LimitCase("loop", "cpu-time", true, Needs.NOTHING));

    boolean isPromisedAt(SandboxLevel level) {
        return needs.isMetBy(level);
    }

    /**
     * Returns whether this case tests the CPU time limit. The other cases need a policy with enough CPU time to reach
     * their limit on a slow machine.
     */
    boolean isOfProcessorTime() {
        return limit.equals("cpu-time");
    }

    String outcome() {
        return outcome(limit, measured);
    }

    private String outcome(String reached, boolean seen) {
        return bomb + " ends at " + reached + ", " + (seen ? "measured" : "said");
    }

    /** Returns the cases for the strongest level and for the strongest level without bubblewrap. */
    static Stream<Map.Entry<SandboxLevel, LimitCase>> atTwoLevels() {
        return Stream.of(SandboxLevel.FULL, SandboxLevel.PROCESS)
                .flatMap(level ->
                        ALL.stream().filter(one -> one.isPromisedAt(level)).map(one -> Map.entry(level, one)));
    }

    public static void main(String[] args) throws Exception {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Path directory = Path.of(args[0]);
        String grant = "permission java.io.FilePermission \"" + directory + "/-\", \"read,write,delete\";";
        JobJar jar = JobJar.of(LimitTasks.class);
        try (SandboxRule usual = new SandboxRule("30s", "20s", POLICY + grant);
                SandboxRule brief = new SandboxRule("30s", "2s", POLICY)) {
            for (Map.Entry<SandboxLevel, LimitCase> each : atTwoLevels().toList()) {
                LimitCase one = each.getValue();
                Path in = Files.createDirectory(directory.resolve(each.getKey() + one.bomb));
                SandboxRule rule = one.isOfProcessorTime() ? brief : usual;
                try (SandboxProcess sandboxProcess = rule.at(each.getKey()).borrow()) {
                    sandboxProcess.load(jar.sha256(), jar.bytes());
                    sandboxProcess.run(JobJar.serialized(new LimitTasks.Bomb(one.bomb, in.toString())));
                    out.println(each.getKey() + " " + one.bomb + " lived");
                } catch (SandboxProcessDiedException died) {
                    out.println(each.getKey() + " "
                            + one.outcome(died.limit().orElse(String.valueOf(died.getMessage())), died.isMeasured()));
                }
            }
        }
    }
}
