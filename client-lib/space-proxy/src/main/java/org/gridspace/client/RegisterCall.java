package org.gridspace.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.session.EventReceiver;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one request to register for events, from the lookup of its templates' type IDs until its event receiver is
 * subscribed. Thread-safe.
 */
final class RegisterCall implements ReplySink {
    private final SpaceClient client;
    private final Session session;
    private final EventKind kind;
    private final List<PackedTemplate> templates;
    private final EventReceiver receiver;
    private final ClassLoader loader;
    private final ReplyFuture<AcceptedEventRegistration> future = new ReplyFuture<>();

    RegisterCall(
            SpaceClient client,
            Session session,
            EventKind kind,
            List<PackedTemplate> templates,
            EventReceiver receiver) {
        this.client = client;
        this.session = session;
        this.kind = kind;
        this.templates = PackedTemplate.unordered(templates);
        this.receiver = receiver;
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        this.loader = context == null ? ClassLoader.getSystemClassLoader() : context;
        future.bindTo(session);
    }

    /** Sends the registration. The receiver may get events before the returned future completes. */
    CompletableFuture<AcceptedEventRegistration> start(long transaction, long leaseMillis) {
        session.events().registering();
        session.typeIds()
                .withAll(
                        PackedTemplate.types(templates),
                        typeIds -> send(typeIds, transaction, leaseMillis),
                        this::failed);
        return future;
    }

    private void send(Map<EntryType, Integer> typeIds, long transaction, long leaseMillis) {
        session.submit(
                number -> new Request.Register(
                        number, transaction, kind, PackedTemplate.numbered(templates, typeIds, session), leaseMillis),
                0,
                this);
    }

    @Override
    public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
        if (reply instanceof Reply.Registered registered) {
            long id = registered.registration();
            long end = JiniDurations.expiration(sentAtMillis, registered.leaseMillis());
            session.subscribe(id, end, receiver, loader);
            future.complete(new AcceptedEventRegistration(
                    id, registered.sequenceNumber(), new SpaceLease(client, LeaseKind.REGISTRATION, id, end)));
        } else {
            failed(RefusalTranslator.toException(reply));
        }
        return true;
    }

    @Override
    public void failed(Exception problem) {
        session.events().notRegistered();
        future.completeExceptionally(problem);
    }
}
