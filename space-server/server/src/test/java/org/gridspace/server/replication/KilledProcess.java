package org.gridspace.server.replication;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.keys.Identity;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.values.ValueLimits;

/**
 * A program that writes to a log until it is killed or a write fails. Its arguments are the directory, the space ID and
 * the durability mode. When it becomes the leader, it prints {@code last N}, where N is the last number in its log. It
 * then prints the number of each acknowledged command and, after a failure, {@code failed} and the reason.
 */
public final class KilledProcess {
    private KilledProcess() {}

    /** Runs until the process is killed or its log fails. */
    public static void main(String[] args) throws IOException {
        Path directory = Path.of(args[0]);
        UUID space = UUID.fromString(args[1]);
        Durability durability = Durability.valueOf(args[2]);
        var out = new PrintStream(new java.io.FileOutputStream(java.io.FileDescriptor.out), true);
        var config = new RaftHostConfig(
                directory,
                "127.0.0.1",
                0,
                durability,
                Duration.ofMillis(200),
                100_000,
                2,
                FeatureLevel.NEWEST,
                false,
                Identity.ANONYMOUS,
                ValueLimits.standard());
        boolean kept = Files.exists(directory.resolve("groups/" + space));
        Place place = kept
                ? Place.reopened(directory, space, ignored -> config)
                : Place.founded(directory, space, ignored -> config);
        place.awaitLeading();
        var numbers = place.journal().numbers();
        if (!numbers.equals(Place.upTo(numbers.size()))) {
            out.println("disorder " + numbers);
            return;
        }
        out.println("last " + numbers.size());
        var next = new AtomicLong(numbers.size());
        for (int i = 0; i < 8; i++) {
            write(place, next, out);
        }
        await().dontCatchUncaughtExceptions()
                .forever()
                .until(() -> !place.failures().isEmpty());
        out.println("failed " + place.failures().get(0).getMessage());
        System.exit(1);
    }

    /**
     * Submits commands one at a time on the space's thread, and prints each acknowledgement before submitting the next
     * command.
     */
    private static void write(Place place, AtomicLong next, PrintStream out) {
        place.thread().execute(() -> {
            long number = next.incrementAndGet();
            place.log().submit(Journal.command(number), number, (outcome, now) -> {
                out.println(number);
                write(place, next, out);
            });
        });
    }
}
