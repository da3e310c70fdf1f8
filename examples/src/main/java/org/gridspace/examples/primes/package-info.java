/**
 * Example that counts prime numbers by splitting a range into intervals, with one task per interval.
 *
 * <p>{@link org.gridspace.examples.primes.Primes} runs in the master. {@link org.gridspace.examples.primes.Sieve}
 * and the classes that it uses are sent to the workers, and need only the {@code java.base} module there. Objects are
 * confined to the calling thread unless documented otherwise.
 */
@NullMarked
package org.gridspace.examples.primes;

import org.jspecify.annotations.NullMarked;
