package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * How a job stands, for people who ask from elsewhere. Its master writes it when the job has lasted for a moment, anew when something has changed, and a last time at
 * its end; that one stays for a while. Null fields make it a template.
 */
public class StatusEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The job. */
    public @Nullable UUID job;
    /** As {@link JobEntry#name}. */
    public @Nullable String name;
    /** Who has submitted it: program, process, machine, as {@link org.gridspace.client.Onlooker#ownName}. */
    public @Nullable String client;
    /** Since when there is something to do, in milliseconds since 1970 by the master's clock. */
    public @Nullable Long sinceMillis;
    /** How many tasks have been submitted. */
    public @Nullable Integer submitted;
    /** How many of them have returned. */
    public @Nullable Integer returned;
    /** How many have failed: they threw, died, were refused or got lost. */
    public @Nullable Integer failed;
    /** How many were cancelled or taken back. */
    public @Nullable Integer cancelled;
    /** The latest Java that a task needs, by its feature version, if that's later than every worker has. */
    public @Nullable Integer java;
    /** When it was over, likewise; null as long as it isn't. */
    public @Nullable Long endMillis;
    /** True if nothing more will come of it; else null. */
    public @Nullable Boolean over;

    /** A template that matches every job. */
    public StatusEntry() {}

    /** A template for one job. */
    public static StatusEntry template(UUID job) {
        var template = new StatusEntry();
        template.job = job;
        return template;
    }

    /** A template for those that are over. */
    public static StatusEntry ended() {
        var template = new StatusEntry();
        template.over = true;
        return template;
    }
}
