package org.gridspace.server.access;

import java.util.List;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Request;

/** Decides which entries one session may write, read and take. Each method throws unless the operation is allowed. */
interface EntryRules {
    /** The ways in which a request can use a template. */
    enum Use {
        /** Reads one entry without a transaction. */
        READ,
        /** Reads under a transaction, which keeps others from taking the entries. */
        READ_AND_LOCK,
        /** Takes entries, with or without a transaction. */
        TAKE,
        /** Takes one entry under a new transaction, as a worker leases a task. */
        HOLD
    }

    /** Checks entries that are written outside a commit. */
    void checkWrites(List<NewEntry> entries) throws AccessRefusedException;

    /** Checks the last writes of a transaction. */
    void checkCommit(Request.Commit commit) throws AccessRefusedException;

    /**
     * Checks a template of a request.
     *
     * @return the template to use instead, which may match fewer entries
     */
    EncodedTemplate checkTemplate(EncodedTemplate template, Use use) throws AccessRefusedException;

    /** Checks a batch take, and returns the request to execute instead, which may take fewer entries. */
    Request.TakeBatch checkBatch(Request.TakeBatch batch) throws AccessRefusedException;

    /** Checks the renewal or cancellation of an entry's lease. */
    void checkLeaseChange(long entryId, boolean cancels) throws AccessRefusedException;
}
