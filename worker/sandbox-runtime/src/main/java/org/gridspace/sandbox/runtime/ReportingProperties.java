package org.gridspace.sandbox.runtime;

import java.util.Properties;
import org.gridspace.travel.WithheldNames;
import org.jspecify.annotations.Nullable;

/**
 * The system properties of a sandbox process. Reports each lookup of a property that the master has withheld from this
 * worker. Thread-safe.
 */
final class ReportingProperties extends Properties {
    private static final long serialVersionUID = 1L;

    private final transient WithheldAccessReporter reporter;
    private transient volatile WithheldNames withheld = WithheldNames.NONE;

    private ReportingProperties(WithheldAccessReporter reporter) {
        this.reporter = reporter;
    }

    /** Reports lookups of the given system properties from now on, instead of those of an earlier call. */
    static void watch(WithheldNames withheld, WithheldAccessReporter reporter) {
        if (System.getProperties() instanceof ReportingProperties installed) {
            installed.withheld = withheld;
        } else {
            var properties = new ReportingProperties(reporter);
            properties.putAll(System.getProperties());
            properties.withheld = withheld;
            System.setProperties(properties);
        }
    }

    @Override
    public @Nullable String getProperty(String key) {
        reportIfWithheld(key);
        return super.getProperty(key);
    }

    @Override
    public @Nullable Object get(Object key) {
        reportIfWithheld(key);
        return super.get(key);
    }

    @Override
    public Object getOrDefault(Object key, Object defaultValue) {
        reportIfWithheld(key);
        return super.getOrDefault(key, defaultValue);
    }

    @Override
    public boolean containsKey(Object key) {
        reportIfWithheld(key);
        return super.containsKey(key);
    }

    private void reportIfWithheld(Object key) {
        if (!super.containsKey(key) && key instanceof String name && withheld.contains(name)) {
            reporter.propertyRequested(name);
        }
    }

    /** Returns a plain copy, because a task may return its properties to a program that does not have this class. */
    Properties plainCopy() {
        var copy = new Properties();
        copy.putAll(this);
        return copy;
    }

    private Object writeReplace() {
        return plainCopy();
    }
}
