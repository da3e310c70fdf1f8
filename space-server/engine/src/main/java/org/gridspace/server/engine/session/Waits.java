package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.List;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.Deadlines;
import org.gridspace.server.engine.entries.Pattern;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.WatchLine;
import org.gridspace.server.engine.entries.Watches;
import org.jspecify.annotations.Nullable;

/** The blocked requests: found by entries, and by time. */
public final class Waits implements Deadlines.Owner {
    private final Watches<Wait> watches;
    private final EngineLimits limits;
    private final Long2ObjectOpenHashMap<Wait> all = new Long2ObjectOpenHashMap<>();
    private final Deadlines deadlines = new Deadlines(this);
    private long lastOrder;
    private int listed;
    private int listedIfExists;
    private int mortal;
    private long templateBytes;

    public Waits(Watches<Wait> watches, EngineLimits limits) {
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

    public Iterable<Wait> all() {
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
            Demand demand,
            List<Pattern> patterns,
            Session session,
            @Nullable Transaction transaction,
            long deadlineMillis) {
        add(new Wait(demand, patterns, session, transaction, session.attachment(), ++lastOrder, deadlineMillis));
    }

    /** Adds a request that waits, maybe for long already; false if another one has its place or its number. */
    public boolean add(Wait wait) {
        Session session = wait.session();
        boolean isNew = all.put(wait.order(), wait) == null;
        isNew &= session.waits().put(wait.demand().origin().sequence(), wait) == null;
        Transaction transaction = wait.transaction();
        if (transaction != null) {
            transaction.waits().put(wait.order(), wait);
        }
        templateBytes += wait.templateBytes();
        mortal += wait.deadlineMillis() == SpaceTime.NEVER ? 0 : 1;
        deadlines.note(wait.order(), wait.deadlineMillis());
        if (wait.isWanted()) {
            list(wait);
        }
        return isNew;
    }

    /** The place that was given last. */
    public long lastOrder() {
        return lastOrder;
    }

    public void lastOrder(long order) {
        lastOrder = order;
    }

    /** All of them as they are now: the table is copied as it is, and none is looked at, which would take long. */
    public Long2ObjectOpenHashMap<Wait> freeze() {
        return all.clone();
    }

    public void remove(Wait wait) {
        unlist(wait);
        all.remove(wait.order());
        wait.session().waits().remove(wait.demand().origin().sequence());
        Transaction transaction = wait.transaction();
        if (transaction != null) {
            transaction.waits().remove(wait.order());
        }
        wait.guards().forEach(hold -> hold.waits().remove(wait.order()));
        templateBytes -= wait.templateBytes();
        mortal -= wait.deadlineMillis() == SpaceTime.NEVER ? 0 : 1;
    }

    /** Its request was made again for that attachment; answers what waits instead from now on. */
    public Wait renew(Wait wait, long attachment) {
        List<LockHold> guards = wait.guards();
        remove(wait);
        Wait again = wait.madeFor(attachment);
        add(again);
        again.guardBy(guards);
        return again;
    }

    /** Lets entries find it. */
    public void list(Wait wait) {
        if (!wait.isListed()) {
            watches.list(wait);
            count(wait, 1);
        }
    }

    /** Lets it keep its place and match nothing. */
    public void unlist(Wait wait) {
        if (wait.isListed()) {
            watches.unlist(wait);
            count(wait, -1);
        }
    }

    public @Nullable Wait get(long order) {
        return all.get(order);
    }

    /** The lines of waits that an entry could end. */
    public List<WatchLine<Wait>> linesFor(TypeNode type, byte[] fields) {
        return watches.linesFor(type, fields);
    }

    /** Where entries find them. */
    public Watches<Wait> watches() {
        return watches;
    }

    public Deadlines deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long order) {
        Wait wait = all.get(order);
        return wait == null ? SpaceTime.NEVER : wait.deadlineMillis();
    }

    @Override
    public int mortals() {
        return mortal;
    }

    private void count(Wait wait, int change) {
        listed += change;
        listedIfExists += wait.demand().kind().ifExists() ? change : 0;
    }
}
