package org.gridspace.server.service;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.gridspace.access.Right;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.keys.Member;
import org.gridspace.server.access.JobView;
import org.gridspace.server.access.RequestAuthorizer;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.demand.DemandMonitor;
import org.gridspace.server.engine.EntryLookup;
import org.gridspace.server.engine.SessionView;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.TransactionCallHandler;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.memory.JvmHeapBudget;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Runs one replica of a space and connects its engine to the log. Adds a timestamp to each command, delivers each
 * command's outcome to the connection of the requesting session, and submits a command that advances the time when the
 * engine's next deadline is due. Confined to one thread.
 */
public final class SpaceService {
    /** The lease duration used when the client leaves the choice to the server: 24 hours, in milliseconds. */
    public static final long DEFAULT_LEASE_MILLIS = 24 * 60 * 60 * 1000L;

    private final EngineFactory engineFactory;
    private final CommandLog log;
    private final SpaceClock clock;
    private final ClockReplication clockReplication;
    private final TimerScheduler timer;
    private final LeadershipListener leadershipListener;
    private final SpaceMemory memory;
    private final MemoryAdmissionControl admission;
    private final InspectionScheduler inspections;
    private final DeadlineTimer deadlines;
    private final ReplyValueReader valueReader;
    private IndexSteps indexSteps = new IndexSteps(this);
    private SpaceEngine engine;
    private SpaceUsage usage;
    /** Incremented whenever this replica gains or loses leadership, so that earlier callbacks can be ignored. */
    private long leadershipEpoch;

    private boolean leads;
    private boolean open;
    private final Long2ObjectOpenHashMap<SessionConnection> attached = new Long2ObjectOpenHashMap<>();
    private final Completions completions = new CompletionDispatcher();
    private long applyingAtMillis;
    private TransactionCallHandler effectHandler = TransactionCallHandler.none();
    private @Nullable Consumer<Completions.Adoption> adopter;
    private final List<Completions.Event> eventsWhileAttaching = new ArrayList<>();
    private boolean attaching;
    private final List<DemandMonitor.Subscriber> demandSubscribers = new ArrayList<>();
    private DemandMonitor[] demand = {};
    private final SpaceAccessControl permits;
    private QuotaEnforcer quotas;

    /** Null until a member connects in the current term. */
    private RequestAuthorizer.@Nullable Factory authorizers;

    /**
     * Creates a service for an empty space in a grid without credentials.
     *
     * @param engineFactory creates the engine
     * @param log creates the log that drives the given replica
     * @param hostClock the clocks of this machine
     * @param timer runs timer tasks on this service's thread
     * @param leadershipListener is notified when this replica starts or stops serving clients
     */
    public SpaceService(
            EngineFactory engineFactory,
            Function<CommandLog.Replica, CommandLog> log,
            HostClock hostClock,
            TimerScheduler timer,
            LeadershipListener leadershipListener) {
        this(engineFactory, log, hostClock, timer, leadershipListener, SpaceAccessControl.unsecured());
    }

    /** Creates a service that checks the rights of members with {@code permits}. */
    public SpaceService(
            EngineFactory engineFactory,
            Function<CommandLog.Replica, CommandLog> log,
            HostClock hostClock,
            TimerScheduler timer,
            LeadershipListener leadershipListener,
            SpaceAccessControl permits) {
        this(engineFactory, log, hostClock, timer, leadershipListener, permits, JvmHeapBudget.ofThisProcess());
    }

    /** Creates a service whose data must fit into the given budget. */
    public SpaceService(
            EngineFactory engineFactory,
            Function<CommandLog.Replica, CommandLog> log,
            HostClock hostClock,
            TimerScheduler timer,
            LeadershipListener leadershipListener,
            SpaceAccessControl permits,
            JvmHeapBudget room) {
        this.permits = permits;
        this.memory = new SpaceMemory(room, this::usage);
        this.inspections = new InspectionScheduler(timer, this::nowMillis, this::timeOfDayMillis, memory);
        this.engineFactory = engineFactory;
        this.engine = engineFactory.empty();
        this.usage = new SpaceUsage(engine);
        engine.limitIndexes(new IndexAdmission(memory));
        this.clock = new SpaceClock(hostClock);
        this.deadlines = new DeadlineTimer(
                clock,
                timer,
                () -> engine.nextDeadlineMillis(),
                this::needsTick,
                applied -> submit(new ServiceCommand.Tick(), (outcome, now) -> applied.run()));
        this.timer = timer;
        this.leadershipListener = leadershipListener;
        this.quotas = new QuotaEnforcer(permits, usage, timer, this::nowMillis);
        this.log = log.apply(new ReplicaAdapter());
        this.admission = new MemoryAdmissionControl(permits.space(), room, memory, this.log, this::nowMillis);
        this.valueReader = new ReplyValueReader(this.log, () -> engine.values());
        this.clockReplication = new ClockReplication(permits.space(), clock, hostClock, this.log);
        inspections.reportOn(this.log, admission);
        inspections.begin(engine);
    }

    /** Starts the log, which drives the service from then on. */
    public void start() {
        log.start();
    }

    /** Returns the member quotas of the current term. */
    QuotaEnforcer quotas() {
        return quotas;
    }

    /** Returns the access control of the space. May be called on any thread. */
    public SpaceAccessControl permits() {
        return permits;
    }

    /** Returns the authorizer for a member's session, which must exist. */
    RequestAuthorizer authorizer(long session, Member member, Set<Right> rights) {
        if (authorizers == null) {
            authorizers = new RequestAuthorizer.Factory(permits, this::nowMillis);
        }
        return authorizers.create(member, rights, viewOf(session));
    }

    /** Returns the view of a session, which must exist. */
    SessionView viewOf(long session) {
        return new SessionView(engine, session);
    }

    /** Returns a view of the jobs as they are now. */
    public JobView jobs() {
        return new JobView(engine);
    }

    /** Returns whether a session is the scoped session of a task. */
    boolean isScoped(long session) {
        return engine.isScoped(session);
    }

    /** Returns whether this replica is the leader and serves clients. */
    public boolean isOpen() {
        return open;
    }

    /** Returns the handler for the requests of a new client connection. */
    public SessionConnection connect(ReplyChannel port) {
        return new SessionConnection(this, port);
    }

    /** Sets the handler for the engine's side effects. It first receives the effects that an earlier handler left unfinished. */
    public void performWith(TransactionCallHandler newPerformer) {
        effectHandler = newPerformer;
        redeliver();
    }

    /** Enables direct event delivery. {@code adopter} finds a session that calls a listener on behalf of the space. */
    public void deliverWith(Consumer<Completions.Adoption> adopter) {
        this.adopter = adopter;
        redeliver();
    }

    /** Reports the space's demand for workers whenever this replica serves clients.  */
    public void watchDemand(DemandMonitor.Subscriber subscriber) {
        demandSubscribers.add(subscriber);
        restartDemandMonitor(open);
    }

    private void restartDemandMonitor(boolean isWanted) {
        Stream.of(demand).forEach(DemandMonitor::close);
        demand = demandSubscribers.stream()
                .filter(each -> isWanted)
                .map(each -> new DemandMonitor(engine, timer::schedule, () -> System.nanoTime() / 1_000_000, each))
                .toArray(DemandMonitor[]::new);
    }

    private void redeliver() {
        if (open) {
            effectHandler.takeOver(engine.preparedManagers());
            engine.reemitEffects(completions);
        }
    }

    /** Returns whether direct event delivery is enabled. */
    boolean deliversDirectly() {
        return adopter != null;
    }

    /** Records which session will call the listener of a registration. */
    public void adopted(ServiceCommand.Adopted command) {
        submit(command, (outcome, now) -> {});
    }

    /** Submits a transaction command that does not originate from a client connection. */
    public void submit(TwoPhaseCommitCommand command, Consumer<CommandOutcome> receiver) {
        submit((Command) command, (outcome, now) -> receiver.accept(outcome));
    }

    /** Calls {@link SpaceEngine#ageEntries}, and expires and releases the entries that are then due. */
    public void ageEntries(long millis) {
        engine.ageEntries(millis);
        submit(new ServiceCommand.Tick(), (outcome, now) -> {});
    }

    /** Captures a snapshot with every acknowledged operation. Does nothing if this replica is not the leader. */
    public void image(Consumer<CapturedSnapshot> receiver) {
        if (leads) {
            log.confirmLeadership(() ->
                    receiver.accept(new CapturedSnapshot(engine.image()::writeTo, engine.level(), log.holdValues())));
        }
    }

    /** Returns whether sessions survive a restart of this service. */
    public boolean isDurable() {
        return log.isDurable();
    }

    /** Returns the protocol version of the space. While an old log is replayed, that is the one with which it will open. */
    public int version() {
        return Math.clamp(engine.level(), WireLimits.OLDEST_VERSION, WireLimits.VERSION);
    }

    /** Stops the timer and closes the log. */
    public void close() {
        deadlines.disarm();
        restartDemandMonitor(false);
        log.close();
        inspections.close();
    }

    /** Submits a command with the current timestamp. Does nothing if this replica is not the leader. */
    void submit(Command command, CommandLog.Receiver receiver) {
        if (leads) {
            long now = nowMillis();
            if (open) {
                clockReplication.submitChange(now);
            }
            log.submit(command, now, receiver);
        }
    }

    private boolean needsTick() {
        return clockReplication.needsTick(engine, nowMillis());
    }

    private long timeOfDayMillis() {
        long now = nowMillis();
        return now + clock.observe(now).trustedAheadMillis();
    }

    ReplyValueReader valueReader() {
        return valueReader;
    }

    IndexSteps indexSteps() {
        return indexSteps;
    }

    SpaceMemory memory() {
        return memory;
    }

    MemoryAdmissionControl admission() {
        return admission;
    }

    /** Returns a view of the current engine, which a snapshot may replace. */
    public SpaceUsage usage() {
        return usage;
    }

    /** Runs a task on this service's thread after a delay. */
    void schedule(long delayMillis, Runnable task) {
        timer.schedule(delayMillis, task);
    }

    /**
     * Answers a read-only command as of the last applied command, after confirming that this replica is still the leader.
     * Submits the command to the log instead if a deadline has passed since then or the engine cannot answer it directly.
     */
    void ask(Command command, CommandLog.Receiver receiver) {
        if (!leads) {
            return;
        }
        log.confirmLeadership(() -> {
            CommandOutcome answer = engine.nextDeadlineMillis() > nowMillis() ? engine.answerReadOnly(command) : null;
            if (answer == null) {
                submit(command, receiver);
            } else {
                receiver.applied(answer, engine.nowMillis());
            }
        });
    }

    /** Answers an inspection query now or later. Returns false if the session is scoped or too many are pending. */
    boolean inspect(long session, Question question, Consumer<Answer> receiver, Consumer<String> failure) {
        return !engine.isScoped(session) && inspections.ask(session, question, engine, receiver, failure);
    }

    /** Returns the statistics of the space, or an empty result if this replica does not serve clients. */
    public Optional<Answer.Figures> figures() {
        Answer answer =
                open ? engine.inspect(new Question.Figures(), inspections).immediateAnswer() : null;
        return Optional.ofNullable((Answer.Figures) answer);
    }

    /** Records the name that a client has reported. */
    void introduced(long session, String name) {
        inspections.clients().introduced(session, name);
    }

    /** Returns space time. */
    long nowMillis() {
        return deadlines.nowMillis();
    }

    /** Routes the outcomes of a session to the given connection and closes the session's previous connection. */
    void attach(long session, SessionConnection attachment) {
        inspections.clients().connected(session, attachment.peer(), engine);
        SessionConnection earlier = attached.put(session, attachment);
        if (earlier != null && earlier != attachment) {
            earlier.supersede();
        }
    }

    /** Sends the events that a session has retained to the connection that has just attached to it. */
    void redeliver(long session, SessionConnection attachment) {
        List<Completions.Event> told = new ArrayList<>();
        for (Completions.Event event : eventsWhileAttaching) {
            if (event.session() == session) {
                if (!told.isEmpty() && told.get(told.size() - 1).number() >= event.number()) {
                    told.clear(); // redelivery starts here, with the oldest event
                }
                told.add(event);
            }
        }
        eventsWhileAttaching.clear();
        told.forEach(attachment::sendEvent);
    }

    /** Detaches the session of a closed connection, unless another connection has attached to it. */
    void detach(long session, long attachment, SessionConnection connection) {
        if (attached.remove(session, connection)) {
            inspections.clients().lost(session, connection.lostMillis());
            submit(new IdempotentCommand.DetachSession(session, attachment), (outcome, now) -> {});
        }
    }

    /** Removes the connection of a closed session, which needs no detach command. */
    void forget(long session, SessionConnection attachment) {
        attached.remove(session, attachment);
        inspections.clients().lost(session, attachment.lostMillis());
    }

    /** Starts a term as the leader. An old space first rises to a level that is served, whichever hosts are missing. */
    private void begin() {
        leads = true;
        memory.reset();
        indexSteps = new IndexSteps(this);
        inspections.clients().beginTerm();
        authorizers = null;
        quotas = new QuotaEnforcer(permits, usage, timer, this::nowMillis);
        clockReplication.lead(engine);
        deadlines.beginTerm();
        long mine = ++leadershipEpoch;
        submit(new ServiceCommand.BeginTerm(engine.secret()), (outcome, now) -> open(mine));
        if (engine.level() < WireLimits.OLDEST_VERSION) {
            submit(new ServiceCommand.RaiseLevel(WireLimits.OLDEST_VERSION), (outcome, now) -> open(mine));
        }
    }

    private void open(long epoch) {
        if (epoch != leadershipEpoch || engine.level() < WireLimits.OLDEST_VERSION) {
            return;
        }
        open = true;
        leadershipListener.opened();
        restartDemandMonitor(true);
        redeliver();
        deadlines.arm();
    }

    private void end() {
        leads = false;
        leadershipEpoch++;
        inspections.clear();
        deadlines.endTerm();
        attached.clear();
        quotas.end();
        restartDemandMonitor(false);
        if (open) {
            open = false;
            leadershipListener.closed();
        }
    }

    private CommandOutcome apply(Command command, long nowMillis) {
        applyingAtMillis = nowMillis;
        attaching = command instanceof ServiceCommand.AttachSession || command instanceof ServiceCommand.OpenSession;
        eventsWhileAttaching.clear();
        int level = engine.level();
        inspections.applying(engine, nowMillis);
        CommandOutcome outcome = engine.apply(command, nowMillis, completions);
        inspections.clients().applied(command, nowMillis, engine);
        if (engine.level() != level) {
            attached.values().forEach(SessionConnection::sendVersion);
        }
        if (command instanceof ServiceCommand.SetAccess && permits.update(engine.access())) {
            quotas.limitsChanged();
            timer.schedule(0, () -> List.copyOf(attached.values()).forEach(SessionConnection::rightsChanged));
        }
        if (!leads) {
            engine.shortenResidence();
            clockReplication.follow(command, level, engine);
            if (clockReplication.hasJoinedReplicas()) {
                admission.warnIfFollowerIsFull();
            }
        }
        clockReplication.storeOffset();
        if (open) {
            deadlines.arm();
        }
        for (DemandMonitor each : demand) {
            each.onApplied();
        }
        return outcome;
    }

    /** Receives the calls from the log. */
    private final class ReplicaAdapter implements CommandLog.Replica {
        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            return SpaceService.this.apply(command, nowMillis);
        }

        @Override
        public CommandLog.Snapshot image() {
            return engine.image()::writeTo;
        }

        @Override
        public CommandLog.Snapshot shortImage(LongConsumer heads) {
            return engine.shortImage(heads)::writeTo;
        }

        @Override
        public void keepValuesIn(ValueStore store) {
            engine.keepValuesIn(store);
        }

        @Override
        public void restore(InputStream image) throws IOException {
            restore(image, ValueStore.NONE);
        }

        @Override
        public void restore(InputStream image, ValueStore values) throws IOException {
            engine = engineFactory.empty(); // the heap may have no room for the old state beside the new one
            usage = new SpaceUsage(engine);
            quotas = new QuotaEnforcer(permits, usage, timer, SpaceService.this::nowMillis);
            adopt(engineFactory.restore(image, values));
        }

        @Override
        public void adopt(SpaceEngine restored) {
            engine = restored;
            clock.follow(engine.nowMillis(), engine.clock(), false);
            permits.update(engine.access());
            usage = new SpaceUsage(engine);
            quotas = new QuotaEnforcer(permits, usage, timer, SpaceService.this::nowMillis);
            engine.limitIndexes(new IndexAdmission(memory));
            inspections.begin(engine);
        }

        @Override
        public void leads() {
            begin();
        }

        @Override
        public void follows() {
            end();
        }

        @Override
        public long liveBytes() {
            return usage.storedBytes();
        }

        @Override
        public int level() {
            return engine.level();
        }

        @Override
        public void raiseLevel(int level) {
            submit(new ServiceCommand.RaiseLevel(level), (outcome, now) -> {});
        }

        @Override
        public EntryLookup lookUp(Set<Long> entryIds) {
            return EntryLookup.of(engine, entryIds);
        }

        @Override
        public void removeLost(long[] entryIds) {
            submit(new ServiceCommand.RemoveLost(entryIds), (outcome, now) -> {});
        }

        @Override
        public void members(List<CommandLog.Member> members) {
            clockReplication.setReplicas(members.size());
            leadershipListener.members(members);
        }

        @Override
        public void seesLeader() {
            clock.sawLeader();
        }
    }

    /** Passes the engine's completions, events and effects to the connection or handler concerned. */
    private final class CompletionDispatcher implements Completions {
        @Override
        public void completed(Command.Origin request, CommandOutcome outcome) {
            SessionConnection attachment = attached.get(request.session());
            if (attachment != null) {
                attachment.answer(request.sequence(), outcome, applyingAtMillis);
            }
        }

        @Override
        public void adopt(Adoption adoption) {
            if (adopter != null && open) {
                adopter.accept(adoption);
            }
        }

        @Override
        public void onEffect(TransactionEffect effect) {
            if (open) {
                effectHandler.perform(effect);
            }
        }

        @Override
        public void onEvent(Event event) {
            if (attaching) {
                eventsWhileAttaching.add(event); // the event may be for the connection that is not attached yet
            }
            SessionConnection attachment = attached.get(event.session());
            if (attachment != null) {
                attachment.sendEvent(event);
            }
        }
    }
}
