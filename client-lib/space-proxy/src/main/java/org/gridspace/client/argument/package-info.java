/**
 * Validates and converts the arguments of the client's API, on the caller's thread. This package may import
 * {@code org.gridspace.client.session} and lower layers.
 */
@Internal
@NullMarked
package org.gridspace.client.argument;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
