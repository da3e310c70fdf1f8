/**
 * Object graphs as bytes: whatever a task captures or returns, serializable or not, as a thread pool would hand it over. Classes
 * that have a say in their serialization are asked, as Java's own does; of the others the fields travel. What has no meaning
 * elsewhere is refused, with the way to it. docs/design/object-graphs.md says why it is made this way.
 *
 * <p>Runs at masters and in the children of workers: no lambdas here, which would cost a fresh child 30 ms. Imports nothing
 * of ours.
 */
@NullMarked
package org.gridspace.graph;

import org.jspecify.annotations.NullMarked;
