/**
 * The whole meaning of a space: entries, matching, leases, waits, transactions, sessions and receipts. Deterministic and confined to one thread at a
 * time: {@link org.gridspace.server.engine.SpaceEngine#apply} is its only way in. Its rooms import one way only: {@code command}, {@code entries},
 * {@code session}, {@code work}, {@code image}, and this package last. May import the JDK's collections, fastutil, {@code org.gridspace.entry},
 * {@code org.gridspace.vocabulary}, the requests of {@code org.gridspace.wire} and {@code org.gridspace.server.bytes}; no I/O, thread, clock, random source or logging (checked by the architecture tests).
 */
@NullMarked
package org.gridspace.server.engine;

import org.jspecify.annotations.NullMarked;
