package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.disk.Os;
import org.gridspace.keys.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs replicas whose wall clocks differ by hours. libfaketime sets those clocks, and a file stands in for {@code /proc/uptime}. */
class ClocksIT extends SecuredShop {
    private static final List<String> NAMES = List.of("second", "third", "shop");
    private static final Duration HALF_HOUR = Duration.ofMinutes(30);

    private final Map<String, Launched> hosts = new HashMap<>();
    private Path library;

    record Ticket(String id) {}

    record Reminder(String id) {}

    record Payment(String id) {}

    @Test
    @Timeout(900)
    void failoverSleepAndRestart_endNothingEarly_andWhatFellDueComes() throws Exception {
        try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
            library = folders.map(each -> each.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst()
                    .orElse(null);
        }
        assumeTrue(library != null && System.getProperty("user.name").equals("root"), "requires faketime and root");
        setClocks(0);
        for (String name : NAMES) {
            join(name, Role.HOST, "admin");
            startHost(name).awaitReady();
        }
        awaitFollowers();
        TypedSpace space = connect();
        writeEachKind(space, "before");

        String first = leader();
        hosts.get(first).kill();
        assertKept(space, "before", 1);
        startHost(first);
        awaitFollowers();

        setClocks(8);
        assertThat(space.take(Query.of(Reminder.class), Duration.ofSeconds(45))) // a step would take a minute
                .contains(new Reminder("before"));
        writeEachKind(space, "after");
        String last = leader();
        hosts.values().forEach(Launched::kill);
        NAMES.stream().filter(name -> !name.equals(last)).forEach(this::startHost);

        assertKept(space, "before", 0);
        assertKept(space, "after", 1);

        hosts.values().forEach(Launched::kill);
        setClocks(20);
        NAMES.forEach(this::startHost);
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(hosts.values().stream().flatMap(host -> host.err().stream()))
                        .anyMatch(line -> line.contains("was down for") && line.contains("4 entries or keys")));
    }

    private static void writeEachKind(TypedSpace space, String id) {
        space.writeAll(List.of(
                Write.of(new Ticket(id)).lease(HALF_HOUR),
                Write.of(new Reminder(id)).after(HALF_HOUR),
                Write.of(new Payment(id)).once(id, HALF_HOUR)));
    }

    private static void assertKept(TypedSpace space, String id, int reminders) {
        await().atMost(LONG)
                .ignoreExceptions()
                .until(() -> space.count(Query.of(Payment.class)).ready() > 0);
        assertThat(space.count(Query.of(Ticket.class).where("id").is(id)).ready())
                .isOne();
        assertThat(space.count(Query.of(Reminder.class).where("id").is(id)).delayed())
                .isEqualTo(reminders);
        assertThat(space.write(Write.of(new Payment(id)).once(id, HALF_HOUR))).isFalse();
    }

    /** Lets the machines appear to have slept for some hours. Each host's wall clock is an hour ahead of the previous one's. */
    private void setClocks(int sleptHours) throws IOException {
        double uptime = Os.uptimeMillis() / 1_000.0 + sleptHours * 3_600;
        Files.writeString(
                folder.resolve("uptime"), String.format(Locale.ROOT, "%012.2f 0", uptime), StandardOpenOption.CREATE);
        for (String name : NAMES) {
            Path next = Files.writeString(folder.resolve("next"), "+" + (sleptHours + NAMES.indexOf(name)) + "h\n");
            Files.move(next, folder.resolve(name + ".clock"), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private Launched startHost(String name) {
        List<String> machine = List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$0\" /proc/uptime && exec \"$@\"",
                folder.resolve("uptime").toString(),
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + folder.resolve(name + ".clock"),
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
        String line = "space " + name + " --host 127.0.0.1 --data " + name + "-data"
                + (name.equals("shop") ? " --replicas 3" : "");
        Launched host = Launched.asMember(folder.resolve(name), machine, line.split(" "));
        all.add(host);
        hosts.put(name, host);
        return host;
    }

    private void awaitFollowers() {
        await().atMost(LONG)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> replicas().matches("(?s)(.*follows){2}.*"));
    }
}
