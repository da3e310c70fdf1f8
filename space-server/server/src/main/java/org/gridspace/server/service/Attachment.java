package org.gridspace.server.service;

import java.util.Set;
import java.util.function.ToIntFunction;
import org.gridspace.insight.Answer;
import org.gridspace.keys.Member;
import org.gridspace.server.access.AccessRules;
import org.gridspace.server.access.Right;
import org.gridspace.server.access.SessionNames;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.command.PlainCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.FarewellCode;
import org.gridspace.wire.PieceRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * One connection and the session that it acts for. A connection opens or attaches to exactly one session before anything else;
 * once another connection has attached to that session, this one is refused everything. Confined to the service's thread.
 */
public final class Attachment {
    /** What the connection may do. */
    private enum State {
        NEW,
        OPENING,
        ATTACHED,
        /** The client has asked for the end of its session, and hears of it yet. */
        LEAVING,
        OVER
    }

    private final SpaceService service;
    private final ReplyPort port;
    private final ToIntFunction<Request> since;
    private Commands commands = new Commands(0, "");
    private State state = State.NEW;
    private long session;
    private long attachment;
    private long leaseMillis;
    private long renewedAtMillis;
    private int underWay;

    /** Null without keys. */
    private Quotas.@Nullable Quota quota;
    /** Those of its member when the session was opened: the connection ends when they change. */
    private Set<Right> rights = Set.of();

    Attachment(SpaceService service, ReplyPort port) {
        this(service, port, Request::since);
    }

    /** With versions of its own since which there are requests. */
    Attachment(SpaceService service, ReplyPort port, ToIntFunction<Request> since) {
        this.service = service;
        this.port = port;
        this.since = since;
    }

    /**
     * Does what the client asks; the reply goes to the port, now or later.
     *
     * @throws WireFormatException if the request isn't allowed at this point; the connection is to be closed
     */
    public void handle(Request request) throws WireFormatException {
        Member member = port.member();
        if (member == null) {
            handleAllowed(request);
            return;
        }
        if (state == State.NEW) {
            quota = service.quotas().of(member);
        }
        if (quota != null && state == State.ATTACHED) {
            quota.asks(request);
        }
        String denial = state == State.ATTACHED ? service.denialOf(request, session, member, rights) : null;
        if (denial == null) {
            handleAllowed(SessionNames.bound(member, request));
        } else {
            refuse(request.sequence(), Refusal.DENIED, denial);
        }
    }

    /** Whether its member asks too much at a time, or too fast: then no request is to be handed in before {@link ReplyPort#resume}. */
    public boolean mustWait() {
        return quota != null && state == State.ATTACHED && quota.holdsBack(port);
    }

    /** If this member's have, its client comes again and repeats what waits, which is judged anew. Until then it gets nothing. */
    void rightsChanged() {
        Member member = port.member();
        if (member != null
                && state == State.ATTACHED
                && !service.permits().of(member).equals(rights)) {
            port.end(FarewellCode.CLOSING, "the rights of " + member + " have changed");
            disconnected();
        }
    }

    private void access(AccessRequest request) {
        long sequence = request.sequence();
        if (service.isScoped(session)) {
            refuse(sequence, Refusal.OUT_OF_SCOPE, "not for a task");
            return;
        }
        Command command = new PlainCommand.RenewSession(session);
        try {
            if (!request.text().isEmpty()) {
                command = new ServiceCommand.SetAccess(
                        AccessRules.parse(request.text()).text());
            }
        } catch (IllegalArgumentException e) {
            refuse(sequence, Refusal.BAD_REQUEST, "that isn't a text of rights");
            return;
        }
        service.submit(
                command,
                counted(
                        command,
                        (outcome, now) -> port.send(
                                new Reply.AccessIs(sequence, service.permits().text()))));
    }

    private void handleAllowed(Request request) throws WireFormatException {
        boolean opens = request instanceof Request.OpenSession || request instanceof Request.AttachSession;
        if (state == State.LEAVING && !opens) {
            return; // another thread of the client's was about to ask that: nobody waits for an answer
        }
        if (opens != (state == State.NEW) || !opens && state != State.ATTACHED) {
            throw new WireFormatException(
                    opens ? "a connection has one session only" : "a request of a connection that has no session");
        }
        if (since.applyAsInt(request) > service.version()) {
            String detail = "not before this space speaks version " + since.applyAsInt(request) + " of the protocol";
            refuse(request.sequence(), Refusal.BAD_REQUEST, detail);
            return;
        }
        if (request instanceof Request.Ask || request instanceof Request.Introduce) {
            look(request);
            return;
        }
        if (request instanceof AccessRequest access) {
            access(access);
            return;
        }
        if (request instanceof PieceRequest) {
            throw new WireFormatException("pieces have connections of their own");
        }
        Command command = request.accept(commands);
        if (opens) {
            open(request.sequence(), command);
            return;
        }
        if (request instanceof Request.DeliverDirectly && !service.deliversDirectly()) {
            refuse(request.sequence(), Refusal.BAD_REQUEST, "this space doesn't call listeners itself");
            return;
        }
        keepAlive();
        if (request instanceof Request.Acknowledge || request instanceof Request.AcknowledgeEvents) {
            underWay++; // what is answered later tells the client that this has arrived
            service.submit(command, counted(command, (outcome, now) -> underWay--));
        } else {
            performIfThereIsRoom(request.sequence(), command);
        }
        if (request instanceof Request.CloseSession || request instanceof Request.AbandonSession) {
            close();
        }
    }

    /**
     * Refuses a request of so many bytes, which hasn't arrived, if the space has no room for it.
     *
     * @param sequence its number; 0 if it isn't known, and can't be refused
     * @return whether it's refused, and answered
     */
    public boolean refuses(long sequence, int bytes) {
        String refusal = sequence == 0 ? null : service.refusalOf(new Command.Origin(session, sequence), bytes);
        if (refusal != null) {
            refuse(sequence, Refusal.LIMIT, refusal);
        }
        return refusal != null;
    }

    /** What concerns nobody but people who look into the space has no command. */
    private void look(Request request) {
        long sequence = request.sequence();
        if (request instanceof Request.Introduce introduce) {
            service.introduced(session, introduce.name());
            port.send(new Reply.Done(sequence));
        } else if (request instanceof Request.Ask ask
                && !service.look(session, ask.question(), answer -> tell(sequence, answer))) {
            String detail = "not for a task, or too many questions at a time";
            refuse(sequence, Refusal.OUT_OF_SCOPE, detail);
        }
    }

    private void tell(long sequence, Answer answer) {
        if (state == State.ATTACHED) {
            port.send(new Reply.Told(sequence, answer));
        }
    }

    /** From where the client is connected. */
    String peer() {
        return port.peer();
    }

    private void performIfThereIsRoom(long sequence, Command command) {
        String refusal = service.refusalOf(command);
        if (refusal == null && quota != null) {
            refusal = quota.refusalOf(command);
        }
        if (refusal == null) {
            perform(sequence, command);
        } else {
            refuse(sequence, Refusal.LIMIT, refusal);
        }
    }

    /**
     * Answers a request that isn't done. To the client any answer is proof that what it sent before has arrived and that its session was renewed; so this one, too, comes after
     * a command that renews it.
     */
    private void refuse(long sequence, Refusal reason, String detail) {
        var renewal = new PlainCommand.RenewSession(session);
        service.submit(
                renewal,
                counted(
                        renewal,
                        (outcome, now) -> answer(
                                sequence,
                                outcome instanceof Outcome.Refused ? outcome : new Outcome.Refused(reason, detail),
                                now)));
    }

    private CommandLog.Receiver counted(Command command, CommandLog.Receiver receiver) {
        return quota == null ? receiver : quota.whileUnderWay(command, receiver);
    }

    /** What only asks needs no log, unless something that was asked for earlier is on its way: it is to come before. */
    private void perform(long sequence, Command command) {
        if (underWay == 0 && service.isDurable() && isQuestion(command)) {
            service.ask(command, counted(command, (outcome, now) -> answer(sequence, outcome, now)));
            return;
        }
        underWay++;
        long bytes = service.submitted(command);
        service.submit(command, counted(command, (outcome, now) -> {
            underWay--;
            service.applied(bytes);
            answer(sequence, outcome, now);
        }));
    }

    private static boolean isQuestion(Command command) {
        return command instanceof Command.OfSession asked
                        && asked.request() instanceof Request.Match match
                        && !match.kind().takes()
                        && match.transaction() == 0
                || command instanceof PlainCommand.DescribeType;
    }

    /** Whether the connection acts for a session. */
    public boolean isAttached() {
        return state == State.ATTACHED;
    }

    /** The lease of the session in milliseconds, once attached. */
    public long leaseMillis() {
        return leaseMillis;
    }

    /** The connection has ended. */
    public void disconnected() {
        State was = state;
        state = State.OVER;
        service.quotas().forget(port);
        if (was == State.ATTACHED) {
            service.detach(session, attachment, this);
        }
    }

    /** Tells the client of an event. */
    void happened(Completions.Event event) {
        if (state == State.ATTACHED && mayHear(event)) {
            port.send(Replies.of(event));
        }
    }

    /** The host's own member hears for the listeners that the space calls itself. */
    private boolean mayHear(Completions.Event event) {
        Member member = port.member();
        return member == null
                || service.permits().isHost(member)
                || rights.contains(Right.NOTIFY) && (event.entry() == null || rights.contains(Right.READ));
    }

    /** Tells a client that can make use of it what the space speaks, unless that's the first version. */
    void tellVersion() {
        int version = Math.min(port.newestVersion(), service.version());
        if (state == State.ATTACHED && version > WireLimits.OLDEST_VERSION) {
            port.send(new Reply.Version(0, version));
        }
    }

    void supersede() {
        if (state == State.ATTACHED) {
            state = State.OVER;
            port.end(FarewellCode.SUPERSEDED, "another connection has attached to this session");
        }
    }

    void answer(long sequence, Outcome outcome, long nowMillis) {
        if (!(outcome instanceof Outcome.Blocked) && state != State.OVER) {
            port.send(Replies.of(sequence, outcome, nowMillis));
        }
    }

    private void close() {
        state = State.LEAVING;
        service.forget(session, this);
    }

    /** Any request shows that the client lives: its lease starts anew, in steps of a quarter of it. */
    private void keepAlive() {
        long now = service.nowMillis();
        if (now - renewedAtMillis >= leaseMillis / 4) {
            renewedAtMillis = now;
            service.submit(new PlainCommand.RenewSession(session), (outcome, at) -> {});
        }
    }

    private void open(long sequence, Command command) {
        String refusal = quota == null ? null : quota.refusalOf(command);
        if (refusal != null) {
            port.send(new Reply.Refused(sequence, Refusal.LIMIT, refusal));
            return;
        }
        state = State.OPENING;
        service.submit(command, counted(command, (outcome, now) -> {
            if (state != State.OPENING) {
                openedTooLate(outcome);
            } else if (outcome instanceof Outcome.SessionOpened opened) {
                state = State.ATTACHED;
                session = opened.session();
                attachment = opened.attachment();
                commands = new Commands(session, port.peer());
                Member member = port.member();
                rights = member == null ? rights : service.permits().of(member);
                leaseMillis = opened.leaseMillis();
                renewedAtMillis = now;
                service.attach(session, this);
                tellVersion();
                port.send(new Reply.SessionOpened(sequence, leaseMillis));
                port.attached();
                service.retell(session, this);
            } else {
                state = State.NEW;
                port.send(Replies.of(sequence, outcome, now));
            }
        }));
    }

    /** The connection ended while its session was being opened. */
    private void openedTooLate(Outcome outcome) {
        if (outcome instanceof Outcome.SessionOpened opened) {
            service.detachUnattended(opened.session(), opened.attachment());
        }
    }
}
