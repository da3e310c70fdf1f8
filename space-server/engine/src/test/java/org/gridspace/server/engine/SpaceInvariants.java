package org.gridspace.server.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.DeadlineQueue;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryLockOwner;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.EntryWatcher;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeWatcherIndex;
import org.gridspace.server.engine.entries.WatcherIndex;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.EventQueue;
import org.gridspace.server.engine.session.ExternalTransaction;
import org.gridspace.server.engine.session.LeasedQuery;
import org.gridspace.server.engine.session.LeasedQueryTable;
import org.gridspace.server.engine.session.LockNamespace;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.LockTokenEntries;
import org.gridspace.server.engine.session.LockWaitQueue;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SharedScopeState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.server.engine.session.UnconfirmedTakes;
import org.gridspace.server.engine.work.SpaceState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Checks the invariants that an engine must satisfy between commands: its tables, queues, indexes, locks, blocked
 * requests, registrations, match sets, sessions and deadlines agree with each other, and no request is blocked that
 * could be served. The checks compare against plain scans and do not change the engine. As a JUnit extension, this class
 * runs them after each test.
 */
final class SpaceInvariants implements AfterEachCallback {
    private final Supplier<SpaceEngine> source;

    SpaceInvariants(Supplier<SpaceEngine> source) {
        this.source = source;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        check(source.get());
    }

    /** Throws an {@link AssertionError} that describes the violated invariant. */
    static void check(SpaceEngine engine) {
        new EntryInvariants(engine.state()).check();
        var check = new Check(engine.state());
        check.locks();
        check.namedLocks();
        check.transactions();
        check.sessions();
        check.waits();
        check.watchShapes();
        check.grants();
        check.events();
        check.deadlines();
        new HeapInvariants(engine.state()).check();
    }

    private record Check(SpaceState state) {
        void locks() {
            store().locks().forEach((id, lock) -> {
                require(store().table().contains(id), "a lock on %d, which isn't there", id);
                require(!lock.isFree(), "a free lock on %d", id);
                EntryLockOwner writer = lock.writer();
                EntryLockOwner taker = lock.taker();
                require(writer == null || taker == null && lock.readers().isEmpty(), "%d written and locked", id);
                require(writer == null || writer.written().contains((long) id), "the writer of %d forgot it", id);
                require(writer == null || isOpen(writer), "the writer of %d has ended", id);
                if (taker instanceof UnconfirmedTakes held) {
                    require(held.holds(id) && isOpen(held.session()), "%d is held for nobody", id);
                } else {
                    require(taker == null || taker.taken().contains((long) id), "the taker of %d forgot it", id);
                    require(taker == null || isOpen(taker), "the taker of %d has ended", id);
                }
                require(new HashSet<>(lock.readers()).size() == lock.readers().size(), "%d read twice by one", id);
                for (long reader : lock.readers()) {
                    Transaction open = state.transactions().get(reader);
                    require(open != null && open.read().contains((long) id), "a reader of %d has ended", id);
                    require(taker == null || taker == open, "%d was taken while another had read it", id);
                }
            });
        }

        void namedLocks() {
            var shown = new HashSet<Long>();
            int lines = namedLocks(state.locks().common(), shown);
            for (SharedScopeState ledger : state.scopes().ledgers().values()) {
                lines += namedLocks(ledger.locks(), shown);
            }
            store().locks().forEach((id, lock) -> require(!lock.isToken() || shown.remove(id), "%d is stray", id));
            require(shown.isEmpty(), "%s can be taken", shown);
            int waiting = 0;
            for (BlockedLockRequest wait : state.locks().waits()) {
                require(wait.session().lockWaits().get(wait.origin().sequence()) == wait, "a stray wait for a lock");
                require(wait.deadlineMillis() > state.context().nowMillis(), "a wait for a lock is over");
                if (wait.demand() != null) {
                    continue; // in a heap
                }
                require(wait.lock().names() == state.locks().of(wait.session()), "a wait for another's lock");
                waiting++;
            }
            require(waiting == lines, "%d wait for locks, %d in lines", waiting, lines);
        }

        /** Answers how many wait there. */
        private int namedLocks(LockNamespace names, Set<Long> shown) {
            int lines = 0;
            for (NamedLock lock : names.all()) {
                require(names.get(lock.name()) == lock, "a lock under another name");
                require(!lock.isUnused(), "a lock that nobody wants is known");
                require(!lock.isFree() || lock.waitQueue().firstActive() == null, "somebody waits for a free lock");
                lines += lock.waitQueue().size();
                for (LockWaitQueue line : lock.conditions().values()) {
                    require(!line.isEmpty(), "a condition that nobody waits for is known");
                    lines += line.size();
                }
                LockOwnership hold = lock.holder();
                if (hold != null) {
                    SessionState session = hold.session();
                    require(session != null && isOpen(session), "the holder of a lock has ended");
                    require(session.holds().get(hold.token()) == hold, "a session forgot that it has a lock");
                    require(hold.token() <= names.lastToken(), "a token that was never given");
                    require(names == state.locks().of(session), "the holder of another's lock");
                    if (session.scope() == null) {
                        shown.add(hold.entryId());
                        byte[] fields = store().table().fields(hold.entryId());
                        boolean right = Arrays.equals(fields, LockTokenEntries.fields(lock.name(), hold.token()));
                        require(right, "a wrong token entry");
                    }
                    dependents(hold);
                }
                for (LockOwnership over : lock.lingering()) {
                    require(!over.transactions().isEmpty(), "a hold lingers without a reason");
                    dependents(over);
                }
            }
            return lines;
        }

        private void dependents(LockOwnership hold) {
            for (Transaction transaction : hold.transactions().values()) {
                require(isOpen(transaction) && !transaction.isDecided(), "a hold guards what has ended");
                require(transaction.guards().get(hold.token()) == hold, "a transaction forgot its guard");
            }
            for (BlockedRequest wait : hold.waits().values()) {
                require(state.waits().get(wait.order()) == wait, "a hold guards a wait that has ended");
            }
        }

        void transactions() {
            int count = 0;
            int owned = 0;
            for (Transaction transaction : state.transactions().all()) {
                count++;
                long number = transaction.id();
                require(transaction.expiresAtMillis() > state.context().nowMillis(), "transaction %d is over", number);
                owner(transaction);
                owned += transaction.session() == null ? 0 : 1;
                for (long id : transaction.written()) {
                    EntryLock lock = store().locks().get(id);
                    require(lock != null && lock.writer() == transaction, "%d isn't written by %d", id, number);
                }
                for (long id : transaction.taken()) {
                    EntryLock lock = store().locks().get(id);
                    boolean gone = !store().table().contains(id);
                    require(gone || lock != null && lock.taker() == transaction, "%d isn't taken by %d", id, number);
                }
                for (long id : transaction.read()) {
                    EntryLock lock = store().locks().get(id);
                    boolean gone = !store().table().contains(id);
                    require(gone || lock != null && lock.readers().contains(number), "%d isn't read by %d", id, number);
                }
            }
            require(count == state.transactions().size(), "transactions are counted wrongly");
            int listed = 0;
            for (SessionState session : state.sessions().all()) {
                listed += session.transactions().size();
            }
            require(listed == owned, "a transaction without its session");
            foreign();
        }

        private void owner(Transaction transaction) {
            long number = transaction.id();
            SessionState session = transaction.session();
            if (session != null) {
                require(session.transactions().get(number) == transaction, "%d has no session", number);
                require(isOpen(session), "the session of transaction %d has ended", number);
            } else {
                require(number >= TransactionTable.FIRST_SHARED, "%d belongs to nobody", number);
            }
            Transaction.Claim claim = transaction.claim();
            require(
                    claim == null || session != null && transaction.taken().contains(claim.entryId()),
                    "claim %d lacks its session or its entry",
                    number);
            require(
                    claim == null
                            || !claim.isAhead()
                            || state.context().level() >= 7
                                    && store().attempts().mayBeClaimedAhead(claim.entryId()),
                    "claim %d must not be ahead",
                    number);
            boolean ended = !transaction.isActive();
            require(!ended || transaction.waits().isEmpty(), "somebody waits under %d, which has ended", number);
            boolean holds = transaction.hasChanges() || !transaction.read().isEmpty();
            require(!transaction.isDecided() || !holds, "%d is decided and holds entries", number);
            require(!transaction.isDecided() || transaction.commitState() != null, "%d is decided and stays", number);
        }

        private void foreign() {
            int known = 0;
            for (Transaction transaction : state.transactions().all()) {
                ExternalTransaction external = transaction.external();
                if (external != null) {
                    require(state.transactions().get(external.form()) == transaction, "a form is lost");
                    known++;
                    boolean joining = transaction.state() == Transaction.State.JOINING;
                    require(joining || external.name() != null, "joined without a name");
                    require(joining || external.joiners().isEmpty(), "somebody waits for what is joined");
                }
                if (external != null && external.name() != null) {
                    require(state.transactions().get(external.name()) == transaction, "a name is lost");
                    known++;
                }
            }
            require(known == state.transactions().foreignCount(), "forms and names are counted wrongly");
        }

        void sessions() {
            int waits = 0;
            for (SessionState session : state.sessions().all()) {
                require(state.sessions().get(session.id()) == session, "a session without its name");
                require(
                        session.expiresAtMillis() > state.context().nowMillis(),
                        "session %d is over",
                        session.number());
                long bytes = 0;
                for (CommandOutcome.Retained outcome : session.receipts().values()) {
                    bytes += outcome.bytes();
                }
                require(bytes == session.receiptBytes(), "%d bytes, %d counted", bytes, session.receiptBytes());
                for (Transaction transaction : session.transactions().values()) {
                    require(isOpen(transaction) && transaction.session() == session, "a session's stray transaction");
                }
                for (Map.Entry<Long, BlockedRequest> wait : session.waits().entrySet()) {
                    require(state.waits().get(wait.getValue().order()) == wait.getValue(), "a session's stray wait");
                    require(
                            wait.getValue()
                                    .parameters()
                                    .origin()
                                    .equals(new Command.Origin(session.number(), wait.getKey())),
                            "a wait under a wrong number");
                    waits++;
                }
            }
            require(waits == state.waits().size(), "a wait without its session");
            scopes();
        }

        private void scopes() {
            var opened = new HashMap<SessionState, Integer>();
            var ofLedger = new HashMap<SharedScopeState, Integer>();
            for (SessionState session : state.sessions().all()) {
                SessionScope scope = session.scope();
                if (scope != null) {
                    require(isOpen(scope.parent()), "the parent of session %d has ended", session.number());
                    require(isOpen(scope.hold()), "the hold of session %d has ended", session.number());
                    require(scope.hold().session() == scope.parent(), "the hold is another session's");
                    require(scope.hold().scopes().contains(session), "session %d wouldn't end", session.number());
                    require(state.scopes().ledgers().get(scope.ledger().key()) == scope.ledger(), "a lost ledger");
                    opened.merge(scope.parent(), 1, Integer::sum);
                    ofLedger.merge(scope.ledger(), 1, Integer::sum);
                }
            }
            for (SessionState session : state.sessions().all()) {
                require(session.scopes() == opened.getOrDefault(session, 0), "scoped sessions are counted wrongly");
            }
            for (SharedScopeState ledger : state.scopes().ledgers().values()) {
                require(ledger.sessions() == ofLedger.getOrDefault(ledger, 0), "a ledger counts wrongly");
                require(!ledger.isUnused(), "a ledger about nothing");
            }
            int listed = 0;
            for (Transaction transaction : state.transactions().all()) {
                listed += transaction.scopes().size();
            }
            require(listed == opened.values().stream().mapToInt(i -> i).sum(), "a hold lists what has ended");
        }

        void waits() {
            int mortal = 0;
            int listed = 0;
            int ifExists = 0;
            long bytes = 0;
            for (BlockedRequest wait : state.waits().all()) {
                Transaction transaction = wait.transaction();
                boolean known = transaction == null
                        || isOpen(transaction) && transaction.waits().get(wait.order()) == wait;
                require(known, "wait %d under no transaction", wait.order());
                require(wait.deadlineMillis() > state.context().nowMillis(), "wait %d is over", wait.order());
                require(wait.isListed() == wait.isActive(), "wait %d is listed wrongly", wait.order());
                mortal += wait.deadlineMillis() == SpaceTime.NEVER ? 0 : 1;
                bytes += wait.templateBytes();
                require(wait.gathered() == null, "wait %d keeps entries", wait.order());
                listed += wait.isListed() ? 1 : 0;
                ifExists += wait.isListed() && wait.parameters().kind().ifExists() ? 1 : 0;
                if (wait.isListed()) {
                    waitsRightly(wait);
                }
            }
            require(bytes == state.waits().templateBytes(), "%d bytes of templates", bytes);
            require(mortal == state.waits().expiringCount(), "%d mortal waits", mortal);
            require(listed == state.waits().listedCount(), "%d listed waits", listed);
            require(ifExists == state.waits().listedIfExistsCount(), "%d listed waits of existing", ifExists);
        }

        private void waitsRightly(BlockedRequest wait) {
            boolean takes = wait.parameters().kind().takes();
            Transaction transaction = wait.transaction();
            boolean blocked = false;
            for (long id : ids()) {
                EntryLock lock = store().locks().get(id);
                boolean matches =
                        wait.matches(store().typeOf(id), store().table().fields(id));
                boolean isHeldBack = wait.parameters().isGrouped()
                        || wait.parameters().claims() != null
                                && store().throttles().isClosed(store().typeOf(id));
                if (matches && store().attempts().get(id).isReady() && !isHeldBack) {
                    require(!isFree(lock, takes, transaction), "wait %d could have %d", wait.order(), id);
                    blocked |= lock == null || lock.taker() == null || lock.taker() != transaction;
                }
                blocked |= matches && store().attempts().retrying().contains(id);
            }
            boolean reason = blocked || !wait.parameters().kind().ifExists();
            require(reason, "wait %d waits for nothing that exists", wait.order());
        }

        private static boolean isFree(@Nullable EntryLock lock, boolean takes, @Nullable Transaction transaction) {
            if (lock == null) {
                return true;
            }
            if (lock.taker() != null || lock.writer() != null) {
                return lock.writer() != null && lock.writer() == transaction;
            }
            return !takes
                    || !lock.isToken()
                            && lock.readers().stream()
                                    .allMatch(reader -> transaction != null && reader == transaction.id());
        }

        void watchShapes() {
            watchShapes(state.waits().watches(), state.waits().all());
            watchShapes(
                    state.registrations().watches(),
                    state.registrations().grants().all());
        }

        private <W extends EntryWatcher> void watchShapes(WatcherIndex<W> watches, Iterable<W> all) {
            var expected = new HashSet<String>();
            for (W watch : all) {
                for (int i = 0; watch.isListed() && i < watch.patternCount(); i++) {
                    CompiledTemplate pattern = watch.pattern(i);
                    long mask = watch.listedMask(i);
                    require(mask == 0 || mask == pattern.watchMask(), "watch %d has another shape", watch.order());
                    long key = mask == 0 ? 0 : store().hash().of(pattern.fields(), mask);
                    expected.add(pattern.type().id() + " " + mask + " " + key + " " + watch.order());
                }
            }
            var found = new HashSet<String>();
            for (TypeNode type : state.types().nodes()) {
                TypeWatcherIndex<W> shapes = watches.of(type);
                if (shapes == null) {
                    continue;
                }
                require(shapes.shapeCount() <= TypeWatcherIndex.MAX_SHAPES + 1, "too many shapes of watches");
                shapes.forEach((mask, key, watch) -> {
                    String place = type.id() + " " + mask + " " + key + " " + watch.order();
                    require(found.add(place), "watch %d is listed twice", watch.order());
                });
            }
            require(found.equals(expected), "watches stand at %s, not %s", found, expected);
        }

        void grants() {
            grants(state.registrations().grants());
            grants(state.matchSets().grants());
            for (Registration registration : state.registrations().grants().all()) {
                require(registration.isListed(), "registration %d is lost", registration.id());
            }
        }

        private <G extends LeasedQuery> void grants(LeasedQueryTable<G> grants) {
            int mortal = 0;
            long bytes = 0;
            for (G grant : grants.all()) {
                long id = grant.id();
                require(grants.get(id) == grant, "grant %d under another number", id);
                require(grant.endsAtMillis() > state.context().nowMillis(), "grant %d is over", id);
                boolean orphan = grant instanceof Registration registration && registration.awaitsSuccessor();
                boolean goesOn = grant.isAbandoned() || orphan && !isOpen(grant.session());
                require(goesOn != isOpen(grant.session()), "the session of grant %d has ended, or hasn't", id);
                require(grant.isAbandoned() == isAbsent(grant.session()), "grant %d has been abandoned, or hasn't", id);
                require(owns(grants, grant.session(), id), "the session of grant %d forgot it", id);
                Transaction transaction = grant.transaction();
                require(
                        transaction == null || isOpen(transaction) && owns(grants, transaction, id),
                        "the transaction of grant %d has ended or forgot it",
                        id);
                mortal += grant.endsAtMillis() == SpaceTime.NEVER ? 0 : 1;
                bytes += grant.templateBytes();
            }
            require(mortal == grants.expiringCount() && bytes == grants.templateBytes(), "grants are counted wrongly");
        }

        private static boolean owns(LeasedQueryTable<?> grants, Object owner, long id) {
            return Arrays.stream(grants.of(owner)).anyMatch(own -> own == id);
        }

        void events() {
            for (SessionState session : state.sessions().all()) {
                var bytes = new long[1];
                var last = new long[1];
                session.events().forEach(event -> {
                    bytes[0] += EventQueue.bytesOf(event);
                    require(event.number() > last[0], "event %d is out of line", event.number());
                    require(event.session() == session.number(), "a stray event of %d", event.session());
                    last[0] = event.number();
                });
                require(
                        bytes[0] == session.events().bytes(),
                        "%d bytes of events",
                        session.events().bytes());
            }
        }

        void deadlines() {
            deadlines(store().deadlines(), ids(), store().table());
            deadlines(store().attempts().deadlines(), ids(), store().attempts());
            var open = new ArrayList<Long>();
            state.transactions().all().forEach(transaction -> open.add(transaction.id()));
            deadlines(state.transactions().deadlines(), open, state.transactions());
            var sessions = new ArrayList<Long>();
            state.sessions().all().forEach(session -> sessions.add(session.number()));
            deadlines(state.sessions().deadlines(), sessions, state.sessions());
            var waits = new ArrayList<Long>();
            state.waits().all().forEach(wait -> waits.add(wait.order()));
            deadlines(state.waits().deadlines(), waits, state.waits());
            deadlines(state.registrations().grants());
            deadlines(state.matchSets().grants());
        }

        private static <G extends LeasedQuery> void deadlines(LeasedQueryTable<G> grants) {
            List<Long> numbers = grants.all().stream().map(LeasedQuery::id).toList();
            deadlines(grants.deadlines(), numbers, grants);
        }

        private static void deadlines(DeadlineQueue deadlines, List<Long> numbers, DeadlineQueue.DeadlineSource owner) {
            var noted = new HashMap<Long, Long>();
            deadlines.forEach((id, time) -> noted.merge(id, time, Math::min));
            for (long number : numbers) {
                long truth = owner.deadlineOf(number);
                boolean found = truth == SpaceTime.NEVER || noted.getOrDefault(number, SpaceTime.NEVER) <= truth;
                require(found, "nothing will end %d at %d", number, truth);
            }
        }

        private boolean isOpen(EntryLockOwner transaction) {
            return state.transactions().get(transaction.id()) == transaction;
        }

        private boolean isAbsent(SessionState session) {
            return state.registrations().absent().get(session.id()) == session;
        }

        private boolean isOpen(SessionState session) {
            return state.sessions().get(session.number()) == session;
        }

        private EntryStore store() {
            return state.store();
        }

        private List<Long> ids() {
            return new EntryInvariants(state).ids();
        }
    }

    static void require(boolean condition, String message, Object... values) {
        if (!condition) {
            throw new AssertionError(String.format(message, values));
        }
    }
}
