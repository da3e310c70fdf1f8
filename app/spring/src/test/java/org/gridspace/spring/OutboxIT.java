package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.bookkeeping.OutboxReceipt;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.grid.Grid;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.replication.Durability;
import org.gridspace.spring.OutboxService.Reminder;
import org.gridspace.spring.OutboxService.Welcome;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.ShortLivedJvm;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Signs accounts up on one instance and upgrades them on the other, while the instances and their durable space are killed. */
class OutboxIT {
    private static final int ACCOUNTS = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final IntPredicate SIGN_UP_COMMITS = account -> account % 10 != 0;
    private static final IntPredicate UPGRADE_COMMITS = account -> account % 10 != 5;

    private static final String BOOT_4 = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent>
                <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>
                <version>4.2.1</version><relativePath/>
              </parent>
              <artifactId>service</artifactId>
              <dependencies>
                <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId></dependency>
                <dependency><groupId>org.springframework</groupId><artifactId>spring-orm</artifactId></dependency>
                <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId></dependency>
              </dependencies>
            </project>
            """;

    private final int trackerPort = PortReservations.reserve();
    private final int spacePort = PortReservations.reserve();
    private final String uri = "jini://127.0.0.1:" + trackerPort + "/billing";
    private final List<Process> started = new ArrayList<>();
    private final Process[] instances = new Process[2];
    private String classPath = System.getProperty("java.class.path");
    private int restarts;
    private String url;
    private String api;

    @TempDir
    private Path folder;

    @TempDir
    private Path databaseFolder;

    @ParameterizedTest
    @CsvSource({"PostgreSQL, JPA", "PostgreSQL, JDBC", "H2, JPA", "H2, JDBC"})
    void boot3_throughKills_appliesEachCommittedCallOnce(String database, String transactions) throws Exception {
        check(start(database), transactions);
    }

    @ParameterizedTest
    @CsvSource({"PostgreSQL, JPA", "H2, JDBC"})
    void boot4_throughKills_appliesEachCommittedCallOnce(String database, String transactions) throws Exception {
        useBoot4();
        check(start(database), transactions);
    }

    private DatabaseServer start(String database) throws Exception {
        return database.equals("H2") ? DatabaseServer.h2() : DatabaseServer.postgres(databaseFolder);
    }

    /** Replaces Spring and Hibernate on the instances' class path by the versions that Maven selects for Spring Boot 4. */
    private void useBoot4() throws Exception {
        Files.writeString(folder.resolve("pom.xml"), BOOT_4);
        Process maven = new ProcessBuilder(
                        "mvn",
                        "-B",
                        "-q",
                        "-Dmaven.repo.local=" + System.getProperty("localRepository"),
                        "dependency:build-classpath",
                        "-Dmdep.outputFile=jars")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        List<String> output = maven.inputReader().lines().toList();
        assertThat(maven.waitFor()).as("%s", output).isZero();
        classPath = Stream.concat(
                        Stream.of(Files.readString(folder.resolve("jars"))),
                        Stream.of(classPath.split(File.pathSeparator))
                                .filter(jar -> !jar.matches(".*/org/(springframework|hibernate)/.*")))
                .collect(Collectors.joining(File.pathSeparator));
        assertThat(classPath).contains("spring-boot-4.", "spring-jdbc-7.").doesNotContain("spring-boot-3.");
    }

    @SuppressWarnings("try") // The tracker only has to run.
    private void check(DatabaseServer database, String transactions) throws Exception {
        url = database.url();
        api = transactions;
        List<String> groups = List.of(UUID.randomUUID().toString());
        try (database;
                TrackerServer tracker = TrackerServer.start(new TrackerConfig(
                        GridNetwork.LOOPBACK, trackerPort, 0, null, groups, false, Identity.ANONYMOUS.asPrivate()))) {
            try {
                runThroughKills(new JdbcTemplate(new DriverManagerDataSource(url)));
                checkSpace();
            } finally {
                started.forEach(OutboxIT::kill);
            }
        }
    }

    private void runThroughKills(JdbcTemplate sql) throws IOException {
        sql.execute("CREATE TABLE events (id INT PRIMARY KEY)");
        Process host = startHost();
        instances[0] = startInstance();
        instances[1] = startInstance();
        for (int account = 1; account <= ACCOUNTS; account++) {
            send(account % 2, "sign-up " + account + (SIGN_UP_COMMITS.test(account) ? " commit" : " rollback"));
            send(1 - account % 2, "upgrade " + account + (UPGRADE_COMMITS.test(account) ? " commit" : " rollback"));
            switch (account) {
                case 100 -> {
                    awaitEmptyOutbox(sql);
                    haltWhileRelaying(0, "BEFORE_MARKING", ACCOUNTS + 1);
                }
                case 300 -> {
                    awaitEmptyOutbox(sql);
                    haltWhileRelaying(1, "BEFORE_DELETING", ACCOUNTS + 2);
                }
                case 500 -> awaitEmptyOutbox(sql); // so that the next kill meets a running relay
                case 600 -> kill(host);
                case 700 -> host = startHost();
                case 800 -> awaitEmptyOutbox(sql);
                case 900 -> kill(instances[0]);
                default -> {}
            }
        }
        awaitEmptyOutbox(sql);
        assertThat(restarts).isEqualTo(3);
    }

    /** Signs up a further account, whose entries are in the space when the instance halts. */
    private void haltWhileRelaying(int instance, String point, int account) throws IOException {
        send(instance, "halt " + point);
        confirms(instances[instance], "sign-up " + account + " commit");
        await().atMost(PATIENCE).until(() -> !instances[instance].isAlive());
    }

    private static void awaitEmptyOutbox(JdbcTemplate sql) {
        await().atMost(PATIENCE)
                .until(() -> sql.queryForObject("SELECT COUNT(*) FROM gridspace_outbox", Long.class) == 0);
    }

    private void checkSpace() {
        try (Grid grid = Grid.connect(uri, PATIENCE)) {
            TypedSpace space = grid.typedSpace();
            assertThat(space.contents(Query.of(Welcome.class))
                            .map(Welcome::account)
                            .sorted())
                    .containsExactlyElementsOf(accounts(ACCOUNTS + 2, SIGN_UP_COMMITS));
            assertThat(space.contents(Query.of(Reminder.class)).map(Reminder::account))
                    .containsExactlyElementsOf(accounts(ACCOUNTS, UPGRADE_COMMITS));
            List<Integer> trials =
                    accounts(ACCOUNTS + 2, UPGRADE_COMMITS.negate().or(each -> each > ACCOUNTS));
            assertThat(space.count(Query.of(Reminder.class)).delayed()).isEqualTo(trials.size());
            assertThat(trials)
                    .allSatisfy(account -> assertThat(space.count(Query.like(new Reminder(account, "trial")))
                                    .delayed())
                            .isOne());
            assertThat(space.count(Query.of(OutboxReceipt.class)).total()).isZero();
        }
    }

    private static List<Integer> accounts(int last, IntPredicate filter) {
        return IntStream.rangeClosed(1, last).filter(filter).boxed().toList();
    }

    /** Restarts an instance that has died, and repeats the command, as a client does. */
    private void send(int instance, String command) throws IOException {
        if (!confirms(instances[instance], command)) {
            restarts++;
            instances[instance] = startInstance();
            assertThat(confirms(instances[instance], command)).as(command).isTrue();
        }
    }

    private static boolean confirms(Process instance, String command) throws IOException {
        if (!instance.isAlive()) {
            return false;
        }
        instance.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
        instance.getOutputStream().flush();
        String line;
        do {
            line = instance.inputReader().readLine();
        } while (line != null && !line.equals(OutboxService.CONFIRMED));
        return line != null;
    }

    private static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    private Process startInstance() throws IOException {
        return start(
                OutboxService.class,
                api,
                "--gridspace.uri=" + uri,
                "--gridspace.outbox.enabled=true",
                "--gridspace.outbox.initialize-schema=always",
                "--logging.level.root=warn");
    }

    private Process startHost() throws IOException {
        return start(
                Host.class,
                "127.0.0.1:" + trackerPort,
                String.valueOf(spacePort),
                folder.resolve("space").toString());
    }

    private Process start(Class<?> main, String... arguments) throws IOException {
        List<String> command = ShortLivedJvm.command(
                "-Dgridspace.timeout.session-lease=5000",
                "-Dgridspace.home=" + folder.resolve("home"),
                "-cp",
                classPath,
                main.getName());
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("DATABASE", url);
        if (main == Host.class) {
            builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        }
        Process process = builder.start();
        started.add(process);
        return process;
    }

    /** Hosts the space until its standard input ends. */
    static final class Host {
        private Host() {}

        public static void main(String[] args) throws Exception {
            GridNetwork network = GridNetwork.loopback(Identity.ANONYMOUS, TrackerAddress.parse(args[0]));
            StorageConfig storage = StorageConfig.in(Path.of(args[2]), Durability.ASYNC);
            SpaceHost host =
                    SpaceHost.start(new SpaceHostConfig("billing", network, Integer.parseInt(args[1]), false, storage));
            System.in.readAllBytes();
            host.close();
        }
    }
}
