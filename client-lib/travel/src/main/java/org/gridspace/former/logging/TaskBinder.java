package org.gridspace.former.logging;

import org.slf4j.ILoggerFactory;
import org.slf4j.helpers.BasicMDCAdapter;
import org.slf4j.spi.MDCAdapter;

/**
 * How SLF4J 1.7 finds the sandbox's loggers: it asks classes of certain names in a package of its own, which are made as subclasses of this when a job is packed.
 * Thread-safe.
 */
public abstract class TaskBinder {
    private static final MDCAdapter CONTEXT = new BasicMDCAdapter();

    /** For the subclasses. */
    protected TaskBinder() {}

    /** Makes loggers. */
    public ILoggerFactory getLoggerFactory() {
        return TaskLoggers.ALL;
    }

    /** What makes loggers, for SLF4J's own messages. */
    public String getLoggerFactoryClassStr() {
        return TaskLoggers.class.getName();
    }

    /** What a thread has put into its context. */
    public MDCAdapter getMDCA() {
        return CONTEXT;
    }
}
