package org.gridspace.server.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.gridspace.access.Right;
import org.gridspace.insight.Question;
import org.gridspace.keys.Member;
import org.gridspace.server.access.EntryRules.Use;
import org.gridspace.server.engine.SessionView;
import org.gridspace.server.engine.SessionView.StoredEntry;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Operation;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Checks every request of a member's session before it is appended to the log. This is the only place in which a space
 * enforces rights and the ownership of jobs for sessions. {@link EntryRules} checks the requests that refer to entries,
 * and {@link RequiredRights} covers the other requests. Confined to the space's thread.
 */
public final class RequestAuthorizer {
    /** The prefix of the locks by which workers tell whether the parent of a subtask is running. */
    private static final String PARENT_LOCK_PREFIX = "subtasks of ";

    private final Caller caller;
    private final EntryRules entries;
    private final WorkerLockLimiter locks;
    private final LenderStateRules state;
    private final LenderRequestFilter filter;
    private final JobPrivacy privacy;

    /** Creates the authorizers of one leader term, which share its caches and counters. */
    public static final class Factory {
        private final EntryClassifier classifier = new EntryClassifier();
        private final WorkerLockLimiter locks = new WorkerLockLimiter();
        private final SpaceAccessControl permits;
        private final WorkerMessageLimiter limiter;
        private final TimingLimiter timings;
        private final ChunkHolderRules holders;
        private final LenderStateRules state;

        /** @param clock supplies space time in milliseconds */
        public Factory(SpaceAccessControl permits, LongSupplier clock) {
            this.permits = permits;
            this.limiter = new WorkerMessageLimiter(clock);
            this.timings = new TimingLimiter(clock);
            this.holders = new ChunkHolderRules(clock);
            this.state = new LenderStateRules(permits);
        }

        /** Returns an authorizer for a session, which is valid while the member has the given rights. */
        public RequestAuthorizer create(Member member, Set<Right> rights, SessionView session) {
            var caller = new Caller(member, rights, session, classifier, permits);
            if (!session.isScoped() && !rights.contains(Right.WRITE)) {
                locks.track(caller);
            }
            return new RequestAuthorizer(
                    caller,
                    session.isScoped()
                            ? new TaskEntryRules(caller)
                            : new MemberEntryRules(caller, limiter, timings, holders),
                    locks,
                    state);
        }
    }

    private RequestAuthorizer(Caller caller, EntryRules entries, WorkerLockLimiter locks, LenderStateRules state) {
        this.state = state;
        this.locks = locks;
        this.caller = caller;
        this.entries = entries;
        this.filter = new LenderRequestFilter(caller);
        this.privacy = new JobPrivacy(caller);
    }

    /** Returns whether a request is of the same kind as the blocked one with its sequence number. */
    private boolean couldBeTheBlockedOne(Request request) {
        Request asked = request.asked();
        boolean takes = asked instanceof Request.Match match
                ? match.kind().takes()
                : asked instanceof Operation.Taking || asked instanceof ClaimRequest.Claim;
        boolean searches = takes || asked instanceof Request.Match;
        return asked instanceof Operation.Waiting
                && searches != caller.view().waitsForLock(request.sequence())
                && takes == caller.view().waitsToTake(request.sequence());
    }

    /**
     * Returns the request to execute: the given one, or a copy that selects only the entries that the member may
     * access. A repeated request that was already executed is always allowed, because it only gets its original reply.
     * That does not hold for a step on shared objects; see {@link #withoutData}.
     *
     * @throws AccessRefusedException if the request must not be executed
     */
    public Request authorize(Request request) throws AccessRefusedException {
        if (caller.view().isBlocked(request.sequence()) && !couldBeTheBlockedOne(request)) {
            check(request.asked());
            // The engine would resume the blocked request, for which the member may have lost the right.
            throw new AccessRefusedException(Refusal.BAD_REQUEST, "a blocked request has this sequence number");
        }
        try {
            if (request instanceof Request.Guarded guarded) {
                requireApplicationRights();
                return new Request.Guarded(guarded.guards(), check(guarded.request()));
            }
            Request allowed = check(request);
            if (caller.has(Right.WRITE)) {
                return allowed;
            }
            state.admit(caller, allowed);
            return caller.view().isScoped() ? allowed : filter.limit(allowed);
        } catch (AccessRefusedException e) {
            if (request instanceof Operation
                    && !(request instanceof HeapRequest.Sync)
                    && caller.view().isDone(request.sequence())) {
                return request;
            }
            throw e;
        }
    }

    /** Returns how to execute a request that {@link #authorize} has refused, or null if it must not be executed at all. */
    public @Nullable StepWithoutData withoutData(Request request) {
        return request instanceof HeapRequest.Sync sync ? StepWithoutData.of(sync, caller.view()) : null;
    }

    /** Returns whether the member may receive an event of one of its registrations. */
    public boolean mayReceive(Completions.Event event) {
        return caller.has(Right.NOTIFY)
                        && (event.entry() == null || caller.has(Right.READ) && !privacy.hides(event.entry()))
                || isWorkersJobList(LeaseKind.REGISTRATION, event.registration());
    }

    /** Returns the outcome to send for a request that was allowed. */
    public CommandOutcome visible(CommandOutcome outcome) {
        return privacy.withoutHistories(outcome);
    }

    private Request check(Request request) throws AccessRefusedException {
        if (entries instanceof TaskEntryRules scope) {
            if (RequiredRights.missing(request, Set.of()) == null) {
                return request;
            }
            caller.require(Right.RUN_JOBS);
            EntryFields task = scope.task();
            if (!caller.has(Right.WRITE) && caller.jobOf(task) == null) { // a chain of subtasks could outlive it
                throw new AccessRefusedException(Refusal.OUT_OF_SCOPE, "the task's job has ended");
            }
        } else if (transactionOf(request) != 0) {
            caller.require(Right.TRANSACTIONS);
        }
        if (request instanceof Request.Write write) {
            entries.checkWrites(List.of(write.entry()));
        } else if (request instanceof Request.Match match) {
            return checkMatch(match);
        } else if (request instanceof Request.Commit commit) {
            checkTransaction(commit.transaction());
            entries.checkCommit(commit);
        } else if (request instanceof Request.WriteBatch batch) {
            entries.checkWrites(batch.entries());
        } else if (request instanceof Request.TakeBatch batch) {
            return entries.checkBatch(batch);
        } else if (request instanceof Request.RenewLease renew) {
            checkLease(renew.kind(), renew.id(), false);
        } else if (request instanceof Request.CancelLease cancel) {
            checkLease(cancel.kind(), cancel.id(), true);
        } else if (!caller.view().isScoped()) { // the engine decides about the other requests of a scoped session
            return checkUnscoped(request);
        }
        return request;
    }

    /** Avoids testing for an interface, which is slow on a path that sees several request classes. */
    private static long transactionOf(Request request) {
        if (request instanceof Request.Write write) {
            return write.transaction();
        } else if (request instanceof Request.Match match) {
            return match.transaction();
        }
        return request instanceof Operation.Transactional under ? under.transaction() : 0;
    }

    private Request checkMatch(Request.Match match) throws AccessRefusedException {
        Use use;
        if (match.holdMillis() != 0) {
            use = Use.HOLD;
        } else if (match.kind().takes()) {
            use = Use.TAKE;
        } else {
            use = match.transaction() == 0 ? Use.READ : Use.READ_AND_LOCK;
        }
        EncodedTemplate allowed = entries.checkTemplate(match.template(), use);
        return new Request.Match(
                match.sequence(),
                match.kind(),
                match.transaction(),
                allowed,
                match.timeoutMillis(),
                match.holdMillis());
    }

    /** Without the right to transactions, the only transactions that a session can have are its task leases. */
    private void checkTransaction(long transaction) throws AccessRefusedException {
        if (!caller.has(Right.RUN_JOBS) || SessionView.isSharedTransaction(transaction)) {
            caller.require(Right.TRANSACTIONS);
        }
    }

    /** Cancelling the lease of a transaction aborts it, which needs no right if the transaction is the session's own. */
    private void checkLease(LeaseKind kind, long id, boolean cancels) throws AccessRefusedException {
        if (kind == LeaseKind.ENTRY) {
            entries.checkLeaseChange(id, cancels);
        } else if (kind == LeaseKind.TRANSACTION) {
            if (!cancels || !caller.view().owns(id)) {
                checkTransaction(id);
            }
        } else {
            checkQuery(kind, id);
        }
    }

    /** Checks the use of an existing registration or match set. */
    private void checkQuery(LeaseKind kind, long id) throws AccessRefusedException {
        Right right = kind == LeaseKind.REGISTRATION ? Right.NOTIFY : Right.READ;
        if (!caller.has(right) && !isWorkersJobList(kind, id)) {
            throw caller.has(Right.RUN_JOBS)
                            && caller.view().typesSelectedBy(kind, id).isEmpty()
                    ? new AccessRefusedException(SessionView.unknownLease())
                    : caller.lacks(right);
        }
    }

    private boolean isWorkersJobList(LeaseKind kind, long id) {
        return caller.has(Right.RUN_JOBS) && caller.selectsOnlyJobs(kind, id);
    }

    private Request checkUnscoped(Request request) throws AccessRefusedException {
        if (request instanceof Request.OpenContents open) {
            return checkListing(open);
        } else if (request instanceof Request.ReadContents read) {
            checkQuery(LeaseKind.CONTENTS, read.contents());
        } else if (request instanceof RenewTransactions renew) {
            for (RenewTransactions.Renewal renewal : renew.renewals()) {
                checkTransaction(renewal.transaction());
            }
        } else if (request instanceof Request.Abort abort) {
            checkLease(LeaseKind.TRANSACTION, abort.transaction(), true);
            caller.rememberLeasesOf(abort.transaction());
        } else if (request instanceof Request.OpenScope open) {
            checkScope(open);
        } else if (request instanceof Request.DefineType define) {
            if (!EntryClassifier.isGridType(define.type()) && !caller.view().isDefined(define.type())) {
                requireApplicationRights();
            }
        } else if (request instanceof Request.DescribeType describe) {
            if (!caller.usesApplicationEntries()
                    && !EntryClassifier.isGridType(
                            caller.type(describe.typeId()).type())) {
                throw caller.lacks(Right.READ);
            }
        } else if (request instanceof Request.Ask ask
                && ask.question() instanceof Question.History history
                && !caller.has(Right.ADMINISTER)) {
            caller.requireRightsFor(request);
            return new Request.Ask(
                    ask.sequence(), new Question.History(history.filter(), history.first(), history.last(), false));
        } else if (!isNeededByWorker(request)) {
            caller.requireRightsFor(request);
            return narrowed(request);
        } else if (request instanceof Request.AcquireLock && !caller.has(Right.WRITE)) {
            locks.admit(caller, request.sequence());
        }
        return request;
    }

    private Request narrowed(Request request) throws AccessRefusedException {
        if (request instanceof Request.Register register) {
            return new Request.Register(
                    register.sequence(),
                    register.transaction(),
                    register.kind(),
                    privacy.narrowed(register.templates()),
                    register.leaseMillis());
        }
        return request instanceof Request.Ask ask
                ? new Request.Ask(ask.sequence(), privacy.narrowed(ask.question()))
                : request;
    }

    private Request checkListing(Request.OpenContents open) throws AccessRefusedException {
        List<EncodedTemplate> allowed = new ArrayList<>();
        if (open.transaction() != 0) {
            for (EncodedTemplate template : open.templates()) {
                allowed.add(entries.checkTemplate(template, Use.READ_AND_LOCK));
            }
        } else if (isJobList(open.templates()) || isSampleOfHolders(open)) {
            return open;
        } else {
            caller.require(Right.READ);
            allowed.addAll(privacy.narrowed(open.templates()));
        }
        return new Request.OpenContents(
                open.sequence(), open.transaction(), allowed, open.leaseMillis(), open.maxEntries(), open.count());
    }

    private boolean isSampleOfHolders(Request.OpenContents open) throws AccessRefusedException {
        boolean readsAnyway = open.templates().isEmpty()
                || caller.has(Right.READ) && !privacy.forbids(open.templates().get(0));
        return !readsAnyway && ChunkHolderRules.isSample(caller, open);
    }

    /** Returns whether the member is a worker and the templates select nothing but the list of jobs. */
    private boolean isJobList(List<EncodedTemplate> templates) throws AccessRefusedException {
        for (EncodedTemplate template : templates) {
            if (caller.fieldsOf(template).kind() != EntryKind.JOB) {
                return false;
            }
        }
        return caller.has(Right.RUN_JOBS);
    }

    private void checkScope(Request.OpenScope open) throws AccessRefusedException {
        caller.require(Right.RUN_JOBS);
        List<StoredEntry> taken = caller.view().takenUnder(open.transaction());
        if (taken.isEmpty()) {
            throw new AccessRefusedException(SessionView.unknownTransaction(open.transaction()));
        } else if (!open.field().equals("job") || caller.tasksIn(taken).isEmpty()) {
            throw caller.denied("open this scoped session", "the scope must be the job of a leased task");
        }
    }

    private boolean isNeededByWorker(Request request) throws AccessRefusedException {
        if (request instanceof Request.Register register) {
            return isJobList(register.templates());
        }
        return request instanceof Request.AcquireLock acquire
                && caller.has(Right.RUN_JOBS)
                && acquire.lock().startsWith(PARENT_LOCK_PREFIX)
                && !caller.tasksIn(caller.view().held()).isEmpty();
    }

    private void requireApplicationRights() throws AccessRefusedException {
        if (!caller.usesApplicationEntries()) {
            throw caller.denied(
                    "use application entries", "the member lacks the rights 'read', 'write', 'take' and 'notify'");
        }
    }
}
