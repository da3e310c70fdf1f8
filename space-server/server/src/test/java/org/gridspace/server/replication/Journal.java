package org.gridspace.server.replication;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongConsumer;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * A fake replica whose state is the list of the numbers and timestamps of all applied commands. It also records the
 * log's callbacks. Thread-safe, so that tests can inspect it.
 */
final class Journal implements CommandLog.Replica {
    private static final int HEADS = 'H';

    private long[] entries = new long[1024];
    private int size;
    private final List<String> told = new ArrayList<>();
    private List<CommandLog.Member> members = List.of();
    private boolean leads;
    private boolean hasSeenLeader;
    private int level = 1;
    private int restored;
    private @Nullable CountDownLatch slowImages;
    private int failingImages;
    private int ballast;
    private ValueStore values = ValueStore.NONE;
    /** The positions, counted from 1, of the commands whose payloads are in the store. */
    private BitSet stored = new BitSet();

    private Runnable whenItFollows = () -> {};

    static Command command(long number) {
        return new IdempotentCommand.RenewSession(number);
    }

    /** Returns a command with a payload of the given size. */
    static Command command(long number, int bytes) {
        return new Command.Origin(number, 1)
                .asks(n -> new Request.Write(n, 0, new NewEntry(1, new byte[bytes], Long.MAX_VALUE)));
    }

    @Override
    public synchronized CommandOutcome apply(Command command, long nowMillis) {
        if (size + 2 > entries.length) {
            entries = Arrays.copyOf(entries, entries.length * 2);
        }
        entries[size++] = command.session();
        entries[size++] = nowMillis;
        if (command instanceof Command.OfSession asked && asked.request() instanceof Request.Write write) {
            int position = size / 2;
            stored.set(
                    position,
                    values.offer(position, value(position, write.entry().fields().length), 0));
        }
        notifyAll();
        return new CommandOutcome.Granted(size / 2);
    }

    private static byte[] value(int position, int length) {
        var value = new byte[length];
        new SplittableRandom(position).nextBytes(value);
        return value;
    }

    /** Reads all stored values, and returns how many of them are intact. */
    synchronized long intactValues(int length) {
        return stored.stream()
                .filter(position -> Arrays.equals(values.read(position), value(position, length)))
                .count();
    }

    /** Stops using the stored values, as if their entries had been taken. */
    synchronized void dropValues() {
        stored.clear();
    }

    @Override
    public synchronized void keepValuesIn(ValueStore store) {
        values = store;
    }

    @Override
    public synchronized CommandLog.Snapshot shortImage(LongConsumer heads) {
        CommandLog.Snapshot image = image();
        BitSet named = (BitSet) stored.clone();
        return out -> {
            image.writeTo(out);
            named.stream().forEach(heads::accept);
            out.write(HEADS);
            out.write(named.toByteArray());
        };
    }

    /** Blocks the writing of later snapshots until the latch is released. */
    synchronized void slowImages(CountDownLatch gate) {
        slowImages = gate;
    }

    /** Lets the writing of the next snapshots fail. */
    synchronized void failImages(int count) {
        failingImages = count;
    }

    /** Pads each later snapshot with the given count of numbers. */
    synchronized void heavyImages(int numbers) {
        ballast = numbers;
    }

    @Override
    public synchronized CommandLog.Snapshot image() {
        if (failingImages > 0) {
            failingImages--;
            return out -> {
                throw new IOException("No space left on device");
            };
        }
        long[] frozen = Arrays.copyOf(entries, size);
        int weight = ballast;
        CountDownLatch gate = slowImages;
        return out -> {
            if (gate != null) {
                try {
                    gate.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
            var data = new DataOutputStream(out);
            data.writeInt(frozen.length);
            for (long entry : frozen) {
                data.writeLong(entry);
            }
            data.writeInt(weight);
            for (int i = 0; i < weight; i++) {
                data.writeInt(i);
            }
            data.flush();
        };
    }

    @Override
    public void restore(InputStream image) throws IOException {
        restore(image, ValueStore.NONE);
    }

    @Override
    public void restore(InputStream image, ValueStore store) throws IOException {
        var data = new DataInputStream(image);
        int count = data.readInt();
        long[] read = new long[Math.max(1024, count)];
        for (int i = 0; i < count; i++) {
            read[i] = data.readLong();
        }
        int weight = data.readInt();
        for (int i = 0; i < weight; i++) {
            if (data.readInt() != i) {
                throw new IOException("an image has something else at " + i);
            }
        }
        int next = data.read();
        if (next == HEADS) {
            store.recover(count / 2);
        } else if (next >= 0) {
            throw new IOException("an image goes on after its end");
        }
        BitSet named = BitSet.valueOf(data.readAllBytes());
        named.stream().forEach(store::expect);
        synchronized (this) {
            values = store;
            stored = named;
            entries = read;
            size = count;
            restored++;
        }
    }

    /** The log passes a journal only an empty engine. */
    @Override
    public synchronized void adopt(SpaceEngine empty) {
        size = 0;
        stored = new BitSet();
        told.add("cleared");
    }

    @Override
    public synchronized void leads() {
        leads = true;
        told.add("leads");
    }

    @Override
    public synchronized void follows() {
        leads = false;
        told.add("follows");
        whenItFollows.run();
    }

    /** Runs the task when the replica loses leadership, or immediately if it is not the leader. */
    synchronized void whenItFollows(Runnable task) {
        whenItFollows = task;
        if (!leads) {
            task.run();
        }
    }

    @Override
    public synchronized int level() {
        return level;
    }

    /** Sets the level directly. A real replica submits a command, but that is the engine's concern. */
    @Override
    public synchronized void raiseLevel(int newLevel) {
        level = newLevel;
    }

    @Override
    public synchronized void members(List<CommandLog.Member> newMembers) {
        members = newMembers;
    }

    @Override
    public synchronized void seesLeader() {
        hasSeenLeader = true;
    }

    synchronized boolean hasSeenLeader() {
        return hasSeenLeader;
    }

    synchronized boolean isLeading() {
        return leads;
    }

    synchronized List<String> told() {
        return List.copyOf(told);
    }

    synchronized List<CommandLog.Member> members() {
        return members;
    }

    synchronized int restored() {
        return restored;
    }

    /** Returns the number of applied commands. */
    synchronized int count() {
        return size / 2;
    }

    /** Returns the numbers of all applied commands, in order. */
    synchronized List<Long> numbers() {
        List<Long> numbers = new ArrayList<>(size / 2);
        for (int i = 0; i < size; i += 2) {
            numbers.add(entries[i]);
        }
        return numbers;
    }

    /** Returns the numbers and timestamps of all applied commands, in order. */
    synchronized List<Long> everything() {
        return Arrays.stream(entries, 0, size).boxed().toList();
    }
}
