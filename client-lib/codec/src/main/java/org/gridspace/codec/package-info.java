/**
 * Converts entries to bytes and back. Provides the canonical, versioned encoding of field values, in which equal values
 * have identical bytes, and the allow list of classes that may be instantiated from untrusted bytes.
 * {@code docs/internals/encoding.md} describes the format and its rationale.
 *
 * <p>All code runs on the calling thread. It requires only the {@code java.base} module and does not use
 * {@code Unsafe}. Depends on
 * {@code org.gridspace.entry}, Kryo's {@code Input} and {@code Output}, and Jini's entry types.
 */
@Internal
@NullMarked
package org.gridspace.codec;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
