/**
 * Example that groups points into clusters, while the points stay on the workers as residents.
 *
 * <p>The loop of {@link org.gridspace.examples.kmeans.KMeans} runs in the master, on the calling thread. The workers
 * need only the {@code java.base} module.
 */
@NullMarked
package org.gridspace.examples.kmeans;

import org.jspecify.annotations.NullMarked;
