/**
 * Lets programs be written as for threads: their lambdas are serializable, whatever type they're assigned to, and fields and monitors of shared objects are shared with other
 * processes. Runs where classes are loaded, as a Java agent or in a loader, and where they're packed for a task. Imports nothing else of the library.
 */
@NullMarked
package org.gridspace.weaving;

import org.jspecify.annotations.NullMarked;
