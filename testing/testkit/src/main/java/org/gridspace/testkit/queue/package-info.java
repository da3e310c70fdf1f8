/**
 * Runs the test classes of all modules from one queue, after one build. {@code ./gridspace test} starts {@link org.gridspace.testkit.queue.TestRun}, which
 * has one thread for each JVM that runs tests.
 *
 * <p>Maven alone cannot do this: it starts a module only when the tests of its dependencies have finished, so the long suites never overlap. One module with
 * all tests would not do either, because tests send their class path to workers, and use package-private classes.
 */
@NullMarked
package org.gridspace.testkit.queue;

import org.jspecify.annotations.NullMarked;
