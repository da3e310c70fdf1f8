package org.gridspace.spring;

import static org.springframework.transaction.support.TransactionSynchronization.STATUS_COMMITTED;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_ROLLED_BACK;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_UNKNOWN;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Listens to the application's transaction managers, and keeps each thread's transactions from their beginning to their end. Thread-safe. */
final class ObservedTransactions implements BeanPostProcessor, TransactionExecutionListener {
    private final ThreadLocal<Deque<ObservedTransaction>> begun = ThreadLocal.withInitial(ArrayDeque::new);

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Object candidate = bean instanceof TransactionTemplate template ? template.getTransactionManager() : bean;
        if (candidate instanceof ConfigurableTransactionManager manager) {
            observe(manager);
        }
        return bean;
    }

    /** Becomes the manager's last listener, so that the others can still call the outbox when a transaction has ended. */
    <M extends ConfigurableTransactionManager> M observe(M manager) {
        var listeners = new LinkedHashSet<>(manager.getTransactionExecutionListeners());
        listeners.addLast(this);
        manager.setTransactionExecutionListeners(listeners);
        return manager;
    }

    /** Returns the transaction that commits or rolls back a connection, or null if none is known. */
    @Nullable
    ObservedTransaction controlling(@Nullable ConnectionHolder holder) {
        return innermostFirst().stream()
                .filter(each -> each.controls(holder))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the caller may be inside a transaction. Spring's flags can show one, but they stay set during {@code afterCommit}. */
    boolean mayOneBeOpen() {
        ObservedTransaction innermost = innermostFirst().peek();
        if (innermost == null) {
            return SpringTransactions.isOneOpen();
        } else if (!SpringTransactions.isOneOpen()) {
            return innermost.isRunningWithoutCallbacks();
        }
        return !innermost.isOver()
                || !TransactionSynchronizationManager.getSynchronizations().contains(innermost);
    }

    /** A manager reports no end if a {@code TransactionException} ends a {@code beforeCommit} callback. */
    private Deque<ObservedTransaction> innermostFirst() {
        Deque<ObservedTransaction> transactions = begun.get();
        transactions.removeIf(each -> each.execution().isCompleted());
        return transactions;
    }

    private Optional<ObservedTransaction> find(TransactionExecution execution) {
        return innermostFirst().stream()
                .filter(each -> each.execution().equals(execution))
                .findFirst();
    }

    @Override
    public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
        if (failure == null && execution instanceof DefaultTransactionStatus status) {
            var transaction = new ObservedTransaction(status);
            innermostFirst().push(transaction);
            if (status.isNewSynchronization()) {
                TransactionSynchronizationManager.registerSynchronization(transaction);
            }
        }
    }

    @Override
    public void beforeCommit(TransactionExecution execution) {
        find(execution).ifPresent(ObservedTransaction::onEnding);
    }

    @Override
    public void beforeRollback(TransactionExecution execution) {
        find(execution).ifPresent(ObservedTransaction::onEnding);
    }

    @Override
    public void afterCommit(TransactionExecution execution, @Nullable Throwable failure) {
        end(execution, failure == null ? STATUS_COMMITTED : STATUS_UNKNOWN);
    }

    @Override
    public void afterRollback(TransactionExecution execution, @Nullable Throwable failure) {
        end(execution, failure == null ? STATUS_ROLLED_BACK : STATUS_UNKNOWN);
    }

    private void end(TransactionExecution execution, int outcome) {
        find(execution).ifPresent(transaction -> {
            begun.get().remove(transaction);
            transaction.afterCompletion(outcome); // for a manager without callbacks
        });
    }
}
