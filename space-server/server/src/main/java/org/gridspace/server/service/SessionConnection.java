package org.gridspace.server.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.access.AccessRules;
import org.gridspace.access.Right;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.job.JobEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.keys.Member;
import org.gridspace.server.access.AccessRefusedException;
import org.gridspace.server.access.MemberSessionIds;
import org.gridspace.server.access.RequestAuthorizer;
import org.gridspace.server.access.StepWithoutData;
import org.gridspace.server.engine.SessionView;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests of one connection on behalf of its session. A connection must first open or attach to exactly
 * one session. Once another connection attaches to that session, all requests on this connection are refused. Confined
 * to the service's thread.
 */
public final class SessionConnection {
    /** The life cycle state of the connection. */
    private enum State {
        NEW,
        OPENING,
        ATTACHED,
        /** The client has asked to close its session and is still waiting for the reply. */
        LEAVING,
        OVER
    }

    /** The time for which a claim stays open if the space has no memory to record its release. */
    private static final long RELEASE_PAUSE_MILLIS = 1_000;

    /** The size of the entries in flight from which further requests wait, so that the parts of a batch fit into a small heap. */
    private static final long MAX_BYTES_IN_FLIGHT = 4 << 20;

    /** The size in flight of a request that is held back, so that about a thousand of them make further requests wait. */
    private static final long HELD_REQUEST_BYTES = 4 << 10;

    private static final Set<String> TASKS_AND_RESULTS =
            Set.of(QueuedTaskEntry.class.getName(), ResultEntry.class.getName());

    private final SpaceService service;
    private final ReplyChannel port;
    private final ReplyQueue replies;
    private final Set<Long> pausedClaims = new HashSet<>();

    /** The claims that wait for an index before they are logged, by sequence number, each with its withdrawals. */
    private final Map<Long, List<Request>> heldClaims = new HashMap<>();

    private RequestTranslator translator = new RequestTranslator(0, "");
    private State state = State.NEW;
    private long session;
    private long attachment;
    private long leaseMillis;
    private long renewedAtMillis;
    private boolean hasStartedJob;
    private int inFlight;
    private long bytesInFlight;

    /** Null in a grid without credentials. */
    private QuotaEnforcer.@Nullable Quota quota;
    /** The member's rights when the session was opened. The connection is closed when they change. */
    private Set<Right> rights = Set.of();

    /** Null until the session is open, and in a grid without credentials. */
    private @Nullable RequestAuthorizer authorizer;

    /** The view of the open session if its client is too old for jobs, otherwise null. */
    private @Nullable SessionView obsoleteClient;

    SessionConnection(SpaceService service, ReplyChannel port) {
        this.service = service;
        this.port = port;
        this.replies = new ReplyQueue(port, service.valueReader());
    }

    /**
     * Handles a request. The reply is sent to the port, immediately or later.
     *
     * @throws WireFormatException if the request is not allowed in the current state; the caller must close the
     *     connection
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
            quota.countRequest(request);
        }
        try {
            Request allowed = state == State.ATTACHED && authorizer != null ? authorizer.authorize(request) : request;
            handleAllowed(MemberSessionIds.bound(member, allowed));
        } catch (AccessRefusedException e) {
            StepWithoutData step = authorizer == null ? null : authorizer.withoutData(request);
            if (step == null) {
                refuse(request.sequence(), e.reason(), e.detail());
            } else {
                long sequence = request.sequence();
                submit(
                        step.request().accept(translator),
                        (outcome, now) -> answer(sequence, step.filter(outcome), now));
            }
        }
    }

    /**
     * Returns whether many replies wait for the disk or the socket, many entries wait for the log, or the member has too many requests in flight or exceeds its rate limit. If so, the caller must not
     * pass in another request until {@link ReplyChannel#resume} is called.
     */
    public boolean mustWait() {
        return replies.throttles()
                || bytesInFlight >= MAX_BYTES_IN_FLIGHT
                || quota != null && state == State.ATTACHED && quota.throttles(port);
    }

    /**
     * Closes the connection if its member's rights have changed. The client then reconnects and repeats its pending
     * requests, which are checked against the new rights. It receives nothing until then.
     */
    void rightsChanged() {
        Member member = port.member();
        if (member != null
                && state == State.ATTACHED
                && !service.permits().of(member).equals(rights)) {
            port.end(CloseReason.CLOSING, "the rights of " + member + " have changed");
            disconnected();
        }
    }

    private void access(AccessRequest request) {
        long sequence = request.sequence();
        if (service.isScoped(session)) {
            refuse(sequence, Refusal.OUT_OF_SCOPE, "a task cannot read or change the access rules");
            return;
        }
        Command command = new IdempotentCommand.RenewSession(session);
        try {
            if (!request.text().isEmpty()) {
                AccessRules rules = AccessRules.parseNew(request.text());
                if (rules.namesReadJobs() && service.version() < Question.AsOwner.SINCE_VERSION) {
                    refuse(sequence, Refusal.BAD_REQUEST, "upgrade all hosts of the space before you grant read-jobs");
                    return;
                }
                command = new ServiceCommand.SetAccess(rules.text());
            }
        } catch (IllegalArgumentException e) {
            refuse(sequence, Refusal.BAD_REQUEST, "the access rules are invalid");
            return;
        }
        service.submit(
                command,
                counted(
                        command,
                        (outcome, now) -> replies.send(
                                new Reply.AccessIs(sequence, service.permits().text()))));
    }

    private void handleAllowed(Request request) throws WireFormatException {
        boolean opens = request instanceof Request.OpenSession || request instanceof Request.AttachSession;
        if (state == State.LEAVING && !opens) {
            return; // sent concurrently by another client thread, which no longer waits for a reply
        }
        if (opens != (state == State.NEW) || !opens && state != State.ATTACHED) {
            throw new WireFormatException(
                    opens
                            ? "a connection can have only one session"
                            : "the connection sent a request before opening a session");
        }
        if (request.since() > service.version()) {
            String detail = "this request requires protocol version " + request.since()
                    + ", which the space does not support yet";
            refuse(request.sequence(), Refusal.BAD_REQUEST, detail);
            return;
        }
        if (obsoleteClient != null && usesJobs(request, obsoleteClient)) {
            refuse(
                    request.sequence(),
                    Refusal.DENIED, // unlike other refusals, this one ends a master's wait for results
                    "this process uses an earlier release of Gridspace than the space, and jobs need one release;"
                            + " start it with the current jars");
            return;
        }
        if (request instanceof Request.Ask || request instanceof Request.Introduce) {
            inspect(request);
            return;
        }
        if (request instanceof AccessRequest access) {
            access(access);
            return;
        }
        if (request instanceof ChunkRequest) {
            throw new WireFormatException(
                    "data chunks must be transferred on a connection of their own, not on a session's connection");
        }
        Command command = request.accept(translator);
        if (opens) {
            open(request.sequence(), command);
            return;
        }
        if (request instanceof Request.DeliverDirectly && !service.deliversDirectly()) {
            refuse(request.sequence(), Refusal.BAD_REQUEST, "this space does not deliver events directly to listeners");
            return;
        }
        keepAlive();
        if (request instanceof Request.Acknowledge || request instanceof Request.AcknowledgeEvents) {
            inFlight++; // a later reply tells the client that this acknowledgement was applied
            service.submit(command, counted(command, (outcome, now) -> inFlight--));
        } else if (request instanceof ClaimRequest.Release release) {
            release(release, true);
        } else if (!holdBehindClaim(request)) {
            performIfAdmitted(request.sequence(), service.admission().fitted(command));
        }
        if (request instanceof Request.CloseSession || request instanceof Request.AbandonSession) {
            close();
        }
    }

    /**
     * Refuses a request that is still arriving if the space has too little memory for its size.
     *
     * @param sequence the sequence number of the request, or 0 if it is unknown, in which case the request cannot be
     *     refused
     * @return whether the request was refused; if so, the reply is sent by this method
     */
    public boolean refuses(long sequence, int bytes) {
        String refusal = sequence == 0
                ? null
                : service.admission().refusalOf(new Command.Origin(session, sequence), bytes, hasStartedJob);
        if (refusal != null) {
            refuse(sequence, Refusal.LIMIT, refusal);
        }
        return refusal != null;
    }

    /**
     * Returns whether a request comes from a master or a worker. Both define the class of jobs first. A session that
     * has outlasted the upgrade of its host has done that already, and shows itself by asking for tasks or results.
     */
    private static boolean usesJobs(Request request, SessionView view) {
        if (request instanceof Request.DefineType define) {
            return define.type().className().equals(JobEntry.class.getName());
        }
        return request instanceof Operation.Selecting selecting
                && selecting.templates().stream()
                        .map(template -> view.type(template.typeIdWithoutFlags()))
                        .anyMatch(defined -> defined != null
                                && TASKS_AND_RESULTS.contains(defined.type().className()));
    }

    /** Handles a request that matters only for inspection. A name enters the log if a later leader may need it. */
    private void inspect(Request request) {
        long sequence = request.sequence();
        if (request instanceof Request.Introduce introduce) {
            service.introduced(session, introduce.name());
            if (service.isDurable() && !service.isScoped(session)) {
                perform(sequence, new ServiceCommand.NameClient(session, introduce.name()));
            } else {
                replies.send(new Reply.Done(sequence));
            }
        } else if (request instanceof Request.Ask ask && ask.question() instanceof Question.Retired) {
            refuse(
                    sequence,
                    Refusal.DENIED, // the earlier console shows any other refusal as an outage
                    "this process uses an earlier release of Gridspace than the space, and cannot read its queues;"
                            + " start it with the current jars");
        } else if (request instanceof Request.Ask ask
                && !service.inspect(
                        session,
                        ask.question(),
                        answer -> sendAnswer(sequence, answer),
                        reason -> refuse(sequence, Refusal.LIMIT, reason))) {
            String detail =
                    "cannot inspect the space: either the request came from a task, which is not allowed, or too"
                            + " many inspection queries are pending";
            refuse(sequence, Refusal.OUT_OF_SCOPE, detail);
        }
    }

    private void sendAnswer(long sequence, Answer answer) {
        if (state == State.ATTACHED) {
            Answer fitted = obsoleteClient != null && answer instanceof Answer.Figures figures
                    ? InspectionScheduler.withLargestTypes(figures)
                    : answer;
            replies.send(new Reply.Told(sequence, fitted));
        }
    }

    /** Returns the client's address. */
    String peer() {
        return port.peer();
    }

    /**
     * Ends a claim, however full the space is. If its attempt cannot be recorded, the claim is aborted after a pause. The pause
     * keeps consumers from failing on that entry at full speed, and lets them reach the entries behind it.
     */
    private void release(ClaimRequest.Release release, boolean mayPause) {
        ClaimRequest.Release fitted = new ReleaseFitter(service.memory()).fitted(session, release);
        if (fitted == null && mayPause && pausedClaims.add(release.transaction())) {
            service.schedule(RELEASE_PAUSE_MILLIS, () -> {
                pausedClaims.remove(release.transaction());
                if (state == State.ATTACHED) { // otherwise the client repeats its request on its next connection
                    release(release, false);
                }
            });
            return;
        }
        Request request = fitted == null ? new Request.Abort(release.sequence(), release.transaction()) : fitted;
        perform(release.sequence(), request.accept(translator));
    }

    /** Holds back the withdrawal of a claim that is held back itself, and returns whether the request is one. */
    private boolean holdBehindClaim(Request request) {
        List<Request> behind =
                request instanceof Request.Withdraw withdraw ? heldClaims.get(withdraw.matchSequence()) : null;
        if (behind != null) {
            behind.add(request);
            addInFlight(HELD_REQUEST_BYTES);
        }
        return behind != null;
    }

    private void performIfAdmitted(long sequence, Command command) {
        hasStartedJob |= service.usage().startsJob(command);
        String refusal = service.admission().refusalOf(command);
        if (refusal == null && quota != null) {
            refusal = quota.refusalOf(command);
        }
        ServiceCommand.ExtendIndex step = refusal == null ? service.usage().stepBefore(command) : null;
        if (step != null) {
            heldClaims.putIfAbsent(sequence, new ArrayList<>());
            addInFlight(HELD_REQUEST_BYTES);
            service.indexSteps().await(step, () -> {
                addInFlight(-HELD_REQUEST_BYTES);
                if (state == State.ATTACHED) { // otherwise the client repeats its request on its next connection
                    performIfAdmitted(sequence, service.admission().fitted(command));
                }
            });
            return;
        } else if (refusal == null) {
            perform(sequence, command);
        } else {
            service.usage().noteRefusal(command, refusal, service.nowMillis());
            refuse(sequence, Refusal.LIMIT, refusal);
        }
        List<Request> withdrawals = heldClaims.remove(sequence);
        if (withdrawals != null) {
            addInFlight(-HELD_REQUEST_BYTES * withdrawals.size());
            withdrawals.forEach(each -> perform(each.sequence(), each.accept(translator)));
        }
    }

    /**
     * Refuses a request. The client treats any reply as proof that its earlier requests were applied and its session
     * was renewed, so even a refusal is sent only after a command that renews the session.
     */
    private void refuse(long sequence, Refusal reason, String detail) {
        var renewal = new IdempotentCommand.RenewSession(session);
        service.submit(
                renewal,
                counted(
                        renewal,
                        (outcome, now) -> answer(
                                sequence,
                                outcome instanceof CommandOutcome.Refused
                                        ? outcome
                                        : new CommandOutcome.Refused(reason, detail),
                                now)));
    }

    private CommandLog.Receiver counted(Command command, CommandLog.Receiver receiver) {
        return quota == null ? receiver : quota.trackInFlight(command, receiver);
    }

    /**
     * Executes a command. A read-only command bypasses the log, unless an earlier command is still in flight and must
     * be applied first.
     */
    private void perform(long sequence, Command command) {
        if (inFlight == 0 && service.isDurable() && isReadOnly(command)) {
            service.ask(command, counted(command, (outcome, now) -> answer(sequence, outcome, now)));
            return;
        }
        submit(command, (outcome, now) -> answer(sequence, outcome, now));
    }

    private void submit(Command command, CommandLog.Receiver receiver) {
        inFlight++;
        SpaceMemory.InFlight added = service.memory().submitted(command);
        addInFlight(added.bytes());
        service.submit(command, counted(command, (outcome, now) -> {
            inFlight--;
            service.memory().applied(added);
            addInFlight(-added.bytes());
            receiver.applied(outcome, now);
        }));
    }

    private void addInFlight(long bytes) {
        boolean hasWaited = bytesInFlight >= MAX_BYTES_IN_FLIGHT;
        bytesInFlight += bytes;
        if (hasWaited && bytesInFlight < MAX_BYTES_IN_FLIGHT) {
            service.schedule(0, this::resume); // no request can be handled while a command is being applied
        }
    }

    private void resume() {
        if (state == State.ATTACHED) {
            port.resume();
        }
    }

    private static boolean isReadOnly(Command command) {
        return command instanceof Command.OfSession asked
                        && asked.request() instanceof Request.Match match
                        && !match.kind().takes()
                        && match.transaction() == 0
                || command instanceof IdempotentCommand.DescribeType;
    }

    /** Returns whether the connection is attached to a session. */
    public boolean isAttached() {
        return state == State.ATTACHED;
    }

    /** Sends waiting replies. A client that reads is alive, although its requests may be waiting. */
    public void onWritable() {
        if (state == State.ATTACHED) {
            keepAlive();
        }
        replies.proceed();
    }

    /** Returns the memory of the events that wait for the connection. */
    public long waitingEventBytes() {
        return replies.eventBytes();
    }

    /** Returns the session lease in milliseconds. Valid once the connection is attached. */
    public long leaseMillis() {
        return leaseMillis;
    }

    /** Detaches the session after the connection has closed. */
    public void disconnected() {
        State was = state;
        state = State.OVER;
        replies.close();
        service.quotas().forget(port);
        if (was == State.ATTACHED) {
            service.detach(session, attachment, this);
        }
    }

    /** Sends an event to the client. */
    void sendEvent(Completions.Event event) {
        if (state == State.ATTACHED && mayReceive(event)) {
            replies.send(event);
        }
    }

    /**
     * Returns whether the member may receive an event. The host's own member always may, because it receives the events
     * for direct delivery.
     */
    private boolean mayReceive(Completions.Event event) {
        Member member = port.member();
        return member == null || service.permits().isHost(member) || authorizer != null && authorizer.mayReceive(event);
    }

    /** Sends the newest protocol version that both the space and the client support. */
    void sendVersion() {
        if (state == State.ATTACHED) {
            replies.send(new Reply.Version(0, Math.min(port.newestVersion(), service.version())));
        }
    }

    void supersede() {
        if (state == State.ATTACHED) {
            state = State.OVER;
            port.end(CloseReason.SUPERSEDED, "another connection has attached to this session");
        }
    }

    void answer(long sequence, CommandOutcome outcome, long nowMillis) {
        if (!(outcome instanceof CommandOutcome.Blocked) && state != State.OVER) {
            replies.send(sequence, authorizer == null ? outcome : authorizer.visible(outcome), nowMillis);
        }
    }

    private void close() {
        state = State.LEAVING;
        service.forget(session, this);
    }

    /** Returns the time to record for the end of this connection. A client that has let its lease expire was gone before. */
    long lostMillis() {
        long now = service.nowMillis();
        return now - renewedAtMillis > leaseMillis ? renewedAtMillis : now;
    }

    /**
     * Renews the session lease, at most once per quarter of its duration. Any request shows that the client is alive.
     */
    private void keepAlive() {
        long now = service.nowMillis();
        if (now - renewedAtMillis >= leaseMillis / 4) {
            renewedAtMillis = now;
            service.submit(new IdempotentCommand.RenewSession(session), (outcome, at) -> {});
        }
    }

    private void open(long sequence, Command command) {
        String refusal = quota == null ? null : quota.refusalOf(command);
        if (refusal != null) {
            replies.send(new Reply.Refused(sequence, Refusal.LIMIT, refusal));
            return;
        }
        state = State.OPENING;
        service.submit(command, counted(command, (outcome, now) -> {
            if (state != State.OPENING) {
                openedTooLate(outcome);
            } else if (outcome instanceof CommandOutcome.SessionOpened opened) {
                state = State.ATTACHED;
                session = opened.session();
                attachment = opened.attachment();
                translator = new RequestTranslator(session, port.peer());
                Member member = port.member();
                if (member != null) {
                    rights = service.permits().of(member);
                    authorizer = service.authorizer(session, member, rights);
                }
                if (port.newestVersion() < WireLimits.OLDEST_VERSION_FOR_JOBS) {
                    obsoleteClient = service.viewOf(session);
                }
                leaseMillis = opened.leaseMillis();
                renewedAtMillis = now;
                service.attach(session, this);
                sendVersion();
                replies.send(new Reply.SessionOpened(sequence, leaseMillis));
                port.attached();
                service.redeliver(session, this);
            } else {
                state = State.NEW;
                replies.send(sequence, outcome, now);
            }
        }));
    }

    /** Detaches a session whose connection closed while the session was being opened. */
    private void openedTooLate(CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.SessionOpened opened) {
            service.submit(
                    new IdempotentCommand.DetachSession(opened.session(), opened.attachment()), (done, now) -> {});
        }
    }
}
