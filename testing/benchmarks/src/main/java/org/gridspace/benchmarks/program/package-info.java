/**
 * The program that submits the tasks of the task rows, and the tasks themselves. The benchmark copies this package into
 * a jar of its own, so that the program has the class path of a user's program. It therefore imports only the JDK and
 * the public API of the client library. The main thread runs all workloads. {@code task_program.py} is the equivalent
 * for Dask and Ray.
 */
@NullMarked
package org.gridspace.benchmarks.program;

import org.jspecify.annotations.NullMarked;
