package org.gridspace.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.gridspace.common.DaemonThreads;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;

/** Defines the bean {@link SpaceOutbox} and its relay. It comes last, after whichever configuration defines the data source. */
@AutoConfiguration(after = GridspaceAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnProperty(name = "gridspace.outbox.enabled", havingValue = "true")
@ConditionalOnBean(GridConnection.class)
public class OutboxAutoConfiguration {
    private static final System.Logger LOG = System.getLogger(OutboxAutoConfiguration.class.getName());

    @Bean
    SmartInitializingSingleton gridspaceOutboxCheck(ObjectProvider<SpaceOutbox> outbox) {
        return () -> {
            if (outbox.stream().findAny().isEmpty()) {
                LOG.log(
                        Level.WARNING,
                        "gridspace.outbox.enabled has no effect, because the outbox needs spring-jdbc, and a DataSource"
                                + " bean that is the only or the primary one");
            }
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(JdbcTemplate.class)
    @ConditionalOnSingleCandidate(DataSource.class)
    static class WithDatabase {
        @Bean
        static ObservedTransactions gridspaceObservedTransactions() {
            return new ObservedTransactions();
        }

        @Bean
        @DependsOnDatabaseInitialization // a migration may create the table
        OutboxTable gridspaceOutboxTable(
                DataSource source,
                GridspaceProperties properties,
                ConfigurableEnvironment environment,
                ObjectProvider<TestRuns> runs) {
            boolean isOfATest = runs.getIfAvailable() != null
                    || properties.privateTestFolder()
                            && environment.getPropertySources().contains(PrivateTestFolder.NAME);
            var table = new OutboxTable(
                    new OutboxDatabase(source), properties.outbox().table(), isOfATest);
            table.prepare(properties.outbox().initializeSchema());
            return table;
        }

        @Bean(initMethod = "start")
        @Lazy(false) // rows may be waiting
        OutboxRelay gridspaceOutboxRelay(OutboxTable table, GridConnection connection) {
            return new OutboxRelay(table, connection, OutboxRelay.Times.DEFAULT);
        }

        @Bean
        @ConditionalOnMissingBean
        SpaceOutbox gridspaceOutbox(OutboxTable table, OutboxRelay relay, ObservedTransactions transactions) {
            return new JdbcOutbox(table, relay, transactions);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({JdbcTemplate.class, MeterRegistry.class})
    static class Metrics {
        @Bean
        SmartInitializingSingleton gridspaceOutboxGauges(
                ObjectProvider<OutboxTable> table, ObjectProvider<MeterRegistry> registry) {
            return () -> table.ifAvailable(rows -> registry.ifUnique(meters -> {
                for (String state : List.of("waiting", "failed")) {
                    var count = new Reading<>(
                            () -> true,
                            () -> CompletableFuture.supplyAsync(
                                    () -> rows.count(state), task -> DaemonThreads.start("gridspace-count", task)));
                    Gauge.builder("gridspace.outbox", () -> count.value(Long::doubleValue))
                            .description("Rows in the outbox's table")
                            .tag("state", state)
                            .register(meters);
                }
            }));
        }
    }
}
