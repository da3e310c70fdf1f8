/**
 * The program that submits the tasks of the task rows, and the tasks themselves. The benchmark copies this package into
 * a jar of its own, so that the program has the class path of a user's program. It therefore imports only the JDK and
 * the public API of the client library. Under {@code org.gridspace}, the client library would count as a part of the
 * program. The main thread runs all workloads. {@code task_program.py} is the equivalent
 * for Dask and Ray.
 */
@NullMarked
package com.example.benchmark;

import org.jspecify.annotations.NullMarked;
