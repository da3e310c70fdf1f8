package org.gridspace.weaving;

import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.Nullable;

/**
 * Started by {@code -javaagent:gridspace-client.jar}. Shared objects of the program are shared with other processes, and its lambdas can travel to workers of the release before.
 */
public final class Agent {
    /** How a JVM hands an agent what it may do: there's one for each. */
    private static volatile @Nullable Instrumentation running;

    private Agent() {}

    /** What it may do; null if it doesn't run. */
    static @Nullable Instrumentation running() {
        return running;
    }

    /** Called by the JVM before the program starts. */
    public static void premain(String options, Instrumentation instrumentation) {
        NestedRiver.open(instrumentation);
        instrumentation.addTransformer(new ProgramTransformer(), true);
        running = instrumentation;
    }

    /** Called by the JVM where the agent is named in the manifest of the program's own jar, and by {@link Attachment}. */
    public static void agentmain(String options, Instrumentation instrumentation) {
        premain(options, instrumentation);
    }
}
