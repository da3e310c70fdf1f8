package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.junit.jupiter.api.BeforeEach;

/**
 * Base class for shared heap tests. Provides three sessions, a heap and helper methods. The scenario's default session
 * is session A.
 */
abstract class HeapScenario extends EngineScenario {
    static final HeapId HEAP = new HeapId(7, 8);
    static final long LEASE = 60_000;
    static final HeapStep.Wait NOTHING = new HeapStep.Nothing();

    /** Outcomes of blocked requests that have completed, by request number. */
    final TreeMap<Long, CommandOutcome> later = new TreeMap<>();

    long b;
    long c;

    HeapScenario() {}

    HeapScenario(EngineLimits limits) {
        super(limits);
    }

    /** Returns the feature level to test. From level 3 on, the heap tracks each session as a holder of nodes. */
    int level() {
        return 2;
    }

    @BeforeEach
    void openHeap() {
        apply(new ServiceCommand.RaiseLevel(level()));
        b = open(2, 10_000);
        c = open(3, 10_000);
        news(step(session).then(NOTHING));
    }

    @Override
    CommandOutcome apply(Command command) {
        return engine.apply(command, now, (request, outcome) -> later.put(request.sequence(), outcome));
    }

    /** Builder for a heap step. */
    final class Step {
        private final long of;
        private HeapId heap = HEAP;
        private long lease = LEASE;
        private long epoch;
        private long holder;
        private final List<Long> held = new ArrayList<>();
        private final List<HeapChange> changes = new ArrayList<>();
        private final List<HeapStep.Signal> signals = new ArrayList<>();
        private final List<HeapStep.Monitor> releases = new ArrayList<>();
        private final List<HeapStep.Wanted> wanted = new ArrayList<>();

        private Step(long of) {
            this.of = of;
            holder = level() < 3 ? 0 : of;
        }

        Step as(long its) {
            holder = its;
            return this;
        }

        Step in(HeapId its, long leaseMillis) {
            heap = its;
            lease = leaseMillis;
            return this;
        }

        Step since(long its) {
            epoch = its;
            return this;
        }

        Step held(long... tokens) {
            for (long token : tokens) {
                held.add(token);
            }
            return this;
        }

        Step object(long node, String type, HeapPart... parts) {
            return change(new HeapChange.Made(node, HeapKind.OBJECT, type, parts.length, List.of(parts)));
        }

        Step write(long node, HeapPart... parts) {
            return change(new HeapChange.Written(node, List.of(parts)));
        }

        Step change(HeapChange change) {
            changes.add(change);
            return this;
        }

        Step signal(long node, boolean all) {
            signals.add(new HeapStep.Signal(node, all));
            return this;
        }

        Step release(long node, long token) {
            releases.add(new HeapStep.Monitor(node, token));
            return this;
        }

        Step want(long node, long version) {
            wanted.add(new HeapStep.Wanted(node, version));
            return this;
        }

        Command.OfSession then(HeapStep.Wait wait) {
            return new Command.Origin(of, ++sequence)
                    .asks(n -> new HeapRequest.Sync(
                            n,
                            new HeapStep(heap, lease, epoch, held, changes, signals, releases, wait, wanted, holder)));
        }
    }

    Step step(long of) {
        return new Step(of);
    }

    static HeapPart slot(int at, String value) {
        return new HeapPart(at, value.getBytes(StandardCharsets.UTF_8));
    }

    static HeapStep.Wait enter(long node) {
        return new HeapStep.Enter(node, FOREVER);
    }

    static HeapStep.Wait watch(boolean changes, Long... known) {
        return new HeapStep.Watch(changes, List.of(known), FOREVER);
    }

    /** Enters a free monitor and returns its token. */
    long entered(long of, long node, long... held) {
        long token = news(step(of).held(held).then(enter(node))).token();
        assertThat(token).isPositive();
        return token;
    }

    HeapNews news(Command command) {
        return news(apply(command));
    }

    static HeapNews news(CommandOutcome outcome) {
        assertThat(outcome).isInstanceOf(CommandOutcome.Synced.class);
        return ((CommandOutcome.Synced) outcome).news();
    }

    /** Returns the reply with which a blocked request has since completed. */
    HeapNews laterNews(long request) {
        return news(later.get(request));
    }

    /** Applies a request that must block, and returns its number. */
    long blocked(Command command) {
        assertThat(apply(command)).isEqualTo(new CommandOutcome.Blocked());
        return sequence;
    }

    CommandOutcome.Refused refused(Command command, Refusal reason) {
        byte[] before = Images.of(engine);
        CommandOutcome outcome = apply(command);
        assertThat(outcome).isInstanceOf(CommandOutcome.Refused.class);
        assertThat(((CommandOutcome.Refused) outcome).reason()).isEqualTo(reason);
        assertThat(Images.of(engine)).as("nothing was done").isEqualTo(before);
        return (CommandOutcome.Refused) outcome;
    }

    /** Formats a node of a reply: its ID, a symbol for the kind of update, and its slots. */
    static String text(HeapNews.Node node) {
        if (node instanceof HeapNews.Whole whole) {
            return node.node() + "=" + text(whole.parts());
        } else if (node instanceof HeapNews.Changed changed) {
            return node.node() + "~" + text(changed.parts());
        }
        return node.node() + (node instanceof HeapNews.Gone ? " gone" : " told");
    }

    static String text(List<HeapPart> parts) {
        var text = new StringBuilder();
        for (HeapPart part : parts) {
            text.append(part.at())
                    .append(':')
                    .append(new String(part.bytes(), StandardCharsets.UTF_8))
                    .append(' ');
        }
        return text.toString().strip();
    }

    static List<String> texts(HeapNews news) {
        return news.nodes().stream().map(HeapScenario::text).toList();
    }
}
