package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.EventKind;
import org.gridspace.verify.history.Item;

/** What the clients of one history like to do: a few keys, and a mixture that differs from seed to seed. */
final class Taste {
    private static final int MOST_KEYS = 4;
    private static final int MOST_BATCH = 3;
    private static final int SMALL_ANSWER_BYTES = 150;

    private final World world;
    private final Numbers numbers;
    private final int keys;
    private final int writes;
    private final int takes;
    private final int batches;
    private final int transactions;
    private final int mortals;
    private final int waits;
    private final int locks;
    private final int listening;
    private final int contents;
    private final boolean paging;
    private final boolean outages;
    private final int scopes;
    private final int conditions;
    private final int shares;

    /**
     * A mixture. Where what was last can be lost, there are no transactions, of which the checker couldn't tell what they hold then.
     *
     * @param shares how many of a hundred things are done in a shared heap
     */
    Taste(World world, Numbers numbers, boolean losesTail, int shares) {
        this.world = world;
        this.numbers = numbers;
        this.shares = losesTail ? 0 : shares;
        keys = 1 + world.below(MOST_KEYS);
        writes = 30 + world.below(30);
        takes = 40 + world.below(40);
        batches = world.percent(50) ? world.below(30) : 0;
        transactions = !losesTail && world.percent(60) ? world.below(40) : 0;
        mortals = world.percent(40) ? world.below(40) : 0;
        waits = world.below(80);
        locks = !losesTail && world.percent(40) ? world.below(30) : 0;
        listening = losesTail ? 0 : world.share(30, 15);
        contents = world.share(40, 20);
        outages = !losesTail && world.percent(20);
        scopes = transactions > 0 ? world.share(50, 70) : 0;
        conditions = locks > 0 ? world.share(60, 60) : 0;
        paging = contents > 0 && world.percent(50);
    }

    int keys() {
        return keys;
    }

    /** Whether a transaction is to begin now. */
    boolean wantsTransaction() {
        return world.percent(transactions);
    }

    /** Whether a lock is to be asked for now. */
    boolean wantsLock() {
        return world.percent(locks);
    }

    /** Whether something is to be done in the shared heap now. */
    boolean wantsToShare() {
        return shares > 0 && world.percent(shares);
    }

    /** Whether there is a shared heap. */
    boolean shares() {
        return shares > 0;
    }

    /** Which one. */
    String lock() {
        return world.percent(70) ? "a" : "b";
    }

    /** How long to wait for it, in milliseconds. */
    long patience() {
        return world.percent(30) ? 0 : world.between(1, 5_000);
    }

    /** Whether all replicas may be away for longer than a session's lease. */
    boolean hasOutages() {
        return outages;
    }

    /** Whether a session is to be opened for whoever works on what is held. */
    boolean wantsScope() {
        return scopes > 0 && world.percent(scopes);
    }

    /** One operation about entries of that key. */
    Action nextOf(int key) {
        if (world.percent(writes)) {
            return new Action.Write(List.of(item(key)), 0);
        }
        long timeout = world.percent(waits) ? world.between(1, 400) : 0;
        return new Action.Match(world.percent(takes), false, List.of(key), 1, timeout, 0);
    }

    /** Whether whoever holds a lock is to wait for a signal now, or to give one. */
    boolean wantsCondition() {
        return conditions > 0 && world.percent(conditions);
    }

    /** Whether a match set is to be read now. */
    boolean wantsContents() {
        return contents > 0 && world.percent(contents);
    }

    /** Which one. */
    Action.Contents contents(long transaction) {
        long most = world.percent(70) ? Long.MAX_VALUE : 1 + world.below(4);
        return new Action.Contents(someKeys(), most, !paging && transaction == 0, transaction);
    }

    /** What the space's engines keep to; in some histories an answer has room for a few entries only. */
    EngineLimits limits() {
        EngineLimits usual = EngineLimits.DEFAULT;
        return !paging
                ? usual
                : new EngineLimits(
                        usual.types(),
                        usual.sessions(),
                        usual.transactions(),
                        usual.waits(),
                        usual.registrations(),
                        usual.matchSets(),
                        usual.templateBytes(),
                        usual.receiptsASession(),
                        usual.receiptBytesASession(),
                        usual.eventsASession(),
                        usual.eventBytesASession(),
                        usual.batchEntries(),
                        SMALL_ANSWER_BYTES);
    }

    /** Whether events are to be registered for now. */
    boolean wantsToListen() {
        return listening > 0 && world.percent(listening);
    }

    /** For which; maybe one that lasts and says of which entries it tells. */
    Action.Listen registration(boolean telling) {
        EventKind kind = telling
                ? world.percent(50) ? EventKind.AVAILABLE : EventKind.VISIBLE
                : EventKind.values()[world.below(EventKind.values().length)];
        List<Integer> which = kind == EventKind.WRITTEN ? List.of(world.below(keys)) : someKeys();
        long lease = telling || world.percent(70) ? Long.MAX_VALUE : world.between(20, 3_000);
        return new Action.Listen(numbers.nextRegistration(), kind, which, lease);
    }

    /** How long a transaction may last, in milliseconds. */
    long transactionLease() {
        return world.percent(25) ? world.between(50, 1500) : world.between(5_000, 20_000);
    }

    /** How many operations it is to have. */
    int transactionLength() {
        return 1 + world.below(4);
    }

    boolean wantsCommit() {
        return world.percent(70);
    }

    /** An operation under this transaction. */
    Action next(long transaction) {
        boolean batch = world.percent(batches);
        if (world.percent(writes)) {
            return new Action.Write(items(batch ? 1 + world.below(MOST_BATCH) : 1), transaction);
        }
        boolean takesIt = world.percent(takes);
        boolean ifExists = !batch && world.percent(15);
        long timeout = world.percent(waits) ? world.between(1, world.percent(20) ? 8_000 : 400) : 0;
        if (batch) {
            return new Action.Match(true, false, someKeys(), 1 + world.below(MOST_BATCH), timeout, transaction);
        }
        return new Action.Match(takesIt, ifExists, List.of(world.below(keys)), 1, timeout, transaction);
    }

    /** A take of one entry under this transaction. */
    Action.Match take(long transaction) {
        long timeout = world.percent(waits) ? world.between(1, 400) : 0;
        return new Action.Match(true, false, List.of(world.below(keys)), 1, timeout, transaction);
    }

    /** What is written with a commit. */
    List<Item> lastWrites() {
        return world.percent(30) ? items(1 + world.below(2)) : List.of();
    }

    /** Something to be written by itself. */
    Item item() {
        return items(1).get(0);
    }

    /** Something of that key, which stays. */
    Item item(int key) {
        return new Item(numbers.nextItem(), key, Long.MAX_VALUE);
    }

    private List<Item> items(int count) {
        List<Item> items = new ArrayList<>();
        long lease = world.percent(mortals) ? world.between(20, 3_000) : Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            items.add(new Item(numbers.nextItem(), world.below(keys), lease));
        }
        return items;
    }

    private List<Integer> someKeys() {
        List<Integer> some = new ArrayList<>();
        for (int key = 0; key < keys; key++) {
            if (world.percent(50)) {
                some.add(key);
            }
        }
        return some.isEmpty() ? List.of(world.below(keys)) : some;
    }
}
