package org.gridspace.verify.client;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.verify.claim.ClaimWorkload;
import org.gridspace.verify.claim.QueueWorkload;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Performs random writes, takes, reads, transactions and claims until it is halted. Confined to its thread until then,
 * except for {@link #halt}.
 */
final class RandomWorkload implements Runnable {
    /** Transaction lease. It is longer than any fault lasts, so no transaction expires. */
    private static final long TRANSACTION_MILLIS = 120_000;

    private static final int MAX_WAIT_MILLIS = 30;
    private static final int MAX_THINK_MICROS = 8_000;

    private final RecordingCaller caller;
    private final EntryKeyRange keys;
    private final Random random;
    private final @Nullable ClaimWorkload claims;
    private final @Nullable QueueWorkload queues;
    private volatile boolean halted;

    RandomWorkload(RecordingCaller caller, ClientCommand.Work work) {
        this.caller = caller;
        this.keys = work.keys();
        this.random = new Random(work.seed());
        this.claims = work.level() >= FeatureLevel.CONSUMERS ? caller.claims(keys, random) : null;
        this.queues = work.level() >= FeatureLevel.CONDITIONS ? caller.queues(keys, random, work.level()) : null;
    }

    void halt() {
        halted = true;
    }

    /** Finishes the workloads with claims, after all clients have halted. */
    void finishClaims() {
        Objects.requireNonNull(claims).finish();
        if (queues != null) {
            queues.finish();
        }
    }

    @Override
    public void run() {
        while (!halted) {
            int pair = keys.anyPair(random);
            if (claims != null && random.nextInt(100) < 30) {
                claims.step(MAX_WAIT_MILLIS);
            } else if (queues != null && random.nextInt(100) < 30) {
                queues.step(MAX_WAIT_MILLIS);
            } else if (random.nextInt(100) < 25) {
                transaction(pair);
            } else {
                caller.execute(next(pair, 0));
            }
            LockSupport.parkNanos(1_000L * random.nextInt(MAX_THINK_MICROS));
        }
    }

    private RecordedRequest next(int pair, long transaction) {
        int key = pair + random.nextInt(2);
        int dice = random.nextInt(100);
        if (dice < 45) {
            return new RecordedRequest.Write(
                    List.of(new RecordedEntry(caller.newNumber(), key, Long.MAX_VALUE)), transaction);
        }
        int wait = random.nextInt(100) < 70 ? 0 : random.nextInt(MAX_WAIT_MILLIS);
        return new RecordedRequest.Match(dice < 85, false, List.of(key), 1, wait, transaction);
    }

    /**
     * Runs a few operations under a transaction, then commits or aborts it. If an operation fails, the transaction has
     * already ended.
     */
    private void transaction(int pair) {
        long transaction = caller.newNumber();
        boolean active = caller.execute(new RecordedRequest.Begin(transaction, TRANSACTION_MILLIS))
                instanceof OperationResult.Done;
        for (int steps = 1 + random.nextInt(3); active && steps > 0; steps--) {
            active = caller.execute(next(pair, transaction)).isSuccess();
        }
        if (active && random.nextInt(100) < 75) {
            caller.execute(new RecordedRequest.Commit(transaction, List.of()));
        } else if (active) {
            caller.execute(new RecordedRequest.Abort(transaction));
        }
    }
}
