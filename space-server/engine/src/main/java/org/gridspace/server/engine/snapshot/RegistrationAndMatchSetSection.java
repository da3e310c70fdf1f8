package org.gridspace.server.engine.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.session.LeasedQuery;
import org.gridspace.server.engine.session.LeasedQueryTable;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.EventRegistrationManager;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.EventKind;
import org.jspecify.annotations.Nullable;

/** Snapshot sections for event registrations and match sets. */
final class RegistrationAndMatchSetSection {
    private static final int PAGE_MARK_COUNT = 4;

    private final int level;
    private final List<CapturedRegistration> registrations = new ArrayList<>();
    private final List<CapturedMatchSet> matchSets = new ArrayList<>();

    /** A registration together with a copy of its mutable fields. */
    private record CapturedRegistration(
            Registration registration,
            long session,
            long expiresAtMillis,
            long forgottenAtMillis,
            long sequenceNumber,
            Completions.@Nullable Adoption adoption,
            boolean heirKnown,
            @Nullable SessionId heir) {}

    /** A match set together with a copy of its mutable fields. */
    private record CapturedMatchSet(MatchSet set, long expiresAtMillis, long[] marks) {}

    RegistrationAndMatchSetSection(SpaceState state) {
        level = state.context().level();
        for (Registration registration : state.registrations().grants().all()) {
            registrations.add(new CapturedRegistration(
                    registration,
                    registration.session().number(),
                    registration.expiresAtMillis(),
                    registration.forgottenAtMillis(),
                    registration.sequenceNumber(),
                    registration.adoption(),
                    registration.isSuccessorKnown(),
                    registration.successor()));
        }
        for (MatchSet set : state.matchSets().grants().all()) {
            matchSets.add(new CapturedMatchSet(set, set.expiresAtMillis(), set.pageMarks()));
        }
    }

    private static void write(LeasedQuery grant, long session, long expiresAtMillis, ByteSink sink) {
        Transaction transaction = grant.transaction();
        sink.number(grant.id());
        sink.number(session);
        sink.number(transaction == null ? 0 : transaction.id());
        StoredValueCodec.time(expiresAtMillis, sink);
        BlockedRequestSection.templates(grant, sink);
    }

    void writeRegistrations(BlockWriter out) throws IOException {
        out.begin(SnapshotSection.Kinds.REGISTRATIONS);
        var inOrder = new ArrayList<>(registrations);
        inOrder.sort(Comparator.comparingLong(each -> each.registration().id()));
        for (CapturedRegistration each : inOrder) {
            ByteSink sink = out.sink();
            write(each.registration(), each.session(), each.expiresAtMillis(), sink);
            sink.constant(each.registration().kind());
            sink.number(each.sequenceNumber());
            writeAdoption(each, sink);
            if (level >= 2) {
                StoredValueCodec.time(each.forgottenAtMillis(), sink);
            }
            out.endItem();
        }
    }

    private static void writeAdoption(CapturedRegistration each, ByteSink sink) {
        Completions.Adoption adoption = each.adoption();
        sink.flag(adoption != null);
        if (adoption == null) {
            return;
        }
        sink.string(adoption.peer(), StoredValueCodec.MAX_CHARS);
        sink.bytes(adoption.listener(), PackedFields.MAX_BYTES);
        sink.bytes(adoption.handback(), PackedFields.MAX_BYTES);
        SessionId heir = each.heir();
        sink.flag(each.heirKnown());
        sink.flag(heir != null);
        if (heir != null) {
            StoredValueCodec.sessionId(heir, sink);
        }
    }

    static void readRegistration(ByteSource source, RestoreContext to) throws MalformedBytesException {
        EventRegistrationManager registrations = to.state().registrations();
        long id = to.requireIssued(source.number(), registrations.grants().lastId(), source);
        SessionState session = to.anySession(source);
        Transaction transaction = to.transaction(source);
        long expiresAt = StoredValueCodec.time(source);
        List<CompiledTemplate> patterns = to.patterns(session, source);
        EventKind kind = source.constant(EventKind.values());
        var registration = new Registration(id, kind, patterns, session, transaction, expiresAt);
        registration.sequenceNumber(source.number());
        if (source.flag()) {
            registration.setAdoption(new Completions.Adoption(
                    id,
                    source.string(StoredValueCodec.MAX_CHARS, "peer"),
                    source.bytes(PackedFields.MAX_BYTES, "listener"),
                    source.bytes(PackedFields.MAX_BYTES, "handback")));
            boolean heirKnown = source.flag();
            SessionId heir = source.flag() ? StoredValueCodec.sessionId(source) : null;
            RestoreContext.require(
                    heirKnown || heir == null,
                    "a registration has a successor session but is marked as having none yet",
                    source);
            if (heirKnown) {
                registration.setSuccessor(heir);
            }
        }
        if (to.state().context().level() >= 2) {
            registration.endAt(expiresAt, StoredValueCodec.time(source));
        }
        boolean orphan = to.ended().get(session.number()) == session;
        boolean mayBe =
                orphan ? registration.awaitsSuccessor() || registration.isAbandoned() : !registration.isAbandoned();
        RestoreContext.require(mayBe, "the state of a registration does not match the state of its session", source);
        RestoreContext.require(registrations.grants().get(id) == null, "duplicate registration", source);
        registrations.add(registration);
    }

    void writeMatchSets(BlockWriter out) throws IOException {
        out.begin(SnapshotSection.Kinds.MATCH_SETS);
        var inOrder = new ArrayList<>(matchSets);
        inOrder.sort(Comparator.comparingLong(each -> each.set().id()));
        for (CapturedMatchSet each : inOrder) {
            ByteSink sink = out.sink();
            write(each.set(), each.set().session().number(), each.expiresAtMillis(), sink);
            sink.number(each.set().upToEntry());
            sink.number(each.set().maxEntries());
            for (long mark : each.marks()) {
                sink.number(mark);
            }
            out.endItem();
        }
    }

    static void readMatchSet(ByteSource source, RestoreContext to) throws MalformedBytesException {
        LeasedQueryTable<MatchSet> grants = to.state().matchSets().grants();
        long id = to.requireIssued(source.number(), grants.lastId(), source);
        SessionState session = to.session(source);
        Transaction transaction = to.transaction(source);
        long expiresAt = StoredValueCodec.time(source);
        List<CompiledTemplate> patterns = to.patterns(session, source);
        var set = new MatchSet(id, patterns, session, transaction, expiresAt, source.number(), source.number());
        long[] marks = new long[PAGE_MARK_COUNT];
        for (int i = 0; i < PAGE_MARK_COUNT; i++) {
            marks[i] = source.number();
        }
        set.pageMarks(marks);
        RestoreContext.require(grants.get(id) == null, "duplicate match set", source);
        grants.add(set);
    }
}
