package org.gridspace.worker.input;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.common.StackTraces;
import org.gridspace.job.JobKey;
import org.gridspace.job.LocalValue;
import org.gridspace.job.ValueReplyEntry;
import org.gridspace.job.ValueRequestEntry;
import org.jspecify.annotations.Nullable;

/** Asks masters to upload the {@linkplain LocalValue local values} that this worker cannot read. Thread-safe. */
final class ValueRequests {
    private final Executor threads;
    private final long leaseMillis;

    @GuardedBy("this")
    private final SequencedMap<Question, BlobReference> known = new LinkedHashMap<>(16, 0.75f, true);

    /** @param key null for an untrusted task. Others could forge its reply, so that never serves a trusted task */
    record Question(UUID job, @Nullable JobKey key, LocalValue value) {}

    /** @param leaseMillis the time after which a request is repeated */
    ValueRequests(Executor threads, long leaseMillis) {
        this.threads = threads;
        this.leaseMillis = leaseMillis;
    }

    /** Returns the blob with the content of a value. It waits for the master for as long as the value is wanted. */
    CompletableFuture<BlobReference> blobOf(Question question, SpaceClient client, BooleanSupplier isWanted) {
        synchronized (this) {
            BlobReference blob = known.get(question);
            if (blob != null) {
                return CompletableFuture.completedFuture(blob);
            }
        }
        ValueRequestEntry request = ValueRequestEntry.template(question.job);
        request.request = UUID.randomUUID();
        request.value = question.value.name().toString();
        request.hasKey = question.key != null;
        return ask(request, client, isWanted)
                .thenApply(reply -> reply.text(request, question.key))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        new WorkerFault("cannot get a value from the job's master: " + failure.getMessage(), failure)))
                .thenCompose(text -> accept(question, text));
    }

    private CompletableFuture<ValueReplyEntry> ask(
            ValueRequestEntry request, SpaceClient client, BooleanSupplier isWanted) {
        if (!isWanted.getAsBoolean()) {
            return CompletableFuture.failedFuture(new IOException("the task has ended"));
        }
        CompletableFuture<Optional<ValueReplyEntry>> reply = client.write(request, leaseMillis)
                .exceptionallyCompose(failure -> isAtLimit(failure) // repeated like a request that got lost
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(failure))
                .thenCompose(written -> client.read(ValueReplyEntry.template(request), leaseMillis)
                        .future());
        return reply.thenComposeAsync(
                found -> found.isPresent()
                        ? CompletableFuture.completedFuture(found.get())
                        : ask(request, client, isWanted),
                threads);
    }

    /** A secured space limits the requests of a member within one lease, which a job with many files can reach. */
    private static boolean isAtLimit(Throwable failure) {
        return RequestRefused.denialOf(failure) == null
                && StackTraces.causes(failure).stream().anyMatch(RequestRefused.class::isInstance);
    }

    /** Forgets the replies of a job's master. */
    synchronized void end(UUID job) {
        known.keySet().removeIf(question -> question.job.equals(job));
    }

    private synchronized CompletableFuture<BlobReference> accept(Question question, String text) {
        BlobReference blob = BlobReference.parse(text);
        if (blob == null || LocalValue.named(blob) != null) {
            return CompletableFuture.failedFuture(new IOException(text));
        }
        known.put(question, blob);
        if (known.size() > InputQuota.MAX_INPUTS) { // so a task need not ask for what the cache has
            known.pollFirstEntry();
        }
        return CompletableFuture.completedFuture(blob);
    }
}
