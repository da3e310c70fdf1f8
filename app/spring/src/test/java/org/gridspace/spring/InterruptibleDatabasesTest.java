package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.gridspace.client.TypedSpace;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Tests listeners that are interrupted while they use an H2 database in a file. */
class InterruptibleDatabasesTest {
    @TempDir
    private Path folder;

    record Import(int line) {}

    static class Importer {
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        private final JdbcTemplate sql;

        Importer(DataSource source) {
            sql = new JdbcTemplate(source);
        }

        @Bean
        static SingleConnectionDataSource dataSource(@Value("${url}") String url) {
            return new SingleConnectionDataSource(url, true);
        }

        @SpaceListener(timeout = "${timeout:}", attempts = 1)
        void load(Import entry) {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            try {
                sql.update("INSERT INTO line VALUES (?)", entry.line());
            } finally {
                ended.complete(null);
            }
        }
    }

    private String plainUrl() {
        return "url=jdbc:h2:" + folder.resolve("shop");
    }

    private String urlOf(String example) throws IOException {
        Properties properties = PropertiesLoaderUtils.loadProperties(new FileSystemResource(
                SourceCheckout.file("examples/spring-" + example + "/src/main/resources/application.properties")));
        return "url=" + properties.getProperty("spring.datasource.url").replace("./database", folder.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "billing"})
    void timeout_withTheUrlOfAnExample_leavesTheDatabaseOpen(String example) throws IOException {
        try (var context = Applications.inMemory(Importer.class, urlOf(example), "timeout=1s")) {
            Importer importer = context.getBean(Importer.class);
            importer.sql.execute("CREATE TABLE line (number INT)");
            context.getBean(TypedSpace.class).write(new Import(1), TypedSpace.FOREVER);
            importer.ended.join();

            assertThat(importer.sql.update("INSERT INTO line VALUES (2)")).isOne();
        }
    }

    @Test
    void start_withAPlainUrlAndAListenerThatCanBeInterrupted_isRefusedWithTheRemedy() {
        String remedy = "jdbc:h2:async:" + folder.resolve("shop");
        String remote = "gridspace.uri=jini://127.0.0.1:" + PortReservations.reserve() + "/down";

        assertThatThrownBy(() -> Applications.inMemory(Importer.class, plainUrl(), "timeout=1m"))
                .hasMessageContainingAll("load(Import)", remedy);
        assertThatThrownBy(() -> Applications.of(Importer.class)
                        .properties(plainUrl(), remote, "gridspace.write-timeout=10ms")
                        .run())
                .hasMessageContaining(remedy);
    }

    @Test
    void remedy_afterRunsWithAPlainUrl_opensTheSameDatabase() throws IOException {
        try (var context = Applications.inMemory(Importer.class, plainUrl())) {
            context.getBean(Importer.class).sql.execute("CREATE TABLE line AS SELECT 7");
        }
        try (var context = Applications.inMemory(Importer.class, urlOf("shop"), "timeout=1m")) {
            assertThat(context.getBean(Importer.class).sql.queryForObject("SELECT * FROM line", Integer.class))
                    .isEqualTo(7);
        }
    }

    @Test
    void start_withADatabaseInMemory_isAllowed() {
        try (var context = Applications.inMemory(Importer.class, "url=jdbc:h2:mem:", "timeout=1m")) {
            assertThat(context.isRunning()).isTrue();
        }
    }
}
