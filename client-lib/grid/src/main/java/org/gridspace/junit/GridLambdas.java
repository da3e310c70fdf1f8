package org.gridspace.junit;

import org.gridspace.annotation.PublicApi;
import org.gridspace.river.junit.BeforeAllBridge;
import org.gridspace.weaving.AgentAttacher;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * JUnit 5 extension that weaves classes as {@code gridspace run} does, so that a test can use shared objects. Weaving
 * also makes lambdas of any type {@code Serializable}; a test can submit lambdas to a grid without it. Enable the
 * extension with {@code @ExtendWith(GridLambdas.class)}. It applies to the annotated test class and to all classes
 * loaded later.
 *
 * <p>The extension requires a JDK. Without one, use the JVM option {@code -javaagent:gridspace-client.jar} instead.
 */
@PublicApi
public final class GridLambdas implements BeforeAllBridge {
    static {
        JUnitModules.read();
    }

    /** Creates the extension. Called by JUnit. */
    public GridLambdas() {}

    @Override
    public void beforeAll(ExtensionContext context) {
        AgentAttacher.weave(context.getRequiredTestClass());
    }
}
