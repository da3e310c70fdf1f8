/**
 * The benchmarks that {@code gridspace bench} runs, called rows. Each row defines its workloads and their order. One
 * thread drives all rows. Imports {@code peer}, {@code order}, {@code report}, {@code grid} to start workers,
 * and the sandbox to detect the sandbox level.
 */
@NullMarked
package org.gridspace.benchmarks.row;

import org.jspecify.annotations.NullMarked;
