package org.gridspace.task;

import java.io.Serializable;
import java.util.concurrent.Callable;
import org.gridspace.annotation.PublicApi;

/**
 * A serializable {@link Callable} that can run on a grid. Its class and all values that it captures are sent to a
 * worker, which runs it in a sandbox. A lambda is serializable when this interface is its target type.
 *
 * @param <V> the result type, which must also be serializable
 */
@PublicApi
@FunctionalInterface
public interface GridCallable<V> extends Callable<V>, Serializable {}
