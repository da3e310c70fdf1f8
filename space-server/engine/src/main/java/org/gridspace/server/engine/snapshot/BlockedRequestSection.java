package org.gridspace.server.engine.snapshot;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryWatcher;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.BlockedRequestTable;
import org.gridspace.server.engine.session.MatchParameters;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/**
 * Snapshot section for blocked read and take requests, in queue order. The stored fields of a request are immutable, so
 * the requests are not copied.
 */
final class BlockedRequestSection implements SnapshotSection {
    private final Long2ObjectOpenHashMap<BlockedRequest> waits;
    private final boolean hasClaims;
    private final boolean hasGroups;
    private final boolean hasGroupLimits;

    BlockedRequestSection(SpaceState state) {
        waits = state.waits().freeze();
        hasClaims = state.context().level() >= FeatureLevel.CONSUMERS;
        hasGroups = state.context().level() >= FeatureLevel.CONDITIONS;
        hasGroupLimits = state.context().level() >= FeatureLevel.TURNS;
    }

    private BlockedRequest[] inOrder() {
        BlockedRequest[] inOrder = waits.values().toArray(new BlockedRequest[0]);
        Arrays.sort(inOrder, Comparator.comparingLong(BlockedRequest::order));
        return inOrder;
    }

    /**
     * Writes the attachment number of each request that was retried for a later attachment than its session's first.
     */
    void writeRepeated(BlockWriter out) throws IOException {
        out.begin(Kinds.REPEATED);
        for (BlockedRequest wait : inOrder()) {
            if (wait.attachment() != wait.session().firstAttachment()) {
                out.sink().number(wait.order());
                out.sink().number(wait.attachment());
                out.endItem();
            }
        }
    }

    static void readRepeated(ByteSource source, RestoreContext to) throws MalformedBytesException {
        BlockedRequestTable waits = to.state().waits();
        BlockedRequest wait =
                RestoreContext.requirePresent(waits.get(source.number()), "a referenced blocked request", source);
        waits.renew(wait, source.number());
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.WAITS);
        for (BlockedRequest wait : inOrder()) {
            ByteSink sink = out.sink();
            MatchParameters parameters = wait.parameters();
            Transaction transaction = wait.transaction();
            sink.number(wait.order());
            StoredValueCodec.origin(parameters.origin(), sink);
            sink.constant(parameters.kind());
            sink.number(parameters.holdMillis());
            sink.number(parameters.maxEntries());
            MatchParameters.Claims claims = parameters.claims();
            if (hasClaims) {
                sink.flag(claims != null);
            }
            if (claims != null) {
                AttemptSection.writePolicy(claims.retry(), sink);
                sink.number(claims.count());
                if (hasGroups) {
                    sink.number(claims.groupField() + 1);
                }
                if (hasGroupLimits && parameters.isGrouped()) {
                    sink.number(claims.groupLimit());
                }
            }
            sink.number(transaction == null ? 0 : transaction.id());
            StoredValueCodec.time(wait.deadlineMillis(), sink);
            templates(wait, sink);
            out.endItem();
        }
    }

    static void templates(EntryWatcher watch, ByteSink sink) {
        sink.number(watch.patternCount());
        for (int i = 0; i < watch.patternCount(); i++) {
            StoredValueCodec.template(watch.pattern(i).template(), sink);
        }
    }

    static void read(ByteSource source, RestoreContext to) throws MalformedBytesException {
        BlockedRequestTable waits = to.state().waits();
        long order = to.requireIssued(source.number(), waits.lastOrder(), source);
        SessionState session = to.session(source);
        var origin = new Command.Origin(session.number(), source.number());
        var parameters = new MatchParameters(
                origin, source.constant(MatchKind.values()), source.number(), source.number(), readClaims(source, to));
        RestoreContext.require(
                parameters.holdMillis() >= 0 && parameters.maxEntries() >= 0,
                "a blocked request has a negative lease duration or batch size",
                source);
        Transaction transaction = to.transaction(source);
        RestoreContext.require(
                transaction == null || transaction.isActive(),
                "a blocked request belongs to a transaction that is not active",
                source);
        RestoreContext.require(
                parameters.claims() == null
                        || parameters.claims().count() > 0
                                && parameters.isBatch()
                                && parameters.takes()
                                && transaction == null,
                "a blocked claim is inconsistent with its other fields",
                source);
        long deadline = StoredValueCodec.time(source);
        List<CompiledTemplate> patterns = to.patterns(session, source);
        RestoreContext.require(
                parameters.isBatch() || patterns.size() == 1,
                "a blocked request for a single entry must have exactly one template",
                source);
        MatchParameters.Claims claims = parameters.claims();
        RestoreContext.require(
                claims == null
                        || claims.groupField() >= -1
                                && patterns.stream()
                                        .allMatch(each -> claims.groupField()
                                                < each.type().fieldCount()),
                "a claim groups entries by a field that does not exist",
                source);
        boolean isNew = waits.add(new BlockedRequest(
                parameters, patterns, session, transaction, session.firstAttachment(), order, deadline));
        RestoreContext.require(isNew, "duplicate blocked request", source);
    }

    private static MatchParameters.@Nullable Claims readClaims(ByteSource source, RestoreContext to)
            throws MalformedBytesException {
        int level = to.state().context().level();
        if (level < FeatureLevel.CONSUMERS || !source.flag()) {
            return null;
        }
        RetryPolicy retry = AttemptSection.readPolicy(source);
        int count = source.int32("entries");
        int field = (level >= FeatureLevel.CONDITIONS ? source.int32("field index") : 0) - 1;
        int limit = level >= FeatureLevel.TURNS && field >= 0 ? source.int32("claims per group") : 1;
        RestoreContext.require(
                limit > 0 && limit <= ClaimRequest.Claim.MAX_GROUP_LIMIT,
                "the limit of a group is out of range",
                source);
        return new MatchParameters.Claims(retry, count, field, limit);
    }
}
