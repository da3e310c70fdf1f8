/**
 * Rewrites (weaves) bytecode so that programs for a grid can be written like multithreaded programs. Weaving makes all
 * lambdas serializable, whatever their target type, and shares the fields and monitors of shared objects with other
 * processes.
 *
 * <p>Weaving takes place when classes are loaded, in a Java agent or a class loader, and when they are packaged for a
 * task. The only other package of the library that this one imports is {@code org.gridspace.task.heap}.
 */
@Internal
@NullMarked
package org.gridspace.weaving;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
