package org.gridspace.spring;

import java.sql.Connection;
import javax.sql.DataSource;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Finds the connection that Hibernate keeps between the transactions of a web request ("open in view"). Needs Hibernate. Stateless. */
final class OpenSession {
    private OpenSession() {}

    /** Returns null unless this thread's session has a connection of the data source, and no transaction. */
    static @Nullable Connection idleConnection(DataSource source) {
        for (var resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (resource.getValue() instanceof EntityManagerHolder holder
                    && resource.getKey() instanceof EntityManagerFactoryInfo factory
                    && source.equals(factory.getDataSource())
                    && factory.getNativeEntityManagerFactory() instanceof SessionFactoryImplementor) {
                SessionImplementor session = holder.getEntityManager().unwrap(SessionImplementor.class);
                var connection = session.getJdbcCoordinator().getLogicalConnection();
                if (connection.isPhysicallyConnected() && !session.isTransactionInProgress()) {
                    return connection.getPhysicalConnection();
                }
            }
        }
        return null;
    }
}
