/**
 * Implements shared objects, which processes share in the same way as threads share ordinary objects. This package
 * contains the methods that woven code calls and the local copy that a process keeps of each shared heap.
 *
 * <p>The comments use these terms:
 *
 * <ul>
 *   <li>A <em>heap</em> is a set of shared objects and arrays stored in a space. Each object or array is a
 *       <em>node</em>, and each field or reference element is a <em>slot</em>.
 *   <li>A <em>step</em> is one atomic request to a heap. The space replies with an <em>update</em> that lists the
 *       changes made by other processes.
 *   <li>The <em>epoch</em> is the heap's change counter.
 *   <li>A local copy is <em>stale</em> if another process has changed the node since the copy was loaded.
 *   <li>A thread <em>publishes</em> its changes by sending them to the space, for example when it exits a monitor.
 *   <li>An array is <em>exposed</em> if the program may hold a reference to it in a variable.
 *   <li>A process <em>caches</em> a monitor by keeping it after its last thread has exited.
 * </ul>
 *
 * <p>The code runs on the program's own threads. It depends only on the JDK, {@code org.gridspace.common} and
 * {@code org.gridspace.vocabulary}.
 */
@Internal
@NullMarked
package org.gridspace.task.heap;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
