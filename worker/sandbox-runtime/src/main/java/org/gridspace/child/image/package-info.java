/**
 * Makes and finds what children are started from: a Java of this machine, the child's own jars and an archive of their classes.
 * Runs in the worker's process or in the build, never in a child. Runs on the calling thread. Imports {@code org.gridspace.child} to
 * find its classes, nothing else of ours.
 */
@NullMarked
package org.gridspace.child.image;

import org.jspecify.annotations.NullMarked;
