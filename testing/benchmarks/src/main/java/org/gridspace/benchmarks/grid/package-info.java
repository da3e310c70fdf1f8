/**
 * The task rows of {@code gridspace bench}, which compare Gridspace with other compute grids. The systems run one after
 * another, each with a program from {@code program} and two workers. One thread drives all of them. Imports
 * {@code program}, {@code process}, {@code peer}, {@code order}, {@code report} and the Gridspace services.
 */
@NullMarked
package org.gridspace.benchmarks.grid;

import org.jspecify.annotations.NullMarked;
