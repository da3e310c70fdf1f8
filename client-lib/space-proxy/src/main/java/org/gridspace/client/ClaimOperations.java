package org.gridspace.client;

import java.rmi.RemoteException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.client.session.ClientEnvironment;
import org.gridspace.client.session.Session;
import org.gridspace.client.session.SpaceRoutes;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.TypeCount;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EntryCounts;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClaimRequest.EndDelay;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/** Implements the methods of {@link TypedSpace} for single claims, conditional writes, and delayed and dead entries. Immutable. */
final class ClaimOperations {
    private final RemoteSpace space;

    /** @throws IllegalStateException if the view belongs to a transaction */
    ClaimOperations(TypedSpace view) {
        if (view instanceof RemoteTypedSpace remote && remote.hasTransaction()) {
            throw new IllegalStateException(
                    "claims, delays, conditions, counts and dead entries cannot be part of a transaction;"
                            + " call this method on the space itself. To write several entries in one step, use writeAll with"
                            + " Write objects, or Claim.commit");
        }
        space = view.standard();
    }

    RemoteSpace space() {
        return space;
    }

    /** Returns the client's session once it is open, and throws if it cannot be opened. */
    static Session open(SpaceClient client) {
        Session session = client.session();
        if (!session.isConnected()) {
            try {
                return client.opened();
            } catch (RemoteException e) {
                throw TypedExceptionTranslator.translate(e);
            }
        }
        return session;
    }

    SpaceClient client() {
        return new RemoteTypedSpace(space, 0).client();
    }

    private Session session() {
        return open(client());
    }

    <T> Optional<Claim<T>> claim(Query<T> query, Retry retry, Duration timeout) throws InterruptedException {
        long timeoutMillis = JiniDurations.millis(timeout);
        ClientEnvironment environment = SpaceRoutes.environment(space.address().spaceId());
        long startNanos = environment.nanoTime();
        for (long left = timeoutMillis;
                ;
                left = Math.max(
                        0, timeoutMillis - TimeUnit.NANOSECONDS.toMillis(environment.nanoTime() - startNanos))) {
            RemoteTypedSpace.requireUninterrupted();
            Optional<SessionClaim<T>> found = RemoteTypedSpace.await(
                            new ClaimCall<>(session(), space.guards(), query, retry, left, 1, 0)
                                    .awaited()
                                    .start())
                    .map(claims -> claims.get(0));
            if (found.isEmpty()) {
                return Optional.empty();
            }
            Verdict unusable = found.get().unpack(QuerySet.of(query));
            if (unusable instanceof Verdict.Postponed ofOtherVersion) {
                found.get().release();
                throw new EntryUnusable(ofOtherVersion.reason() + ". The entry stays in the space", null);
            } else if (unusable instanceof Verdict.Failed failed) {
                RemoteTypedSpace.await(found.get().fail(SessionClaim.storedReason(failed)));
            } else if (found.get().hasFaultAt(TestHooks.Point.BEFORE_HANDLER)) {
                found.get().release();
            } else {
                try {
                    MemoryOrder.acquire();
                } catch (HeapFailure e) {
                    found.get().release();
                    throw e;
                }
                return Optional.of(found.get());
            }
        }
    }

    SpaceLease writeAfter(Object entry, Duration delay, Duration lease) {
        PackedEntry packed = RemoteTypedSpace.pack(entry);
        MemoryOrder.release();
        long delayMillis = JiniDurations.millis(delay);
        long leaseMillis = JiniDurations.lease(lease);
        SpaceClient client = client();
        return call(
                session(),
                packed,
                Reply.Written.class,
                (sequence, typeId) -> Guards.over(
                        space.guards(),
                        new ClaimRequest.WriteAfter(
                                sequence, new NewEntry(typeId, packed.fields(), leaseMillis), delayMillis)),
                (written, sent) -> client.entryLease(
                        written.entryId(), JiniDurations.expiration(sent, written.leaseMillis()), space.guards()));
    }

    List<Boolean> writeAll(Collection<Write> writes) {
        if (writes.isEmpty()) {
            return List.of();
        }
        var request = new WriteCall(writes);
        MemoryOrder.release();
        Session session = session();
        var call = new SimpleCall<>(Reply.Committed.class, (Reply.Committed written, long sent) -> written.entryIds());
        long[] ids = RemoteTypedSpace.await(request.send(session, 0, space.guards(), call.awaitedIn(session)));
        return LongStream.of(ids).mapToObj(id -> id != 0).toList();
    }

    Counts count(Query<?> query) {
        Session session = session();
        PackedTemplate template = query.template().unordered();
        EntryCounts counts = call(
                session,
                template.entry(),
                Reply.Counted.class,
                (sequence, typeId) -> new ClaimRequest.Count(sequence, template.numbered(typeId, session)),
                (counted, sent) -> counted.counts());
        return new Counts(counts.ready(), counts.held(), counts.delayed(), counts.dead());
    }

    /** @throws IllegalArgumentException if no entry can have the class */
    static String nameOf(Class<?> type) {
        if (!type.isRecord() && (type.isInterface() || !Entry.class.isAssignableFrom(type))) {
            throw new IllegalArgumentException(
                    type.getName() + " is neither a record nor a class that implements Entry");
        }
        return type.getName();
    }

    void limit(String className, int claims, Duration period) {
        long periodMillis = JiniDurations.millis(period);
        if (claims == 0 || !ClaimRequest.Throttle.isValid(claims, periodMillis)) {
            throw new IllegalArgumentException("a limit must allow 1 to " + ClaimRequest.Throttle.MAX_CLAIMS
                    + " claims in a period of 1 ms to 366 days, but was " + claims + " in " + period
                    + "; pause allows none");
        }
        throttle(className, ClaimRequest.Throttle.Kind.LIMIT, claims, periodMillis);
    }

    void throttle(String className, ClaimRequest.Throttle.Kind kind, int claims, long periodMillis) {
        Session session = session();
        RemoteTypedSpace.await(SimpleCall.withoutResult(Reply.Done.class)
                .awaitedIn(session)
                .send(
                        session,
                        0,
                        sequence -> Guards.over(
                                space.guards(),
                                new ClaimRequest.Throttle(sequence, className, kind, claims, periodMillis))));
        space.throttles().record(session.space().spaceId(), className, kind, claims, periodMillis);
    }

    long remove(Query<?> query) {
        return inSteps(query, ClaimRequest.Remove::new);
    }

    <T> Stream<DeadEntry<T>> dead(Query<T> query) {
        return Stream.iterate(
                        deadAfter(query, 0),
                        page -> !page.isEmpty(),
                        page -> deadAfter(query, page.get(page.size() - 1).id()))
                .flatMap(List::stream);
    }

    private <T> List<DeadEntry<T>> deadAfter(Query<T> query, long afterEntryId) {
        Session session = session();
        QuerySet<T> queries = QuerySet.of(query);
        return call(
                session,
                query.template().entry(),
                Reply.Attempted.class,
                (sequence, typeId) ->
                        new ClaimRequest.ListDead(sequence, query.template().numbered(typeId, session), afterEntryId),
                (page, sent) -> page.entries().stream()
                        .map(each -> new DeadEntry<>(queries, TakeBatchCall.packed(session, each.entry()), each))
                        .toList());
    }

    /** Revives or removes the matching dead entries. An entry that dies again meanwhile is not revived twice. */
    long revive(Query<?> query, boolean removes) {
        return inSteps(
                query,
                (sequence, template, after) ->
                        new ClaimRequest.Revive(sequence, template, after, Long.MAX_VALUE, removes));
    }

    /** Ends the delays of the matching entries, and returns their number. An entry that fails again meanwhile counts once. */
    long endDelays(Query<?> query, EndDelay.Kind kind) {
        return endDelays(query, kind, UnaryOperator.identity());
    }

    private long endDelays(Query<?> query, EndDelay.Kind kind, UnaryOperator<EncodedTemplate> narrowing) {
        return inSteps(
                query,
                (sequence, template, after) ->
                        new EndDelay(sequence, narrowing.apply(template), after, Long.MAX_VALUE, kind));
    }

    /** Asks for each version of the class separately, because a template reaches only a limited number of versions. */
    long retry(String className) {
        Set<EntryType> versions = new LinkedHashSet<>();
        for (TypeCount each : RemoteTypedSpace.await(client().census())) {
            List<EntryType.Level> levels = each.type().levels();
            IntStream.range(0, levels.size())
                    .filter(depth -> levels.get(depth).className().equals(className))
                    .findFirst()
                    .ifPresent(depth -> versions.add(new EntryType(levels.subList(0, depth + 1))));
        }
        long count = 0;
        for (EntryType version : versions) {
            var all = new PackedTemplate(new PackedEntry(version, PackedFields.pack(new byte[version.fieldCount()][])));
            count += endDelays(
                    new Query<>(all, PackedEntry.class, entry -> entry),
                    EndDelay.Kind.RETRY,
                    template -> new EncodedTemplate(template.typeIdWithoutFlags(), template.fields()));
        }
        return count;
    }

    /** Creates a request that changes the next matches after an entry. */
    @FunctionalInterface
    private interface Step {
        Request create(long sequence, EncodedTemplate template, long afterEntryId);
    }

    /** Repeats a request until it has covered all matches, and returns their number. */
    private long inSteps(Query<?> query, Step step) {
        long count = 0;
        long[] ids = {0};
        do {
            long after = ids[ids.length - 1];
            Session session = session();
            ids = call(
                    session,
                    query.template().entry(),
                    Reply.Committed.class,
                    (sequence, typeId) -> Guards.over(
                            space.guards(),
                            step.create(sequence, query.template().numbered(typeId, session), after)),
                    (changed, sent) -> changed.entryIds());
            count += ids.length;
        } while (ids.length == RequestLimits.CLAIMED_ENTRIES);
        return count;
    }

    /** Creates a request from its sequence number and the type ID of its entry or template. */
    @FunctionalInterface
    private interface RequestFactory {
        Request create(long sequence, int typeId);
    }

    private static <R extends Reply, T> T call(
            Session session,
            PackedEntry entry,
            Class<R> reply,
            RequestFactory request,
            SimpleCall.ResultMapper<R, T> mapper) {
        var call = new SimpleCall<>(reply, mapper).awaitedIn(session);
        session.typeIds()
                .with(
                        entry.type(),
                        typeId ->
                                call.send(session, entry.fields().length, sequence -> request.create(sequence, typeId)),
                        call::failed);
        return RemoteTypedSpace.await(call.future());
    }
}
