/**
 * Collects benchmark results, compares them with each other, and prints them. Types are immutable unless documented
 * otherwise. Imports {@code order} and the peer names from {@code peer}.
 */
@NullMarked
package org.gridspace.benchmarks.report;

import org.jspecify.annotations.NullMarked;
