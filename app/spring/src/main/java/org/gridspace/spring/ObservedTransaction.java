package org.gridspace.spring;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transaction or savepoint whose beginning was reported. It is the transaction's first callback, so it knows of the end before any
 * callback of the application runs. Confined to the transaction's thread.
 */
final class ObservedTransaction implements TransactionSynchronization, PriorityOrdered {
    private final DefaultTransactionStatus status;
    private final @Nullable ConnectionHolder holder;
    private Runnable wakeRelay = () -> {};
    private boolean isEnding;
    private boolean hasLateRow;
    private boolean isOver;
    private boolean isConnectionFree;

    ObservedTransaction(DefaultTransactionStatus status) {
        this.status = status;
        this.holder = status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc && jdbc.hasConnectionHolder()
                ? jdbc.getConnectionHolder()
                : null;
    }

    TransactionExecution execution() {
        return status;
    }

    /** Returns whether this transaction commits or rolls back the connection of a holder. */
    boolean controls(@Nullable ConnectionHolder other) {
        return status.isNewTransaction() && holder != null && holder.equals(other);
    }

    boolean isOver() {
        return isOver;
    }

    /** Returns whether this transaction is running, although Spring's flags do not show it. */
    boolean isRunningWithoutCallbacks() {
        boolean isSuspended = holder != null
                && !TransactionSynchronizationManager.getResourceMap().containsValue(holder);
        return !isOver && !isSuspended && !status.isNewSynchronization();
    }

    /** Returns the connection if it is known to hold no work of this transaction anymore. */
    @Nullable
    Connection freeConnection() throws SQLException {
        return isConnectionFree ? BoundConnection.in(holder) : null;
    }

    /** Records that a row was inserted on this transaction's connection. */
    void onRow(Runnable wake) {
        wakeRelay = wake;
        hasLateRow = isEnding;
    }

    /** Records that the manager is about to commit or roll back. It skips both if certain exceptions end an earlier callback. */
    void onEnding() {
        isEnding = true;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
        afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public void afterCompletion(int outcome) {
        if (isOver) {
            return;
        }
        isOver = true;
        isConnectionFree = isEnding && outcome != STATUS_UNKNOWN;
        if (hasLateRow && outcome == STATUS_COMMITTED) {
            commitAgain();
        }
        if (outcome != STATUS_ROLLED_BACK) {
            wakeRelay.run();
        }
    }

    /** Within one commit of the manager, a JPA provider calls its own listeners both before and after it commits the connection. */
    private void commitAgain() {
        try {
            Connection connection = freeConnection();
            if (connection != null && !connection.getAutoCommit()) {
                connection.commit();
            }
        } catch (SQLException e) {
            throw new TransactionSystemException(
                    "the transaction has committed, but a call of the outbox during that commit may be lost", e);
        }
    }
}
