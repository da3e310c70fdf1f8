/**
 * Serializes tasks for workers that have the program's class path ({@link org.gridspace.code.TaskPacker}). A packed
 * task consists of its objects, the values of the program's static fields, and the classes that replace the originals
 * on the worker. This code runs on the submitting thread; it starts no threads and opens no connections.
 */
@Internal
@NullMarked
package org.gridspace.code;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
