package org.gridspace.spring;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the listeners' warnings. It is a bean, because Spring Boot resets the loggers when it starts. */
class Warnings extends Handler implements AutoCloseable {
    final Queue<LogRecord> records = new ConcurrentLinkedQueue<>();
    final Queue<String> notes = new ConcurrentLinkedQueue<>();
    private final Logger logger;

    Warnings() {
        this(SpaceListener.class);
    }

    Warnings(Class<?> source) {
        logger = Logger.getLogger(source.getName());
        logger.setLevel(Level.INFO);
        logger.addHandler(this);
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getLevel().intValue() >= Level.WARNING.intValue()) {
            records.add(record);
        } else {
            notes.add(record.getMessage());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
        logger.setLevel(null);
    }
}
