/**
 * What clients have in a space: sessions with their receipts and events, transactions, blocked requests, registrations, match sets, locks and
 * scopes. These classes keep state and hold it together; what is done with it stands in {@code work}. Confined to the engine's thread. May import of
 * the engine {@code command} and {@code entries}.
 */
@NullMarked
package org.gridspace.server.engine.session;

import org.jspecify.annotations.NullMarked;
