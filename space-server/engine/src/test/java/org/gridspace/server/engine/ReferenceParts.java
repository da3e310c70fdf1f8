package org.gridspace.server.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Data classes that hold the state of a {@link ReferenceSpace}. */
final class ReferenceParts {
    private ReferenceParts() {}

    /** An entry. */
    static final class Item {
        final long id;
        final int type;
        final byte[] packed;
        final byte[] @Nullable [] values;
        final List<Deal> readers = new ArrayList<>();
        long end;
        int failures;
        boolean isRetrying;
        boolean isBarred; // from being claimed ahead

        /** The ID of the entry that this one has replaced, or 0. */
        long place;

        String reason = "";
        String failure = "";
        long due; // while the entry is absent; Long.MAX_VALUE if it is dead

        @Nullable
        Deal writer;

        @Nullable
        Deal taker;

        Item(long id, int type, byte[] packed, int fields, long end) {
            this.id = id;
            this.type = type;
            this.packed = packed;
            this.values = PackedFields.unpack(packed, fields);
            this.end = end;
        }
    }

    /** A transaction. */
    static final class Deal {
        final long id;
        final @Nullable Client client;
        Transaction.State state = Transaction.State.ACTIVE;
        boolean took;
        ReferenceTransactions.@Nullable Part foreign;
        ReferenceTransactions.@Nullable Votes votes;
        long claimed; // the ID of the claimed entry, or 0
        boolean isAhead; // until the claim ends otherwise than by an abort
        boolean isReleased;
        RetryPolicy retry;
        long lease;
        long end;

        Deal(long id, @Nullable Client client, long lease, long end) {
            this.id = id;
            this.client = client;
            this.lease = lease;
            this.end = end;
        }
    }

    /** A session. */
    static final class Client {
        final long number;
        final SessionId id;
        final long lease;
        final TreeMap<Long, Kept> kept = new TreeMap<>();
        final TreeSet<Long> finished = new TreeSet<>();
        final TreeSet<Long> undecided = new TreeSet<>();
        boolean attached = true;
        long attachment = 1;
        long floor;
        long end;

        /** Pseudo-transaction that holds the client's unacknowledged takes while it is disconnected. */
        final Deal unconfirmed = new Deal(0, this, 0, 0);

        Client(long number, SessionId id, long lease) {
            this.number = number;
            this.id = id;
            this.lease = lease;
        }
    }

    /**
     * An outcome stored by a session. For each entry in it, {@code backUntil} gives the time until which the entry is
     * put back if the session ends.
     */
    record Kept(CommandOutcome outcome, long... backUntil) {
        /** Returns the entries to put back. */
        List<FoundEntry> taken() {
            return backUntil.length == 0 ? List.of() : ReferenceBatches.entries(outcome);
        }
    }

    /** A blocked request. */
    static final class Waiting {
        final Command.Origin origin;
        final MatchKind kind;
        final List<EncodedTemplate> templates;
        final long hold;
        final long most; // 0 for a single-entry request
        final Client client;

        @Nullable
        final Deal deal;

        final List<Item> gathered = new ArrayList<>();
        ClaimRequest.@Nullable Claim claim;
        boolean closed;
        long attachment;
        long end;

        Waiting(Request.Match match, Client client, @Nullable Deal deal) {
            this.origin = new Command.Origin(client.number, match.sequence());
            this.kind = match.kind();
            this.templates = List.of(match.template());
            this.hold = match.holdMillis();
            this.most = 0;
            this.client = client;
            this.attachment = client.attachment;
            this.deal = deal;
        }

        Waiting(Request.TakeBatch take, Client client, @Nullable Deal deal) {
            this.origin = new Command.Origin(client.number, take.sequence());
            this.kind = MatchKind.TAKE;
            this.templates = take.templates();
            this.hold = 0;
            this.most = take.maxEntries();
            this.client = client;
            this.attachment = client.attachment;
            this.deal = deal;
        }

        Waiting(ClaimRequest.Claim claim, Client client) {
            this(
                    new Request.TakeBatch(
                            claim.sequence(),
                            0,
                            List.of(claim.template()),
                            claim.timeoutMillis(),
                            Math.min(RequestLimits.CLAIMED_ENTRIES, claim.count() + claim.ahead())),
                    client,
                    null);
            this.claim = claim;
        }

        long sequence() {
            return origin.sequence();
        }

        /** Returns whether the client is connected and has sent or repeated this request on its current connection. */
        boolean isWanted() {
            return client.attached && attachment == client.attachment;
        }
    }
}
