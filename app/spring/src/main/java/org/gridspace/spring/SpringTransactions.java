package org.gridspace.spring;

import java.util.List;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Recognizes Spring's transactions, whose library an application may lack, and refuses a call that would ignore one. Stateless. */
final class SpringTransactions {
    private static final List<String> CHANGES = List.of("write", "take", "remove", "revive");
    private static final boolean ARE_AVAILABLE = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            SpringTransactions.class.getClassLoader());

    private SpringTransactions() {}

    /** Returns whether this thread has a transaction. While Spring reports a transaction's end, it is active but takes no callbacks. */
    static boolean isOneOpen() {
        return ARE_AVAILABLE
                && TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive();
    }

    /** Throws if a method of {@code TypedSpace} would write or remove entries inside a transaction. */
    static void refuseDirectChange(String method) {
        if (isOneOpen() && !Immediately.isAllowed() && CHANGES.stream().anyMatch(method::startsWith)) {
            String name = TransactionSynchronizationManager.getCurrentTransactionName();
            throw new IllegalStateException("TypedSpace." + method + " was called in "
                    + (name == null ? "a transaction" : "the transaction " + name)
                    + ", whose rollback would not undo it. To follow the transaction, use SpaceOutbox"
                    + " (docs/guides/spring-outbox.md), or return the entries from a listener. To take effect at once, make the"
                    + " call inside Immediately.call or Immediately.run");
        }
    }
}
