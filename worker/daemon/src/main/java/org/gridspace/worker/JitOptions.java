package org.gridspace.worker;

import java.util.List;
import java.util.stream.Stream;

/** The options for the JIT compilers of hosts and workers. The launcher script has the same ones. */
public final class JitOptions {
    /** Compiles early, so that the first tasks do not run in the interpreter, and limits the cost of optimizing. */
    public static final List<String> HOST = List.of(
            "-XX:Tier0InvokeNotifyFreqLog=4",
            "-XX:Tier3InvocationThreshold=30",
            "-XX:Tier3MinInvocationThreshold=15",
            "-XX:Tier3CompileThreshold=500",
            "-XX:FreqInlineSize=60",
            "-XX:InlineSmallCode=500");

    /**
     * Also collects no profiles, and optimizes only very hot code. The optimizing compiler must stay enabled, because
     * hashing is ten times slower without it.
     */
    public static final List<String> WORKER = Stream.concat(
                    HOST.stream(),
                    Stream.of(
                            "-XX:+IgnoreUnrecognizedVMOptions",
                            "-XX:+UnlockDiagnosticVMOptions",
                            "-XX:-C1ProfileCalls",
                            "-XX:-C1ProfileBranches",
                            "-XX:-C1ProfileVirtualCalls",
                            "-XX:-C1ProfileInlinedCalls",
                            "-XX:-C1ProfileCheckcasts",
                            "-XX:Tier4InvocationThreshold=100000",
                            "-XX:Tier4MinInvocationThreshold=12000",
                            "-XX:Tier4CompileThreshold=300000"))
            .toList();

    private JitOptions() {}
}
