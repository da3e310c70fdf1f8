package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that registrations outlive a session that was not closed explicitly, and pass to the client's next session
 * (JavaSpaces specification JS.2.7).
 */
class InheritedRegistrationsTest extends EngineScenario {
    private static final long DAY = 24 * 60 * 60 * 1000L;
    private static final SessionId FIRST = new SessionId(1, 1);

    private long listener;
    private long writer;
    private long registration;

    InheritedRegistrationsTest() {
        super(new EngineLimits(100, 100, 100, 100, 100, 100, 1 << 20, 100, 1 << 20, 80, 8_000, 100, 1 << 20));
    }

    @BeforeEach
    void registerAndWriteTwice() {
        apply(new ServiceCommand.RaiseLevel(2));
        listener = session;
        registration = register(0, FOREVER);
        writer = open(2, FOREVER);
        session = writer;
        write(base, "x", "1");
        write(base, "x", "2");
        told();
    }

    private List<String> told() {
        List<String> told = new ArrayList<>(events);
        events.clear();
        return told;
    }

    private long register(long transaction, long lease) {
        CommandOutcome outcome = apply(origin().asks(n ->
                new Request.Register(n, transaction, EventKind.AVAILABLE, List.of(template(base, null, null)), lease)));
        return ((CommandOutcome.Registered) outcome).registration();
    }

    private void endFirstSession() {
        now += 10_000;
        apply(new ServiceCommand.Tick());
    }

    private List<Long> inherit(long heir, SessionId from, long eventsArrived) {
        session = heir;
        CommandOutcome outcome =
                apply(origin().asks(n -> new Request.InheritRegistrations(n, from.high(), from.low(), eventsArrived)));
        List<Long> registrations = new ArrayList<>();
        for (long each : ((CommandOutcome.Inherited) outcome).registrations()) {
            registrations.add(each);
        }
        return registrations;
    }

    private CommandOutcome renew(long lease) {
        return apply(origin().asks(n -> new Request.RenewLease(n, LeaseKind.REGISTRATION, registration, lease)));
    }

    @Test
    void sessionEnds_nextOneHearsWhatHasntArrivedAndWhatComes_onceAndInOrder() {
        endFirstSession();
        write(base, "y", "3");
        assertThat(told()).isEmpty();
        long next = open(3, FOREVER);
        assertThat(inherit(next, FIRST, 1)).containsExactly(registration);
        session = writer;
        write(base, "y", "4");
        assertThat(told())
                .containsExactly(
                        registration + ":2 visible x,2",
                        registration + ":3 visible y,3",
                        registration + ":4 visible y,4");
    }

    @Test
    void sessionStillOpen_losesItsRegistrationsToTheNext() {
        long next = open(3, FOREVER);
        assertThat(inherit(next, FIRST, 0)).containsExactly(registration);
        apply(new IdempotentCommand.CloseSession(listener));
        session = writer;
        write(base, "y", "3");
        assertThat(told())
                .containsExactly(
                        registration + ":1 visible x,1",
                        registration + ":2 visible x,2",
                        registration + ":3 visible y,3");
    }

    @Test
    void repeatedRequest_isAnsweredAsBeforeAndTellsNothingAgain() {
        long next = open(3, FOREVER);
        inherit(next, FIRST, 0);
        told();
        var again = new Command.Origin(next, sequence)
                .asks(n -> new Request.InheritRegistrations(n, FIRST.high(), FIRST.low(), 0));
        assertThat(apply(again))
                .isInstanceOfSatisfying(
                        CommandOutcome.Inherited.class,
                        outcome -> assertThat(outcome.registrations()).containsExactly(registration));
        assertThat(told()).isEmpty();
    }

    @Test
    void sessionClosed_endsItsRegistrations() {
        apply(new IdempotentCommand.CloseSession(listener));
        assertThat(inherit(open(3, FOREVER), FIRST, 0)).isEmpty();
        assertThat(renew(FOREVER)).isInstanceOf(CommandOutcome.Refused.class);
    }

    @Test
    void registrationUnderATransaction_endsWithItsSession() {
        session = listener;
        register(begin(FOREVER), FOREVER);
        endFirstSession();
        assertThat(inherit(open(3, FOREVER), FIRST, 0)).containsExactly(registration);
    }

    @Test
    void nobodyHeardOfForADay_itGoes() {
        endFirstSession();
        now += DAY - 1;
        assertThat(renew(FOREVER)).isEqualTo(new CommandOutcome.Granted(now + DAY));
        now += DAY - 1;
        apply(new ServiceCommand.Tick());
        assertThat(engine.state().registrations().grants().size()).isEqualTo(1);
        now += 1;
        assertThat(inherit(open(3, FOREVER), FIRST, 0)).isEmpty();
        assertThat(engine.state().registrations().absent().size()).isZero();
    }

    @Test
    void inherited_itsLeaseIsWhatItWas() {
        endFirstSession();
        inherit(open(3, FOREVER), FIRST, 0);
        now += 2 * DAY;
        assertThat(renew(5)).isEqualTo(new CommandOutcome.Granted(now + 5));
    }

    @Test
    void manySessionsGone_togetherTheyKeepNoMoreThanOneMay() {
        session = open(3, 10_000);
        register(0, FOREVER);
        endFirstSession();
        session = writer;
        for (int i = 3; i < 30; i++) {
            write(base, "y", String.valueOf(i));
        }
        assertThat(inherit(open(4, FOREVER), FIRST, 0)).containsExactly(registration);
        assertThat(told()).hasSize(10).endsWith(registration + ":29 visible y,29"); // 1/8 of the limit of 80
        for (int i = 10; i < 30; i++) {
            session = open(i, 10_000);
            register(0, FOREVER);
        }
        endFirstSession();
        session = writer;
        for (int i = 0; i < 10; i++) {
            write(base, "z", String.valueOf(i));
        }
        told();
        inherit(open(5, FOREVER), new SessionId(10, 10), 0);
        assertThat(told()).hasSize(2); // 1/32 of the limit
    }

    @Test
    void heirThatWouldCallTheListenerHasEnded_anotherIsFound() {
        session = listener;
        apply(origin().asks(n -> new Request.DeliverDirectly(n, registration, "peer", bytes("listener"), new byte[0])));
        open(3, 1_000);
        apply(new ServiceCommand.Adopted(registration, new SessionId(3, 3)));
        now += 10_000;
        var wanted = new ArrayList<Long>();
        engine.apply(new ServiceCommand.Tick(), now, new Completions() {
            @Override
            public void completed(Command.Origin request, CommandOutcome outcome) {}

            @Override
            public void adopt(Adoption adoption) {
                wanted.add(adoption.registration());
            }
        });
        assertThat(wanted).containsExactly(registration);
        open(4, FOREVER);
        apply(new ServiceCommand.Adopted(registration, new SessionId(4, 4)));
        assertThat(told()).containsExactly(registration + ":1 visible x,1", registration + ":2 visible x,2");
    }

    @Test
    void belowLevel2_registrationsEndWithTheirSession() {
        var old = new SpaceEngine(7);
        old.apply(new ServiceCommand.OpenSession(FIRST, 10), 0, (request, outcome) -> {});
        var nothing = new EncodedTemplate(0, new byte[0]);
        old.apply(
                new Command.Origin(1, 1)
                        .asks(n -> new Request.Register(n, 0, EventKind.WRITTEN, List.of(nothing), FOREVER)),
                0,
                (request, outcome) -> {});
        old.apply(new ServiceCommand.Tick(), 10, (request, outcome) -> {});
        assertThat(old.state().registrations().grants().size()).isZero();
    }

    @Test
    void image_ofAnAbsentSession_isInheritedFromNoLess() throws Exception {
        endFirstSession();
        write(base, "y", "3");
        byte[] bytes = Images.of(engine);
        SpaceEngine restored = SpaceEngine.restore(
                new ByteArrayInputStream(bytes), 8, engine.state().limits(), Polling.DEFAULT);
        SpaceInvariants.check(restored);
        assertThat(Images.of(restored)).isEqualTo(bytes);
        long next = open(3, FOREVER);
        restored.apply(new ServiceCommand.OpenSession(new SessionId(3, 3), FOREVER), now, (request, outcome) -> {});
        var inherit = new Command.Origin(next, 1)
                .asks(n -> new Request.InheritRegistrations(n, FIRST.high(), FIRST.low(), 1));
        for (SpaceEngine each : List.of(engine, restored)) {
            each.apply(inherit, now, (request, outcome) -> {});
            SpaceInvariants.check(each);
        }
        assertThat(Images.of(restored)).isEqualTo(Images.of(engine));
    }
}
