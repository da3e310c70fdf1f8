package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.DeadlineQueue;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.WatcherBucket;
import org.gridspace.server.engine.entries.WatcherIndex;
import org.jspecify.annotations.Nullable;

/** Stores the blocked read and take requests of a space, indexed by template and by deadline. */
public final class BlockedRequestTable implements DeadlineQueue.DeadlineSource {
    private final WatcherIndex<BlockedRequest> watches;
    private final EngineLimits limits;
    private final Long2ObjectOpenHashMap<BlockedRequest> all = new Long2ObjectOpenHashMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue(this);
    private long lastOrder;
    private int listed;
    private int listedIfExists;
    private int listedGrouped;
    private final Map<TypeNode, Set<BlockedRequest>> listedClaims = new LinkedHashMap<>();
    private int expiringCount;
    private long templateBytes;

    public BlockedRequestTable(WatcherIndex<BlockedRequest> watches, EngineLimits limits) {
        this.watches = watches;
        this.limits = limits;
    }

    public boolean isFull() {
        return all.size() >= limits.waits() || templateBytes >= limits.templateBytes();
    }

    public long templateBytes() {
        return templateBytes;
    }

    public int size() {
        return all.size();
    }

    public Iterable<BlockedRequest> all() {
        return all.values();
    }

    public int listedCount() {
        return listed;
    }

    public int listedIfExistsCount() {
        return listedIfExists;
    }

    public boolean anyListed() {
        return listed > 0;
    }

    public boolean anyIfExistsListed() {
        return listedIfExists > 0;
    }

    public void add(
            MatchParameters parameters,
            List<CompiledTemplate> patterns,
            SessionState session,
            @Nullable Transaction transaction,
            long deadlineMillis) {
        add(new BlockedRequest(
                parameters, patterns, session, transaction, session.attachment(), ++lastOrder, deadlineMillis));
    }

    /**
     * Adds a new or restored request. Returns false if another request has the same queue position, or the same session
     * and sequence number.
     */
    public boolean add(BlockedRequest wait) {
        SessionState session = wait.session();
        boolean isNew = all.put(wait.order(), wait) == null;
        isNew &= session.waits().put(wait.parameters().origin().sequence(), wait) == null;
        Transaction transaction = wait.transaction();
        if (transaction != null) {
            transaction.waits().put(wait.order(), wait);
        }
        templateBytes += wait.templateBytes();
        expiringCount += wait.deadlineMillis() == SpaceTime.NEVER ? 0 : 1;
        deadlines.schedule(wait.order(), wait.deadlineMillis());
        if (wait.isActive()) {
            list(wait);
        }
        return isNew;
    }

    /** Returns the last queue position that was issued. */
    public long lastOrder() {
        return lastOrder;
    }

    public void lastOrder(long order) {
        lastOrder = order;
    }

    /**
     * Returns a shallow copy of all requests for a snapshot. The table is cloned without visiting the requests, which
     * would be slow.
     */
    public Long2ObjectOpenHashMap<BlockedRequest> freeze() {
        return all.clone();
    }

    public void remove(BlockedRequest wait) {
        unlist(wait);
        all.remove(wait.order());
        wait.session().waits().remove(wait.parameters().origin().sequence());
        Transaction transaction = wait.transaction();
        if (transaction != null) {
            transaction.waits().remove(wait.order());
        }
        wait.guards().forEach(hold -> hold.waits().remove(wait.order()));
        templateBytes -= wait.templateBytes();
        expiringCount -= wait.deadlineMillis() == SpaceTime.NEVER ? 0 : 1;
    }

    /** Records that a request was retried for the given attachment. Returns the object that replaces {@code wait}. */
    public BlockedRequest renew(BlockedRequest wait, long attachment) {
        List<LockOwnership> guards = wait.guards();
        remove(wait);
        BlockedRequest again = wait.withAttachment(attachment);
        add(again);
        again.guardBy(guards);
        return again;
    }

    /** Adds a request to the template index, so that new entries are matched against it. */
    public void list(BlockedRequest wait) {
        if (!wait.isListed()) {
            watches.list(wait);
            count(wait, 1);
        }
    }

    /** Removes a request from the template index. The request keeps its queue position but matches no entries. */
    public void unlist(BlockedRequest wait) {
        if (wait.isListed()) {
            watches.unlist(wait);
            count(wait, -1);
        }
    }

    public @Nullable BlockedRequest get(long order) {
        return all.get(order);
    }

    /** Returns the queues of requests that an entry with this type and these fields might satisfy. */
    public List<WatcherBucket<BlockedRequest>> linesFor(TypeNode type, byte[] fields) {
        return watches.bucketsFor(type, fields);
    }

    /** Returns the template index that finds the requests for a new entry. */
    public WatcherIndex<BlockedRequest> watches() {
        return watches;
    }

    public DeadlineQueue deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long order) {
        BlockedRequest wait = all.get(order);
        return wait == null ? SpaceTime.NEVER : wait.deadlineMillis();
    }

    @Override
    public int expiringCount() {
        return expiringCount;
    }

    private void count(BlockedRequest wait, int change) {
        listed += change;
        listedIfExists += wait.parameters().kind().ifExists() ? change : 0;
        listedGrouped += wait.parameters().isGrouped() ? change : 0;
        if (wait.parameters().claims() != null) {
            Set<BlockedRequest> claims =
                    listedClaims.computeIfAbsent(wait.pattern(0).type(), type -> new LinkedHashSet<>());
            if (change > 0) {
                claims.add(wait);
            } else {
                claims.remove(wait);
            }
        }
    }

    /** Returns the listed claims whose template has one of the given types, in no particular order. */
    public Stream<BlockedRequest> listedClaims(Predicate<TypeNode> types) {
        return listedClaims.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty() && types.test(each.getKey()))
                .flatMap(each -> each.getValue().stream());
    }

    public boolean anyGroupedListed() {
        return listedGrouped > 0;
    }
}
