package org.gridspace.vocabulary;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.LeaseKind;
import org.junit.jupiter.api.Test;

/**
 * Checks the order of enum constants whose ordinals appear in logs, snapshots and messages. New constants must be added
 * at the end, and none may be removed.
 */
class NumbersTest {
    @Test
    void kindsOfMatch_always_keepTheirNumbers() {
        assertThat(MatchKind.values())
                .startsWith(MatchKind.READ, MatchKind.READ_IF_EXISTS, MatchKind.TAKE, MatchKind.TAKE_IF_EXISTS);
    }

    @Test
    void kindsOfLease_always_keepTheirNumbers() {
        assertThat(LeaseKind.values())
                .startsWith(LeaseKind.ENTRY, LeaseKind.TRANSACTION, LeaseKind.REGISTRATION, LeaseKind.CONTENTS);
    }

    @Test
    void kindsOfEvent_always_keepTheirNumbers() {
        assertThat(EventKind.values()).startsWith(EventKind.WRITTEN, EventKind.AVAILABLE, EventKind.VISIBLE);
    }

    @Test
    void kindsOfRelease_always_keepTheirNumbers() {
        assertThat(ClaimRequest.Release.Kind.values())
                .startsWith(
                        ClaimRequest.Release.Kind.FAILED,
                        ClaimRequest.Release.Kind.FAILED_WITH_DELAY,
                        ClaimRequest.Release.Kind.REJECTED,
                        ClaimRequest.Release.Kind.POSTPONED,
                        ClaimRequest.Release.Kind.UNREAD);
    }

    @Test
    void kindsOfEndDelay_always_keepTheirNumbers() {
        assertThat(ClaimRequest.EndDelay.Kind.values())
                .startsWith(
                        ClaimRequest.EndDelay.Kind.RETRY,
                        ClaimRequest.EndDelay.Kind.ADVANCE,
                        ClaimRequest.EndDelay.Kind.GIVE_UP);
    }

    @Test
    void comparisons_always_keepTheirNumbers() {
        assertThat(Comparison.values())
                .startsWith(
                        Comparison.NOT_EQUAL,
                        Comparison.LESS,
                        Comparison.AT_MOST,
                        Comparison.GREATER,
                        Comparison.AT_LEAST,
                        Comparison.ORDER);
    }

    @Test
    void refusals_always_keepTheirNumbers() {
        assertThat(Refusal.values())
                .startsWith(
                        Refusal.SESSION_ENDED,
                        Refusal.STALE_SEQUENCE,
                        Refusal.UNKNOWN_LEASE,
                        Refusal.UNKNOWN_TRANSACTION,
                        Refusal.UNKNOWN_TYPE,
                        Refusal.BAD_REQUEST,
                        Refusal.LIMIT,
                        Refusal.CANNOT_JOIN,
                        Refusal.CRASH_COUNT,
                        Refusal.UNREACHABLE,
                        Refusal.CANNOT_COMMIT,
                        Refusal.CANNOT_ABORT,
                        Refusal.OUT_OF_SCOPE,
                        Refusal.LOCK_LOST,
                        Refusal.DEADLOCK,
                        Refusal.UNKNOWN_HEAP,
                        Refusal.UNKNOWN_NODE,
                        Refusal.NODE_CHANGED,
                        Refusal.DENIED);
    }

    @Test
    void statesOfATransaction_always_keepTheirNumbers() {
        assertThat(TransactionState.values())
                .startsWith(
                        TransactionState.ACTIVE,
                        TransactionState.VOTING,
                        TransactionState.COMMITTED,
                        TransactionState.ABORTED);
    }
}
