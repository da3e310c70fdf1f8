package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.refused;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;

import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntrySelection;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.entries.StoredVersions;
import org.gridspace.server.engine.session.EntryBatch;
import org.gridspace.server.engine.session.MatchParameters;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.OperationHandlers;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests to claim, release and replace entries, to write them with a delay or a condition, to remove and count
 * them, to end their delays, and to list and revive dead ones.
 */
final class ClaimRequestHandler implements OperationHandlers.Claims<SessionState, CommandOutcome> {
    private final SpaceState state;
    private final EntryStore store;
    private final RequestValidator validator;

    ClaimRequestHandler(SpaceState state) {
        this.state = state;
        store = state.store();
        validator = state.validator();
    }

    @Override
    public CommandOutcome claim(ClaimRequest.Claim request, SessionState session) {
        CommandOutcome.Refused refusal = refusalOf(request.template(), StoredVersions.Search.CLAIM);
        if (refusal != null) {
            return refusal;
        } else if (!request.retry().isValid()
                || request.timeoutMillis() < 0
                || request.ahead() < 0
                || request.count() < (request.ahead() == 0 || request.timeoutMillis() > 0 ? 1 : 0)) {
            return refused(Refusal.BAD_REQUEST, "a claim has an invalid retry policy, timeout or number of entries");
        } else if (request.groupField() != ClaimRequest.Claim.NO_GROUPS && !hasValidGroups(request)) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "a claim with groups requires feature level 7, a field of its class and no order");
        } else if (request.groupLimit() != 1 && !hasValidGroupLimit(request)) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "a limit for each group requires feature level 8, groups and a number in range");
        } else if (state.transactions().isFull()) {
            return CommandOutcome.Refused.TOO_MANY_TRANSACTIONS;
        }
        return state.matcher()
                .takeBatch(
                        request,
                        MatchParameters.of(request, session),
                        List.of(pattern(request.template())),
                        session,
                        null);
    }

    private boolean hasValidGroups(ClaimRequest.Claim request) {
        return state.context().level() >= FeatureLevel.CONDITIONS
                && request.groupField() >= 0
                && request.groupField() < pattern(request.template()).type().fieldCount()
                && Condition.firstOrder(request.template().conditions()) == null;
    }

    private boolean hasValidGroupLimit(ClaimRequest.Claim request) {
        return state.context().level() >= FeatureLevel.TURNS
                && request.groupField() != ClaimRequest.Claim.NO_GROUPS
                && request.groupLimit() > 0
                && request.groupLimit() <= ClaimRequest.Claim.MAX_GROUP_LIMIT;
    }

    @Override
    public CommandOutcome release(ClaimRequest.Release request, SessionState session) {
        Transaction transaction = state.transactions().get(session, request.transaction());
        if (transaction == null || transaction.claim() == null) {
            return unknownTransaction(request.transaction());
        } else if (request.delayMillis() < 0
                || request.reason().isEmpty()
                || request.reason().length() > RequestLimits.REASON_CHARS) {
            return refused(Refusal.BAD_REQUEST, "the release of a claim has an invalid delay or reason");
        } else if (state.context().level() < request.since()) {
            return refused(Refusal.BAD_REQUEST, "this release of a claim requires feature level " + request.since());
        }
        long id = transaction.claim().entryId();
        if (request.kind().usesAttempt() && store.table().contains(id)) {
            store.typeOf(id)
                    .statistics()
                    .failedBy(session.number(), state.context().nowMillis());
        } else if (request.kind() == ClaimRequest.Release.Kind.UNREAD
                && store.table().contains(id)) {
            store.throttles().refund(store.typeOf(id));
        }
        state.terminations().releaseClaim(transaction, request.kind(), request.delayMillis(), request.reason());
        state.terminations().abort(transaction);
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome giveBack(ClaimRequest.GiveBack request, SessionState session) {
        Transaction transaction = state.transactions().get(session, request.transaction());
        if (state.context().level() < ClaimRequest.GiveBack.SINCE) {
            return refused(Refusal.BAD_REQUEST, "giving entries back requires feature level 9");
        } else if (request.transaction() != 0 && (transaction == null || transaction.claim() != null)) {
            return unknownTransaction(request.transaction());
        }
        var ids = new LongRBTreeSet();
        var asked = new LongOpenHashSet(request.entryIds());
        CommandOutcome receipt = session.receipt(request.take());
        for (FoundEntry entry : receipt == null ? List.<FoundEntry>of() : SessionState.entriesOf(receipt)) {
            if (asked.contains(entry.entryId())
                    && !Objects.requireNonNull(state.types().node(entry.typeId()))
                            .isJobEntry()) {
                ids.add(entry.entryId());
            }
        }
        return new CommandOutcome.Committed(state.terminations().giveBack(request, ids, session, transaction));
    }

    @Override
    public CommandOutcome writeAfter(ClaimRequest.WriteAfter request, SessionState session) {
        NewEntry entry = request.entry();
        CommandOutcome.Refused refusal = refusalOf(validator.refusalOf(entry), entry.typeId());
        if (refusal != null) {
            return refusal;
        } else if (request.delayMillis() < 0) {
            return refused(Refusal.BAD_REQUEST, "the delay of an entry is negative");
        }
        long id = write(session)
                .apply(null, List.of(new ConditionalEntry(entry, request.delayMillis(), List.of(), null)))[0];
        long start = SpaceTime.after(state.context().nowMillis(), request.delayMillis());
        return new CommandOutcome.Written(id, SpaceTime.after(start, entry.leaseMillis()));
    }

    private ConditionalWrite write(SessionState session) {
        return new ConditionalWrite(state, this::pattern, state.context().partyOf(session));
    }

    @Override
    public CommandOutcome writeIf(ClaimRequest.WriteIf request, SessionState session) {
        CommandOutcome.Refused refusal = refusalOf(request.entries());
        Transaction claim = state.transactions().get(session, request.claim());
        if (refusal != null) {
            return refusal;
        } else if (request.claim() != 0 && (claim == null || claim.claim() == null)) {
            return unknownTransaction(request.claim());
        } else if (claim != null && claim.commitProtocol() != null) {
            return CommandOutcome.Refused.NEEDS_TWO_PHASE_COMMIT;
        }
        return new CommandOutcome.Committed(write(session).apply(claim, request.entries()));
    }

    @Override
    public CommandOutcome remove(ClaimRequest.Remove request, SessionState session) {
        CommandOutcome.Refused refusal = refusalOfSelection(request.template());
        if (refusal != null) {
            return refusal;
        }
        LongList ids = new EntrySelection(store, pattern(request.template()))
                .removable(request.afterEntryId(), RequestLimits.CLAIMED_ENTRIES);
        ids.forEach(id -> state.terminations().removeEntry(id));
        return new CommandOutcome.Committed(ids.toLongArray());
    }

    @Override
    public CommandOutcome throttle(ClaimRequest.Throttle request, SessionState session) {
        if (state.context().level() < FeatureLevel.CONDITIONS) {
            return needsConditions();
        } else if (!ClaimRequest.Throttle.isValid(request.claims(), request.periodMillis())) {
            return refused(Refusal.BAD_REQUEST, "the number of claims or the period of a limit is out of range");
        }
        long now = state.context().nowMillis();
        if (request.kind() == ClaimRequest.Throttle.Kind.LIMIT
                && store.throttles().isRaisedBy(request)) {
            state.types().nodes().stream()
                    .filter(type -> type.type().isOrExtends(request.className()))
                    .forEach(type -> type.statistics().flow().unblock(now));
        }
        boolean fits = switch (request.kind()) {
            case PAUSE -> store.throttles().setPaused(request.className(), true);
            case RESUME -> store.throttles().setPaused(request.className(), false);
            case LIMIT -> store.throttles().limit(request, now);
            case RETRY -> {
                store.endRetryDelays(request.className(), now);
                yield true;
            }
        };
        return fits ? new CommandOutcome.Done() : refused(Refusal.LIMIT, "too many classes are paused or limited");
    }

    @Override
    public CommandOutcome count(ClaimRequest.Count request, SessionState session) {
        CommandOutcome.Refused refusal = refusalOfSelection(request.template());
        return refusal != null
                ? refusal
                : new CommandOutcome.Counted(new EntrySelection(store, pattern(request.template())).count());
    }

    @Override
    public CommandOutcome listDead(ClaimRequest.ListDead request, SessionState session) {
        CommandOutcome.Refused refusal = refusalOf(request.template());
        if (refusal != null) {
            return refusal;
        }
        var batch = new EntryBatch(RequestLimits.DEAD_ENTRIES, state.limits());
        var page = new ArrayList<AttemptedEntry>();
        for (long id : store.findDead(
                pattern(request.template()), request.afterEntryId(), Long.MAX_VALUE, RequestLimits.DEAD_ENTRIES)) {
            FoundEntry entry = store.found(id);
            if (!batch.hasRoomFor(entry.length())) {
                break;
            }
            batch.add(entry, 0);
            AttemptTable.Row row = store.attempts().get(id);
            page.add(new AttemptedEntry(entry, 0, row.failedAttempts(), row.reason()));
        }
        return new CommandOutcome.Attempted(List.copyOf(page));
    }

    @Override
    public CommandOutcome revive(ClaimRequest.Revive request, SessionState session) {
        CommandOutcome.Refused refusal = refusalOf(request.template());
        if (refusal != null) {
            return refusal;
        }
        LongList ids = store.findDead(
                pattern(request.template()),
                request.afterEntryId(),
                request.lastEntryId(),
                RequestLimits.CLAIMED_ENTRIES);
        if (request.removes()) {
            ids.forEach(id -> state.history().record(Story.Kind.REMOVED, id, null));
            ids.forEach(store::remove);
        } else {
            state.terminations().revive(ids);
        }
        return new CommandOutcome.Committed(ids.toLongArray());
    }

    @Override
    public CommandOutcome endDelay(ClaimRequest.EndDelay request, SessionState session) {
        CommandOutcome.Refused refusal = state.context().level() < ClaimRequest.EndDelay.SINCE
                ? refused(Refusal.BAD_REQUEST, "ending a delay requires feature level 8")
                : refusalOf(request.template());
        if (refusal != null) {
            return refusal;
        }
        CompiledTemplate pattern = pattern(request.template());
        long after = request.afterEntryId();
        long last = request.lastEntryId();
        int most = RequestLimits.CLAIMED_ENTRIES;
        LongPredicate hasBegun = id -> !store.attempts().get(id).reason().isEmpty()
                && !store.typeOf(id).isBookkeeping();
        LongList ids = switch (request.kind()) {
            case RETRY -> store.findRetrying(pattern, after, last, most);
            case ADVANCE -> store.findIn(store.delayed(), pattern, after, last, most, id -> true);
            case GIVE_UP -> store.findIn(store.delayed(), pattern, after, last, most, hasBegun);
        };
        if (request.kind() == ClaimRequest.EndDelay.Kind.GIVE_UP) {
            ids.forEach(id -> state.terminations().giveUp(id));
        } else {
            state.terminations().advance(ids);
        }
        return new CommandOutcome.Committed(ids.toLongArray());
    }

    @Override
    public CommandOutcome replace(ClaimRequest.Replace request, SessionState session) {
        long id = request.entryId();
        if (!store.table().contains(id) || store.lockIfAny(id) != null) {
            CommandOutcome.Refused refusal = refusalOf(null, 0); // only the feature level
            return refusal == null ? new CommandOutcome.Committed(new long[0]) : refusal;
        }
        long now = state.context().nowMillis();
        long expiry = store.table().expiresAtMillis(id);
        var entry = new NewEntry(
                store.table().typeId(id), request.fields(), expiry == SpaceTime.NEVER ? Long.MAX_VALUE : expiry - now);
        CommandOutcome.Refused refusal = refusalOf(validator.refusalOf(entry), entry.typeId());
        if (refusal != null) {
            return refusal;
        }
        AttemptTable.Row row = store.attempts().get(id);
        boolean keepsPlace = state.context().level() >= FeatureLevel.CONDITIONS;
        boolean isRetrying = store.attempts().retrying().contains(id);
        long timeOfDay = store.attempts().timesOfDay().get(id);
        if (keepsPlace) {
            store.removeFromSet(id);
            store.groups().place(store.lastId() + 1, store.groups().placeOf(id));
        }
        Transaction transaction = state.transactions().begin(session, Long.MAX_VALUE, now);
        transaction.addTaken(id);
        state.history().flows().edits(transaction);
        long[] written = state.terminations()
                .commit(transaction, List.of(entry), row.isDelayed() ? row.dueMillis() : AttemptTable.Row.READY);
        if (keepsPlace && row.isDelayed()) { // with its reason, an entry that has been claimed still holds up its group
            store.setAttempts(written[0], new AttemptTable.Row(0, row.reason(), row.dueMillis()));
            if (isRetrying) {
                store.attempts().markRetrying(written[0]);
            }
            store.attempts().markTimeOfDay(written[0], timeOfDay);
        }
        store.chargeTo(state.context().partyOf(session), written);
        return new CommandOutcome.Committed(written);
    }

    private CommandOutcome.@Nullable Refused refusalOf(List<ConditionalEntry> entries) {
        if (state.context().level() < FeatureLevel.CONDITIONS) {
            return needsConditions();
        } else if (entries.size() > state.limits().batchEntries()) {
            return CommandOutcome.Refused.TOO_MANY_ENTRIES;
        }
        var templates = new ArrayList<EncodedTemplate>(0);
        for (ConditionalEntry each : entries) {
            CommandOutcome.Refused refusal = refusalOf(each);
            if (refusal != null) {
                return refusal;
            }
            each.unless().forEach(unless -> templates.add(unless.template()));
        }
        return validator.refusalOfScans(templates);
    }

    private CommandOutcome.@Nullable Refused refusalOf(ConditionalEntry entry) {
        CommandOutcome.Refused refusal =
                refusalOf(validator.refusalOf(entry.entry()), entry.entry().typeId());
        for (ConditionalEntry.Unless unless : entry.unless()) {
            refusal = refusal == null ? refusalOf(unless.template()) : refusal;
        }
        NewEntry marker = entry.marker();
        if (refusal == null && marker != null) {
            refusal = refusalOf(validator.refusalOf(marker), marker.typeId());
            if (refusal == null
                    && !Objects.requireNonNull(state.types().node(marker.typeId()))
                            .isBookkeeping()) {
                // Otherwise the right to write would be enough to find out which entries exist.
                return refused(Refusal.BAD_REQUEST, "the marker of a write must be of a bookkeeping class");
            }
        }
        if (refusal == null && entry.timeMillis() != 0 && state.context().level() < FeatureLevel.CLOCK) {
            return refused(Refusal.BAD_REQUEST, "a time of day requires feature level " + FeatureLevel.CLOCK);
        }
        return refusal == null && (entry.delayMillis() < 0 || entry.timeMillis() < 0)
                ? refused(Refusal.BAD_REQUEST, "the delay or the time of an entry is negative")
                : refusal;
    }

    private CommandOutcome.@Nullable Refused refusalOfSelection(EncodedTemplate template) {
        return state.context().level() < FeatureLevel.CONDITIONS ? needsConditions() : refusalOf(template);
    }

    private static CommandOutcome.Refused needsConditions() {
        return refused(
                Refusal.BAD_REQUEST, "conditional writes, limits, removing and counting require feature level 7");
    }

    private CommandOutcome.@Nullable Refused refusalOf(EncodedTemplate template) {
        return refusalOf(template, StoredVersions.Search.ALL);
    }

    private CommandOutcome.@Nullable Refused refusalOf(EncodedTemplate template, StoredVersions.Search search) {
        return refusalOf(validator.refusalOfSearch(template, search), template.typeIdWithoutFlags());
    }

    /** @param invalid the refusal of the request's entry or template, or null if that is valid */
    private CommandOutcome.@Nullable Refused refusalOf(CommandOutcome.@Nullable Refused invalid, int typeId) {
        if (state.context().level() < FeatureLevel.CONSUMERS) {
            return refused(Refusal.BAD_REQUEST, "claims, delayed entries and dead entries require feature level 6");
        } else if (invalid == null
                && Objects.requireNonNull(state.types().node(typeId)).isJobEntry()) {
            return refused(
                    Refusal.BAD_REQUEST, "the entries with which the grid runs jobs cannot be claimed or delayed");
        }
        return invalid;
    }

    private CompiledTemplate pattern(EncodedTemplate template) {
        return validator.patternWithoutJobs(template);
    }
}
