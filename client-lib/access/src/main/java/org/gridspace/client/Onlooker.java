package org.gridspace.client;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.session.ClientName;
import org.gridspace.client.session.Endpoint;
import org.gridspace.client.session.EventReceiver;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/** What somebody asks and does who looks into a space. A thin layer over a {@link SpaceClient}; thread-safe. */
public final class Onlooker {
    private static final int LOOKS_SINCE = 2;

    private final SpaceClient client;

    Onlooker(SpaceClient client) {
        this.client = client;
    }

    /** What this program calls itself in every space: its name, its process, its machine. */
    public static String ownName() {
        return ClientName.OF_THIS_PROGRAM;
    }

    /**
     * Looks into the space; nothing of it changes. Fails with {@link RequestRefused} if it is at a level that doesn't know such questions yet.
     *
     * @param question what to ask
     * @param hopedFor the kind of answer that the question has
     */
    public <A extends Answer> CompletableFuture<A> look(Question question, Class<A> hopedFor) {
        Session target = client.session();
        if (target.version() < LOOKS_SINCE) {
            String reason = "the space can't be looked into before all of its hosts run this release";
            return CompletableFuture.failedFuture(new RequestRefused(reason));
        }
        return new Call<>(Reply.Told.class, (Reply.Told told, long sent) -> hopedFor.cast(told.answer()))
                .in(target, 0, sequence -> new Request.Ask(sequence, question));
    }

    /**
     * The text that says who may do what in the space.
     *
     * @param next replaces it first; empty to leave it
     */
    public CompletableFuture<String> access(String next) {
        return new Call<>(Reply.AccessIs.class, (Reply.AccessIs is, long sent) -> is.text())
                .in(client.session(), 0, sequence -> new AccessRequest(sequence, next));
    }

    /** Which host is asked. */
    public String place() {
        Endpoint place = client.session().place();
        return HostPort.text(place.host(), place.port());
    }

    /** Ends what another client has begun, as if its time were up: a request that waits, by its number there, or a transaction. */
    public CompletableFuture<Boolean> cutShort(boolean waits, long number) {
        return new Call<>(Reply.Done.class, (Reply.Done done, long sent) -> true)
                .in(client.session(), 0, sequence -> new Request.CutShort(sequence, waits, number));
    }

    /** The lease of any entry, by its number: renewing and cancelling it needs nothing more. */
    public SpaceLease leaseOf(long entry) {
        return client.entryLease(entry, System.currentTimeMillis(), null);
    }

    /** The types behind numbers in answers of {@link #look}. */
    public CompletableFuture<Map<Integer, EntryType>> typesOf(Collection<Integer> numbers) {
        var types = new CompletableFuture<Map<Integer, EntryType>>();
        client.session().types().withAll(numbers, types::complete, types::completeExceptionally);
        return types;
    }

    /** Tells of entries that match as they become visible, until the lease has ended. */
    public CompletableFuture<SpaceLease> watchPacked(PackedEntry template, long leaseMillis, EventReceiver receiver) {
        return client.registerPacked(EventKind.VISIBLE, List.of(new PackedTemplate(template)), leaseMillis, receiver, 0)
                .thenApply(Registration::lease);
    }
}
