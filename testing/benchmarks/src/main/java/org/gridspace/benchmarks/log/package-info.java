/**
 * Host processes with many logs and no spaces behind them: what a further log costs a host. Imports {@code server.replication}, and
 * {@code process}.
 */
@NullMarked
package org.gridspace.benchmarks.log;

import org.jspecify.annotations.NullMarked;
