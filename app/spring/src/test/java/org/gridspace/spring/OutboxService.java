package org.gridspace.spring;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.IntConsumer;
import javax.sql.DataSource;
import org.gridspace.client.Query;
import org.gridspace.client.Write;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An instance of the service in {@link OutboxIT}. It reads commands from its input, and confirms each one with a line. */
@ImportAutoConfiguration(OutboxAutoConfiguration.class)
@SuppressWarnings("checkstyle:HideUtilityClassConstructor") // Spring creates an instance
class OutboxService {
    static final String CONFIRMED = "confirmed";

    record Welcome(int account) {}

    record Reminder(int account, String reason) {}

    /** A committed command. It makes the command safe to repeat after a kill. */
    @Entity
    @Table(name = "events")
    static class Event {
        @Id
        int id;
    }

    private record Storage(AbstractPlatformTransactionManager transactions, IntConsumer insert) {}

    @Bean
    static ObservedDatabase dataSource() {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(System.getenv("DATABASE"));
        pool.setMaximumPoolSize(1);
        return new ObservedDatabase(pool);
    }

    private static Storage jdbc(ObservedDatabase source) {
        return new Storage(
                new JdbcTransactionManager(source),
                id -> new JdbcTemplate(source).update("INSERT INTO events VALUES (?)", id));
    }

    static EntityManagerFactory entityManagers(DataSource source) {
        var factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(source);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of(Event.class.getName()));
        factory.afterPropertiesSet();
        return factory.getObject();
    }

    private static Storage jpa(ObservedDatabase source) {
        EntityManagerFactory factory = entityManagers(source);
        EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        return new Storage(new JpaTransactionManager(factory), id -> {
            var event = new Event();
            event.id = id;
            entities.persist(event);
        });
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    public static void main(String[] args) throws IOException {
        try (var context = Applications.of(OutboxService.class).run(args)) {
            ObservedDatabase source = context.getBean(ObservedDatabase.class);
            Storage storage = args[0].equals("JPA") ? jpa(source) : jdbc(source);
            context.getBean(ObservedTransactions.class).observe(storage.transactions);
            var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String[] words = line.split(" ", -1);
                if (words[0].equals("halt")) {
                    source.at(
                            ObservedDatabase.Point.valueOf(words[1]),
                            () -> Runtime.getRuntime().halt(1));
                } else {
                    run(words, storage, new JdbcTemplate(source), context.getBean(SpaceOutbox.class));
                }
                System.out.println(CONFIRMED);
            }
        }
    }

    private static void run(String[] words, Storage storage, JdbcTemplate sql, SpaceOutbox outbox) {
        int account = Integer.parseInt(words[1]);
        boolean signsUp = words[0].equals("sign-up");
        int event = signsUp ? account : -account;
        new TransactionTemplate(storage.transactions).executeWithoutResult(transaction -> {
            if (!sql.queryForList("SELECT id FROM events WHERE id = ?", event).isEmpty()) {
                return;
            }
            storage.insert.accept(event);
            if (signsUp) {
                outbox.write(new Welcome(account));
                outbox.write(Write.of(new Reminder(account, "trial")).after(Duration.ofDays(14)));
            } else {
                outbox.remove(Query.of(Reminder.class).where("account").is(account));
                outbox.write(new Reminder(account, "renewal"));
            }
            if (words[2].equals("rollback")) {
                transaction.setRollbackOnly();
            }
        });
    }
}
