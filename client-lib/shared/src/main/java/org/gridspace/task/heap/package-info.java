/**
 * Objects that processes share as threads share theirs: what woven code calls, and the copies that a process has of a heap. Runs on the program's own
 * threads. Imports nothing but the JDK and {@code org.gridspace.vocabulary.heap}.
 */
@NullMarked
package org.gridspace.task.heap;

import org.jspecify.annotations.NullMarked;
