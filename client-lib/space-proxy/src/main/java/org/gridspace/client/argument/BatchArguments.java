package org.gridspace.client.argument;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/** Validates the entries and raw collections passed to {@code JavaSpace05} methods, as its specification requires. */
@SuppressWarnings("rawtypes")
public final class BatchArguments {
    private BatchArguments() {}

    /** Checks that every element of a batch is an {@link Entry} and returns the typed list. */
    public static List<Entry> entries(List entries) {
        var checked = new ArrayList<Entry>(entries.size());
        for (Object entry : entries) {
            checked.add(entry(Objects.requireNonNull(entry, "an entry to write is null")));
        }
        return checked;
    }

    /** Checks that there is one valid lease duration for each entry and returns the typed list. */
    public static List<Long> leases(List entries, List leases) {
        Objects.requireNonNull(entries, "the list of entries is null");
        Objects.requireNonNull(leases, "the list of leases is null");
        if (entries.isEmpty() || entries.size() != leases.size()) {
            throw new IllegalArgumentException("expected at least one entry and one lease per entry, but got "
                    + entries.size() + " entries and " + leases.size() + " leases");
        }
        var checked = new ArrayList<Long>(leases.size());
        for (Object lease : leases) {
            Objects.requireNonNull(lease, "the lease duration of an entry is null");
            if (!(lease instanceof Long millis)) {
                throw new IllegalArgumentException("a lease duration must be a Long, not a "
                        + lease.getClass().getName());
            }
            JiniDurations.lease(millis);
            checked.add(millis);
        }
        return checked;
    }

    /** Checks that every template is an {@link Entry} or null and returns the typed list. */
    public static List<@Nullable Entry> templates(Collection templates) {
        Objects.requireNonNull(templates, "the collection of templates is null");
        var checked = new ArrayList<@Nullable Entry>(templates.size());
        for (Object template : templates) {
            checked.add(template == null ? null : entry(template));
        }
        return checked;
    }

    private static Entry entry(Object entry) {
        if (!(entry instanceof Entry)) {
            throw new IllegalArgumentException(entry.getClass().getName() + " does not implement Entry");
        }
        return (Entry) entry;
    }

    public static Entry requireEntry(@Nullable Entry entry) {
        if (entry == null) {
            throw new NullPointerException("the entry to write is null; null is valid only as a template");
        }
        return entry;
    }
}
