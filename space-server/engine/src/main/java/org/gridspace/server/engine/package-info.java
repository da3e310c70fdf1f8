/**
 * The state machine that defines the behavior of a space: entries, matching, leases, blocked requests, transactions,
 * sessions and receipts. It is deterministic and confined to one thread at a time, and
 * {@link org.gridspace.server.engine.SpaceEngine#apply} is its only entry point for commands.
 *
 * <p>Each subpackage may import only the ones before it: {@code command}, {@code entries}, {@code heap},
 * {@code session}, {@code work}, {@code snapshot}, {@code insight}, and finally this package. The engine may also import
 * the JDK's collections, fastutil, {@code org.gridspace.entry}, {@code org.gridspace.insight},
 * {@code org.gridspace.vocabulary}, the requests in {@code org.gridspace.wire}, and {@code org.gridspace.server.bytes}.
 * It must not use I/O, threads, clocks, random numbers or logging, which the architecture tests check.
 */
@NullMarked
package org.gridspace.server.engine;

import org.jspecify.annotations.NullMarked;
