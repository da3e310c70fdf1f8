package org.gridspace.job;

import org.gridspace.annotation.Internal;
import org.gridspace.common.Texts;

/**
 * The lasting record of one authenticated owner's results under quorums. Its counts have faded and are rounded. Immutable.
 *
 * @param agreed the number of results that other owners have confirmed
 * @param outvoted the number of results that other owners have contradicted
 * @param excluded whether the owner gets no tasks of jobs with a quorum
 * @param says sentences that explain what follows from the record; empty if nothing does
 */
@Internal
public record OwnerRecord(String owner, long agreed, long outvoted, boolean excluded, String says) {
    private static final int MAX_OUTVOTED = 3;

    /** Number of agreements for which one more wrong result is tolerated, since hardware also makes occasional errors. */
    private static final int AGREEMENTS_PER_TOLERATED_ERROR = 1_000;

    /**
     * Judges the evidence about an owner.
     *
     * @param runs the number of runs in which the owner was outvoted
     * @param excludingJob the name of the last job that has excluded the owner, or empty
     */
    static OwnerRecord of(String owner, long agreed, long outvoted, long runs, String excludingJob) {
        boolean excluded = runs > 1 && areTooMany(outvoted, agreed);
        String consequence = excluded
                ? " is excluded from jobs with a quorum, because it was outvoted in " + runs + " runs."
                : (excludingJob.isEmpty() ? " was outvoted" : " was excluded from a run of the job " + excludingJob)
                        + ". Other runs with a quorum check all of its results.";
        String remedy = " To clear the record, run `gridspace shares forget " + Texts.shellWord(owner) + "`.";
        return new OwnerRecord(owner, agreed, outvoted, excluded, outvoted == 0 ? "" : owner + consequence + remedy);
    }

    /** Returns whether more results were outvoted than occasional errors explain. */
    public static boolean areTooMany(long outvoted, long agreed) {
        return outvoted >= MAX_OUTVOTED + agreed / AGREEMENTS_PER_TOLERATED_ERROR;
    }
}
