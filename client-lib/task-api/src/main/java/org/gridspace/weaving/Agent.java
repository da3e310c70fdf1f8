package org.gridspace.weaving;

import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.Nullable;

/**
 * The Java agent that rewrites (weaves) a program's classes as they are loaded. It is started by
 * {@code -javaagent:gridspace-client.jar}. Weaving lets the program share objects with other processes. Tasks
 * that use no shared objects do not need it.
 */
public final class Agent {
    /** The instrumentation that the JVM passed to the agent. There is one per JVM. */
    private static volatile @Nullable Instrumentation running;

    private Agent() {}

    /** Returns the agent's instrumentation, or null if the agent is not running. */
    static @Nullable Instrumentation running() {
        return running;
    }

    /** Called by the JVM before the program starts. */
    public static void premain(String options, Instrumentation instrumentation) {
        NestedRiverJar.open(instrumentation);
        instrumentation.addTransformer(new ProgramTransformer(), true);
        running = instrumentation;
    }

    /**
     * Called by the JVM if the manifest of the program's own jar names the agent, or if {@link AgentAttacher} loads it.
     */
    public static void agentmain(String options, Instrumentation instrumentation) {
        premain(options, instrumentation);
    }
}
