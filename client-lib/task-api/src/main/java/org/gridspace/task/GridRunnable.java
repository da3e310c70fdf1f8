package org.gridspace.task;

import java.io.Serializable;
import org.gridspace.annotation.PublicApi;

/** A serializable {@link Runnable} that can run on a grid. See {@link GridCallable} for details. */
@PublicApi
@FunctionalInterface
public interface GridRunnable extends Runnable, Serializable {}
