/**
 * The parts of a consumer that need no session: its state machine, its rules, its verdicts, its log, cron expressions, the
 * interface to whatever runs its handler, and the hooks for tests. The consumer's threads call them. This package may import only
 * those of the protocol module.
 *
 * <p>After each event, {@link org.gridspace.client.consumer.ConsumerMachine} is in the first of these states whose condition holds.
 * When it enters any state but {@code CLAIMING}, it withdraws its requests, and returns the entries that have not started.
 *
 * <pre>{@code
 *  State     Condition                                       It claims
 *  ENDED     It is stopping, and has no claim or request     Nothing
 *  DRAINING  It is stopping                                  Nothing
 *  ASIDE     It only fails, while another consumer succeeds  Nothing, until a probe is due
 *  BARRED    Another consumer of the process has the turn    Nothing
 *  ALONE     It has the turn, for a suspect of crashes       One entry, once the process has no other
 *  FULL      The space refuses too many of its results       Nothing
 *  CLAIMING  Otherwise                                       An entry for each free slot, and its window
 *
 *    ASIDE <--+                +--> ALONE
 *             +--> CLAIMING <--+              any state --stop--> DRAINING --> ENDED
 *   BARRED <--+                +--> FULL
 * }</pre>
 *
 * <p>Each claim passes through these phases:
 *
 * <pre>{@code
 *              start              verdict               reply
 *   WAITING ---------> RUNNING -----------> SETTLING ---------> ENDED
 *      |                                     ^  |  ^
 *      +-------------------------------------+  |  |  resend, or postpone
 *          returned, or refused admission       v  |
 *                                             REFUSED
 * }</pre>
 *
 * <p>{@link org.gridspace.client.consumer.ConsumerTimes} has the time limits.
 */
@Internal
@NullMarked
package org.gridspace.client.consumer;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
