/**
 * The interface between a consumer and the executor that runs its handler on workers. The consumer's thread calls it. This package
 * also has the hooks for tests, and may import {@code org.gridspace.entry} and {@code org.gridspace.failure}.
 */
@Internal
@NullMarked
package org.gridspace.client.consumer;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
