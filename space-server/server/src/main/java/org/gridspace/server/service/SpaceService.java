package org.gridspace.server.service;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.keys.Member;
import org.gridspace.server.access.Needs;
import org.gridspace.server.access.Permits;
import org.gridspace.server.access.Right;
import org.gridspace.server.engine.Occupancy;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.Effect;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.command.OutsideCommand;
import org.gridspace.server.engine.command.Performer;
import org.gridspace.server.engine.command.PlainCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.memory.HeapRoom;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * One space at work: the only class that joins engine and log. Stamps commands with space time, hands outcomes to the
 * connection that is attached to the session they belong to, and lets a tick happen when the engine's next deadline is due.
 * Confined to one thread.
 */
public final class SpaceService {
    /** How long a lease is when the client leaves that to the server: 24 hours, in milliseconds. */
    public static final long DEFAULT_LEASE_MILLIS = 24 * 60 * 60 * 1000L;

    /** How often the timer runs at least, while something is to end some day. */
    private static final long PULSE_MILLIS = 1_000;
    /** So late at most is the timer of a host that works. */
    private static final long LATE_MILLIS = 500;

    private final Engines engines;
    private final CommandLog log;
    private final LongFunction<SpaceClock> clocks;
    private final Alarm alarm;
    private final Standing standing;
    private final Admission admission;
    private final Onlookers onlookers;
    private SpaceEngine engine;
    private Occupancy occupancy;
    private SpaceClock clock;
    /** Counts up with each begin and end of leading: what was submitted before means nothing afterwards. */
    private long leadership;

    private boolean leads;
    private boolean open;
    private final Long2ObjectOpenHashMap<Attachment> attached = new Long2ObjectOpenHashMap<>();
    private final Completions completions = new ToConnections();
    private long alarmAtMillis = Long.MAX_VALUE;
    /** When the timer runs next, at {@link #alarmAtMillis} or earlier. */
    private long pulseAtMillis = Long.MAX_VALUE;

    private @Nullable Runnable cancelAlarm;
    private boolean tickIsOnItsWay;
    private long applyingAtMillis;
    private Performer performer = Performer.none();
    private @Nullable Consumer<Completions.Adoption> adopter;
    private final List<Completions.Event> toldWhileAttaching = new ArrayList<>();
    private boolean attaching;
    private final Permits permits;
    private Quotas quotas;

    /**
     * A service for an empty space.
     *
     * @param engines makes the engine
     * @param log makes the log that drives the replica given to it
     * @param clocks makes the clock of a term from the last stamp before it
     * @param alarm runs the timer's task on this service's thread
     * @param standing hears whether clients are served
     */
    public SpaceService(
            Engines engines,
            Function<CommandLog.Replica, CommandLog> log,
            LongFunction<SpaceClock> clocks,
            Alarm alarm,
            Standing standing) {
        this(engines, log, clocks, alarm, standing, Permits.withoutKeys());
    }

    /** The same for members, of whom {@code permits} say what they may do. */
    public SpaceService(
            Engines engines,
            Function<CommandLog.Replica, CommandLog> log,
            LongFunction<SpaceClock> clocks,
            Alarm alarm,
            Standing standing,
            Permits permits) {
        this(engines, log, clocks, alarm, standing, permits, HeapRoom.ofThisProcess());
    }

    SpaceService(
            Engines engines,
            Function<CommandLog.Replica, CommandLog> log,
            LongFunction<SpaceClock> clocks,
            Alarm alarm,
            Standing standing,
            Permits permits,
            HeapRoom room) {
        this.permits = permits;
        this.admission = new Admission(room);
        this.onlookers = new Onlookers(alarm, this::nowMillis, room);
        this.engines = engines;
        this.engine = engines.empty();
        this.occupancy = new Occupancy(engine);
        this.clocks = clocks;
        this.clock = clocks.apply(engine.nowMillis());
        this.alarm = alarm;
        this.standing = standing;
        this.quotas = new Quotas(permits, occupancy, alarm, this::nowMillis);
        this.log = log.apply(new Driven());
        onlookers.keptIn(this.log);
        onlookers.begin(engine);
    }

    /** Lets the log drive it from here on. */
    public void start() {
        log.start();
    }

    /** How much members have in this term. */
    Quotas quotas() {
        return quotas;
    }

    /** What members may do. From any thread. */
    public Permits permits() {
        return permits;
    }

    /** Why a member may not ask that; null if it may. What is done already is answered as before, whatever has become of its rights since. */
    @Nullable
    String denialOf(Request request, long session, Member member, Set<Right> rights) {
        // A scoped session has numbers of its own for types, and nothing but its task's job.
        Right missing =
                Needs.missing(request, rights, type -> engine.isScoped(session) ? EntryType.ANY : engine.type(type));
        boolean isRepeated = missing != null
                && request instanceof Operation
                && occupancy.isDone(new Command.Origin(session, request.sequence()));
        return missing == null || isRepeated ? null : permits.refusal(member, missing);
    }

    /** Whether a session is that of a task. */
    boolean isScoped(long session) {
        return engine.isScoped(session);
    }

    /** Whether clients are served: this replica leads. */
    public boolean isOpen() {
        return open;
    }

    /** A client has connected; its requests go to the result. */
    public Attachment connect(ReplyPort port) {
        return new Attachment(this, port);
    }

    /** From now on that one performs the engine's effects, those first that somebody else has left unfinished. */
    public void performWith(Performer newPerformer) {
        performer = newPerformer;
        retell();
    }

    /** From now on that one finds somebody who calls listeners on behalf of the space; without it nobody does. */
    public void deliverWith(Consumer<Completions.Adoption> adopter) {
        this.adopter = adopter;
        retell();
    }

    private void retell() {
        if (open) {
            performer.takeOver(engine.promised());
            engine.retell(completions);
        }
    }

    /** Whether the space calls listeners itself. */
    boolean deliversDirectly() {
        return adopter != null;
    }

    /** Says who will call the listener of a registration. */
    public void adopted(ServiceCommand.Adopted command) {
        submit(command, (outcome, now) -> {});
    }

    /** Submits what is said about a transaction outside of connections. */
    public void submit(OutsideCommand command, Consumer<Outcome> receiver) {
        submit((Command) command, (outcome, now) -> receiver.accept(outcome));
    }

    /** Catches the state with everything in it that has been acknowledged. Nothing happens while another replica leads. */
    public void image(Consumer<Picture> receiver) {
        if (leads) {
            log.confirm(() -> receiver.accept(new Picture(engine.image()::writeTo, engine.level())));
        }
    }

    /**
     * The state at one moment.
     *
     * @param level what an engine must know to go on with it
     */
    public record Picture(CommandLog.Image image, int level) {}

    /** Whether the sessions outlive this service. */
    public boolean isDurable() {
        return log.isDurable();
    }

    /** The newest version of the protocol that the space speaks: that of its level, whichever replica serves it. */
    public int version() {
        return Math.min(engine.level(), WireLimits.VERSION);
    }

    /** Ends the timer and the log. */
    public void close() {
        disarm();
        log.close();
    }

    /** Submits a command with the present stamp. Nothing happens while another replica leads. */
    void submit(Command command, CommandLog.Receiver receiver) {
        if (leads) {
            log.submit(command, nowMillis(), receiver);
        }
    }

    /** Why the space has no room for what a client asks for; null if it has. */
    @Nullable
    String refusalOf(Command command) {
        return admission.refusalOf(command, occupancy);
    }

    /** Why the space has no room for a request of so many bytes; null if it has. */
    @Nullable
    String refusalOf(Command.Origin request, int bytes) {
        return admission.refusalOf(request, bytes, occupancy);
    }

    /** What a client asks for is on its way; answers how many bytes of entries it brings. */
    long submitted(Command command) {
        return admission.submitted(command);
    }

    /** So many bytes of entries aren't any more. */
    void applied(long bytes) {
        admission.applied(bytes);
    }

    /**
     * Answers a command from the state as it is, if it only asks and this replica turns out to lead; else submits it. As of the last
     * command's moment, if nothing is due since.
     */
    void ask(Command command, CommandLog.Receiver receiver) {
        if (!leads) {
            return;
        }
        log.confirm(() -> {
            boolean current = engine.nextDeadlineMillis() > nowMillis();
            Outcome answer = current ? engine.ask(command) : null;
            if (answer == null) {
                submit(command, receiver);
            } else {
                receiver.applied(answer, engine.nowMillis());
            }
        });
    }

    /** Answers somebody who looks into the space, now or soon; false if that isn't for a session of this kind, or too many do. */
    boolean look(long session, Question question, Consumer<Answer> receiver) {
        return !engine.isScoped(session) && onlookers.ask(question, engine, receiver);
    }

    /** A client says what it calls itself. */
    void introduced(long session, String name) {
        onlookers.clients().introduced(session, name);
    }

    /**
     * Space time. It stands still while the host does: a process that is stopped, or has no processor, hears nobody, and would find on waking that the sessions of
     * all its clients are over, however alive they are.
     */
    long nowMillis() {
        long now = clock.nowMillis();
        long latest = SpaceTime.after(pulseAtMillis, LATE_MILLIS);
        if (now <= latest) {
            return now;
        }
        clock = clock.setBack(now - latest);
        return latest;
    }

    /** From now on the outcomes of this session go there; who had it before may not act for it any more. */
    void attach(long session, Attachment attachment) {
        onlookers.clients().connected(session, attachment.peer(), engine);
        Attachment earlier = attached.put(session, attachment);
        if (earlier != null && earlier != attachment) {
            earlier.supersede();
        }
    }

    /** Tells a connection that has just attached of the events that its session kept. */
    void retell(long session, Attachment attachment) {
        List<Completions.Event> told = new ArrayList<>();
        for (Completions.Event event : toldWhileAttaching) {
            if (event.session() == session) {
                if (!told.isEmpty() && told.get(told.size() - 1).number() >= event.number()) {
                    told.clear(); // from here on all are told again, the oldest first
                }
                told.add(event);
            }
        }
        toldWhileAttaching.clear();
        told.forEach(attachment::happened);
    }

    /** The connection ended: its session is detached, unless another connection has it. */
    void detach(long session, long attachment, Attachment connection) {
        if (attached.remove(session, connection)) {
            onlookers.clients().lost(session, nowMillis());
            submit(new PlainCommand.DetachSession(session, attachment), (outcome, now) -> {});
        }
    }

    /** A session was opened for a connection that had ended by then. */
    void detachUnattended(long session, long attachment) {
        submit(new PlainCommand.DetachSession(session, attachment), (outcome, now) -> {});
    }

    /** The session is closed: nothing to detach. */
    void forget(long session, Attachment attachment) {
        attached.remove(session, attachment);
        onlookers.clients().lost(session, nowMillis());
    }

    /** Clients are served once the engine knows of the new term. */
    private void begin() {
        leads = true;
        admission.forget();
        quotas = new Quotas(permits, occupancy, alarm, this::nowMillis);
        clock = clocks.apply(engine.nowMillis());
        long mine = ++leadership;
        submit(new ServiceCommand.BeginTerm(engine.secret()), (outcome, now) -> {
            if (mine == leadership) {
                open();
            }
        });
    }

    private void open() {
        open = true;
        standing.opened();
        retell();
        arm();
    }

    private void end() {
        leads = false;
        leadership++;
        onlookers.forget();
        tickIsOnItsWay = false;
        disarm();
        attached.clear();
        quotas.end();
        if (open) {
            open = false;
            standing.closed();
        }
    }

    private Outcome apply(Command command, long nowMillis) {
        applyingAtMillis = nowMillis;
        attaching = command instanceof ServiceCommand.AttachSession || command instanceof ServiceCommand.OpenSession;
        toldWhileAttaching.clear();
        int level = engine.level();
        onlookers.applying(engine, nowMillis);
        Outcome outcome = engine.apply(command, nowMillis, completions);
        onlookers.clients().applied(command, nowMillis, engine);
        if (engine.level() != level) {
            attached.values().forEach(Attachment::tellVersion);
        }
        if (command instanceof ServiceCommand.SetAccess && permits.follow(engine.access())) {
            quotas.limitsChanged();
            alarm.in(0, () -> List.copyOf(attached.values()).forEach(Attachment::rightsChanged));
        }
        if (!leads) {
            admission.followed(occupancy);
        }
        if (open) {
            arm();
        }
        return outcome;
    }

    /** What the log drives. */
    private final class Driven implements CommandLog.Replica {
        @Override
        public Outcome apply(Command command, long nowMillis) {
            return SpaceService.this.apply(command, nowMillis);
        }

        @Override
        public CommandLog.Image image() {
            return engine.image()::writeTo;
        }

        @Override
        public void restore(InputStream image) throws IOException {
            adopt(engines.restore(image));
        }

        @Override
        public void adopt(SpaceEngine restored) {
            engine = restored;
            permits.follow(engine.access());
            occupancy = new Occupancy(engine);
            onlookers.begin(engine);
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
        public int level() {
            return engine.level();
        }

        @Override
        public void rise(int level) {
            submit(new ServiceCommand.RaiseLevel(level), (outcome, now) -> {});
        }

        @Override
        public void members(List<CommandLog.Member> members) {
            standing.members(members);
        }
    }

    /** Hands what the engine brings about to the connection that it concerns. */
    private final class ToConnections implements Completions {
        @Override
        public void completed(Command.Origin request, Outcome outcome) {
            Attachment attachment = attached.get(request.session());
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
        public void toDo(Effect effect) {
            if (open) {
                performer.perform(effect);
            }
        }

        @Override
        public void happened(Event event) {
            if (attaching) {
                toldWhileAttaching.add(event); // the connection that it may be for isn't attached yet
            }
            Attachment attachment = attached.get(event.session());
            if (attachment != null) {
                attachment.happened(event);
            }
        }
    }

    /** Sets the timer for the engine's next deadline; one that is set too early looks again when it is due. */
    private void arm() {
        long next = engine.nextDeadlineMillis();
        if (next >= alarmAtMillis || tickIsOnItsWay) {
            return;
        }
        disarm();
        alarmAtMillis = next;
        long now = nowMillis();
        long delay = Math.min(PULSE_MILLIS, Math.max(0, next - now));
        pulseAtMillis = now + delay;
        cancelAlarm = alarm.in(delay, this::due);
    }

    private void disarm() {
        alarmAtMillis = Long.MAX_VALUE;
        pulseAtMillis = Long.MAX_VALUE;
        if (cancelAlarm != null) {
            cancelAlarm.run();
            cancelAlarm = null;
        }
    }

    private void due() {
        boolean isDue = engine.nextDeadlineMillis() <= nowMillis();
        alarmAtMillis = Long.MAX_VALUE;
        pulseAtMillis = Long.MAX_VALUE;
        cancelAlarm = null;
        if (isDue) {
            tick();
        } else {
            arm();
        }
    }

    private void tick() {
        tickIsOnItsWay = true;
        long mine = leadership;
        submit(new ServiceCommand.Tick(), (outcome, now) -> {
            if (mine == leadership) {
                tickIsOnItsWay = false;
                arm();
            }
        });
    }
}
