package org.gridspace.spring;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** Repeats the tests that depend on the database on servers from Debian. */
class OutboxDatabasesIT {
    private static DatabaseServer database;

    @Nested
    class Postgres extends OnAServer {
        @BeforeAll
        static void startDatabase(@TempDir Path data) throws Exception {
            database = DatabaseServer.postgres(data);
        }
    }

    @Nested
    class MariaDb extends OnAServer {
        @BeforeAll
        static void startDatabase(@TempDir Path data) throws Exception {
            database = DatabaseServer.mariaDb(data);
        }
    }

    abstract static class OnAServer {
        @AfterAll
        static void stopDatabase() {
            if (database != null) {
                database.close();
                database = null;
            }
        }

        @Nested
        class Transactions extends OutboxTransactionsTest {
            @Override
            String url() {
                return database.url();
            }
        }

        @Nested
        class Statements extends OutboxStatementsTest {
            @Override
            String url() {
                return database.url();
            }
        }
    }
}
