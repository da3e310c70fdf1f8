package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.ShortLivedJvm;

/**
 * A database server that a test has started on loopback, with a random password.
 *
 * @param url the JDBC URL, including the user and the password
 */
record DatabaseServer(Process process, String url) implements AutoCloseable {
    static DatabaseServer h2() throws IOException {
        int port = PortReservations.reserve();
        List<String> command = ShortLivedJvm.command("-cp", System.getProperty("java.class.path"));
        command.addAll(List.of("-Dh2.bindAddress=127.0.0.1", H2.class.getName(), String.valueOf(port)));
        String password = UUID.randomUUID().toString();
        var builder = new ProcessBuilder(command);
        builder.environment().put("PASSWORD", password);
        return start(builder, "jdbc:h2:tcp://127.0.0.1:" + port + "/mem:test;USER=test;PASSWORD=" + password);
    }

    /** Serves one database until its standard input ends. Clients cannot create others. */
    static final class H2 {
        private H2() {}

        @SuppressWarnings("try") // The connection keeps the database open.
        public static void main(String[] args) throws Exception {
            try (Connection owner =
                    DriverManager.getConnection("jdbc:h2:mem:test", "test", System.getenv("PASSWORD"))) {
                var server =
                        org.h2.tools.Server.createTcpServer("-tcpPort", args[0]).start();
                System.in.readAllBytes();
                server.stop();
            }
        }
    }

    /** Skips the test unless Debian's package is installed. */
    static DatabaseServer postgres(Path folder) throws IOException, InterruptedException {
        File[] versions = new File("/usr/lib/postgresql").listFiles(each -> new File(each, "bin/initdb").exists());
        assumeTrue(versions != null && versions.length > 0, "the package postgresql is not installed");
        Path programs = versions[0].toPath().resolve("bin");
        String password = UUID.randomUUID().toString();
        Files.writeString(folder.resolve("password"), password);
        List<String> user = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) { // PostgreSQL refuses to run as root
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
            user.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        run(in(folder, user, programs + "/initdb -D data -U test -A scram-sha-256 --pwfile=password -N"));
        int port = PortReservations.reserve();
        return start(
                in(folder, user, programs + "/postgres -D data -F -h 127.0.0.1 -c unix_socket_directories= -p " + port),
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test&password=" + password);
    }

    /** Skips the test unless Debian's package is installed. */
    static DatabaseServer mariaDb(Path folder) throws IOException, InterruptedException {
        assumeTrue(new File("/usr/sbin/mariadbd").exists(), "the package mariadb-server is not installed");
        String password = UUID.randomUUID().toString();
        Path setup = Files.writeString(folder.resolve("setup.sql"), """
                CREATE DATABASE shop;
                GRANT ALL ON shop.* TO test@'127.0.0.1' IDENTIFIED BY '%s';
                """.formatted(password));
        String options = " --no-defaults --datadir=" + folder.resolve("data") + " --user="
                + System.getProperty("user.name") + " --skip-name-resolve --innodb-flush-log-at-trx-commit=0";
        run(in(folder, List.of(), "/usr/bin/mariadb-install-db" + options + " --skip-test-db"));
        int port = PortReservations.reserve();
        String server = " --socket=socket --bind-address=127.0.0.1 --port=" + port + " --init-file=" + setup;
        return start(
                in(folder, List.of(), "/usr/sbin/mariadbd" + options + server),
                "jdbc:mariadb://127.0.0.1:" + port + "/shop?sslMode=disable&user=test&password=" + password);
    }

    private static void run(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        List<String> output = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s", output).isZero();
    }

    private static ProcessBuilder in(Path folder, List<String> user, String line) {
        return new ProcessBuilder(
                        Stream.concat(user.stream(), Stream.of(line.split(" "))).toList())
                .directory(folder.toFile());
    }

    private static DatabaseServer start(ProcessBuilder builder, String url) throws IOException {
        Process process = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var server = new DatabaseServer(process, url);
        try {
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsInstanceOf(SQLException.class)
                    .untilAsserted(() -> DriverManager.getConnection(url).close());
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
        return server;
    }

    /** PostgreSQL ends only after its clients have disconnected. */
    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
