package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/** That a worker would run tasks of a job, with what it knows; written anew each second while that is so. Null fields make it a template. */
public class OfferEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The job. */
    public @Nullable UUID job;

    /** As {@link ResultEntry#worker}. */
    public @Nullable String worker;

    /** Its owner, {@link Owner#told}. */
    public @Nullable String whose;

    /** With keys, its attestation of {@link #words}. */
    public byte @Nullable [] attestation;

    /** The latest Java that it has for the job, by its feature version. */
    public @Nullable Integer java;

    /** How many tasks it runs at a time. */
    public @Nullable Integer slots;

    /** How many it can have now: more while some wait for others. */
    public @Nullable Integer places;

    /** How many of these tasks of other jobs take. */
    public @Nullable Integer others;

    /** How many of a hundred of its machine's processors have been busy of late; may be more than all. */
    public @Nullable Integer load;

    /** How long the job's tasks have taken there, in milliseconds; null if it has had none. */
    public @Nullable Long taskMillis;

    /** Whether it has the job's code. */
    public @Nullable Boolean hasCode;

    /** How many bytes of the job's inputs it has. */
    public @Nullable Long inputBytes;

    /** How many tasks it has lost since it was started. */
    public @Nullable Long lost;

    /** A template that matches every offer. */
    public OfferEntry() {}

    /** A template for those to one job. */
    public static OfferEntry template(UUID job) {
        var template = new OfferEntry();
        template.job = job;
        return template;
    }

    /** What its worker attests. */
    public String words() {
        return "offer " + job + " " + worker;
    }
}
