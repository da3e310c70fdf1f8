package org.gridspace.junit;

import org.gridspace.weaving.AgentAttacher;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * JUnit 5 extension that makes lambdas of any type serializable, so that a test can submit them to a grid. Enable it
 * with {@code @ExtendWith(GridLambdas.class)}. It applies to the annotated test class and to all classes loaded later,
 * and has the same effect as starting a program with {@code gridspace run}.
 *
 * <p>The extension requires a JDK. Without one, use the JVM option {@code -javaagent:gridspace-client.jar} instead.
 */
public final class GridLambdas implements BeforeAllCallback {
    /** Creates the extension. Called by JUnit. */
    public GridLambdas() {}

    @Override
    public void beforeAll(ExtensionContext context) {
        AgentAttacher.weave(context.getRequiredTestClass());
    }
}
