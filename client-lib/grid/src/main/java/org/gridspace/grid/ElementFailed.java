package org.gridspace.grid;

import java.util.concurrent.CompletionException;
import org.gridspace.annotation.PublicApi;
import org.gridspace.grid.state.FailureCauses;

/**
 * Thrown when an element of a {@link Mapping} has failed. The cause is the function's own exception, with its stack
 * trace from the worker, or a {@link org.gridspace.failure.TaskFailed}. Other elements may have run, so repeating the
 * mapping is safe only if the function has no side effects.
 */
@PublicApi
public final class ElementFailed extends CompletionException {
    private static final long serialVersionUID = 1L;

    private final long index;

    /** @param note text that follows the description of the cause */
    ElementFailed(long index, Throwable cause, String note) {
        super("element " + index + " failed: " + FailureCauses.describe(cause) + note, cause);
        this.index = index;
    }

    /** Returns the position of the element in the source, starting at 0. */
    public long index() {
        return index;
    }
}
