/**
 * Starts and monitors the child processes of a benchmark. A child process reads its standard input from a pipe and
 * exits when the pipe is closed, so it never outlives the benchmark. Output lines that start with {@code @} are
 * replies. Each class documents its threading. This package imports no other package of the benchmarks.
 */
@NullMarked
package org.gridspace.benchmarks.process;

import org.jspecify.annotations.NullMarked;
