package org.gridspace.verify.simulation;

import java.util.List;
import java.util.function.Supplier;
import org.gridspace.verify.history.Deed;
import org.gridspace.vocabulary.heap.HeapCustody;
import org.gridspace.vocabulary.heap.HeapLimits;

/**
 * The end of the holders' heap, when nothing goes wrong any more. One more holder stands still for nearly as long as it may, misses a collection, and looks at what it has. By then all
 * earlier ones are forgotten. It leaves, and the last one has garbage collected and looks what is left.
 */
final class LastCollections {
    /** How long all of that takes at most. */
    static final long MILLIS = HeapLimits.ABSENCE_MILLIS + 60_000;

    private static final long AWAY_MILLIS = HeapLimits.ABSENCE_MILLIS - 10_000;

    /** Longer than a collection waits for a holder, and than one stays that has left. */
    private static final long BEAT_MILLIS = 15_000;

    private static final long ASKING_MICROS = 3_000_000;

    private static final int AT_ONCE = 500;

    private final Setting setting;
    private final Supplier<Client> clients;
    private final Runnable curtain;

    /**
     * Prepares it.
     *
     * @param clients makes another client each time
     * @param curtain comes after it
     */
    LastCollections(Setting setting, Supplier<Client> clients, Runnable curtain) {
        this.setting = setting;
        this.clients = clients;
        this.curtain = curtain;
    }

    void play() {
        Client absent = clients.get();
        absent.start(() -> standStill(absent));
    }

    private void standStill(Client client) {
        Holder holder = withAnObject(client);
        setting.world().inMillis(AWAY_MILLIS - BEAT_MILLIS, () -> {
            Client last = clients.get();
            last.start(() -> count(last));
        });
        setting.world().inMillis(0, () -> client.pause(AWAY_MILLIS));
        client.machine().sleep(1_000 * AWAY_MILLIS);
        while (!holder.look(Deed.LOOK, holder.has())) {
            client.machine().sleep(ASKING_MICROS);
        }
        client.leave();
    }

    private void count(Client client) {
        Holder holder = withAnObject(client);
        collect(holder, client);
        client.machine().sleep(1_000 * BEAT_MILLIS);
        collect(holder, client);
        List<Long> all = setting.holders().nodes();
        for (int from = 0; from < all.size(); from += AT_ONCE) {
            require(holder.look(Deed.COUNT, all.subList(from, Math.min(all.size(), from + AT_ONCE))));
        }
        client.leave();
        setting.world().inMillis(0, curtain);
    }

    private Holder withAnObject(Client client) {
        var holder = new Holder(client);
        long object = setting.holders().nextObject();
        require(holder.arrive() && holder.link(List.of(HolderShape.node(object, HolderShape.NULL, HolderShape.NULL))));
        holder.own().add(object);
        return holder;
    }

    private static void collect(Holder holder, Client client) {
        long after = holder.epoch();
        while (!holder.collect(after)) {
            holder.answer(new HeapCustody.Has(holder.asked(), holder.own(), true));
            client.machine().sleep(ASKING_MICROS);
        }
    }

    private static void require(boolean isDone) {
        if (!isDone) {
            throw new IllegalStateException("nothing is wrong any more, and yet a holder's step isn't done");
        }
    }
}
