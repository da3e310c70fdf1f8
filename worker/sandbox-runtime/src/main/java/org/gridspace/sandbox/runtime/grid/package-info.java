/**
 * Implements {@code JobSpace} inside a sandbox process, over the pipe to the worker. This package is loaded when a task
 * first uses it, and runs on the job's threads with the codec's few permissions. It shares a separate code source with
 * the codec, the wire protocol and {@code org.gridspace.task}. It may import only those packages,
 * {@code org.gridspace.common} and {@code org.gridspace.sandbox.runtime.protocol}, and nothing from the sandbox runtime.
 */
@NullMarked
package org.gridspace.sandbox.runtime.grid;

import org.jspecify.annotations.NullMarked;
