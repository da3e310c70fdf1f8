package org.gridspace.junit;

import org.gridspace.weaving.Attachment;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * {@code @ExtendWith(GridLambdas.class)}: in that test class, and in classes that are loaded after it, lambdas of any type can travel, as in programs started by {@code gridspace run}.
 * Needs a JDK; where there's none, the option {@code -javaagent:gridspace-client.jar} does the same.
 */
public final class GridLambdas implements BeforeAllCallback {
    /** Made by JUnit. */
    public GridLambdas() {}

    @Override
    public void beforeAll(ExtensionContext context) {
        Attachment.weave(context.getRequiredTestClass());
    }
}
