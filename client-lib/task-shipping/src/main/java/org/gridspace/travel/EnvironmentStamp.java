package org.gridspace.travel;

import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.function.BiConsumer;

/**
 * A snapshot of the process-wide settings that {@link ProgramEnvironment} captures, used to check quickly whether any
 * of them has changed. Immutable.
 */
public final class EnvironmentStamp {
    private final boolean hasProviders;
    private final int providers;
    private final Locale locale = Locale.getDefault();
    private final Locale formatLocale = Locale.getDefault(Locale.Category.FORMAT);
    private final Locale displayLocale = Locale.getDefault(Locale.Category.DISPLAY);
    private final TimeZone zone = TimeZone.getDefault();

    /** The names and values of the system properties, alternating, in the order of iteration. */
    private final Object[] properties;

    private final class Comparison implements BiConsumer<Object, Object> {
        private int next;
        private boolean differs;

        @Override
        @SuppressWarnings("ReferenceEquality") // an equal string only causes the settings to be captured again
        public void accept(Object name, Object value) {
            differs |= next >= properties.length || properties[next] != name || properties[next + 1] != value;
            next += 2;
        }
    }

    /**
     * Records the current settings.
     *
     * @param hasProviders see {@link ProgramEnvironment#capture}
     */
    public EnvironmentStamp(boolean hasProviders) {
        this.hasProviders = hasProviders;
        this.providers = hasProviders ? Security.getProviders().length : 0;
        List<Object> all = new ArrayList<>();
        System.getProperties().forEach((name, value) -> {
            all.add(name);
            all.add(value);
        });
        this.properties = all.toArray();
    }

    /** Returns whether the settings are still those that were recorded. */
    public boolean isCurrent() {
        var comparison = new Comparison();
        System.getProperties().forEach(comparison);
        return !comparison.differs
                && comparison.next == properties.length
                && locale.equals(Locale.getDefault())
                && formatLocale.equals(Locale.getDefault(Locale.Category.FORMAT))
                && displayLocale.equals(Locale.getDefault(Locale.Category.DISPLAY))
                && zone.equals(TimeZone.getDefault())
                && (!hasProviders || providers == Security.getProviders().length);
    }
}
