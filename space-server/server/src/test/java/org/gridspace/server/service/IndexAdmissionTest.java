package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.memory.JvmHeapBudget;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests which indexes a full space has room for. */
class IndexAdmissionTest {
    /** A hash table has just doubled at this size, so it takes the most memory per entry. */
    private static final int ENTRIES = 44_000;

    private final SpaceEngine engine = new SpaceEngine(1);
    private long session;
    private long sequence;

    private CommandOutcome apply(Command command) {
        return engine.apply(command, 1_000, (request, outcome) -> {});
    }

    private CommandOutcome ask(Operation request) {
        return apply(new Command.OfSession(session, request));
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    private void read(int type, int id) {
        var template = new EncodedTemplate(type, PackedFields.pack(new byte[][] {number(id), null}));
        assertThat(ask(new Request.Match(++sequence, MatchKind.READ, 0, template, 0, 0)))
                .isInstanceOf(CommandOutcome.Found.class);
    }

    @Test
    void readById_inAFullSpaceThatAConsumerWithGroupsDrains_needsNoScan() {
        var heap = new MadeUpHeap();
        heap.isFilled(1);
        var usage = new SpaceUsage(engine);
        engine.limitIndexes(new IndexAdmission(new SpaceMemory(new JvmHeapBudget(heap), () -> usage)));
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST));
        session = ((CommandOutcome.SessionOpened) apply(new ServiceCommand.OpenSession(new SessionId(1, 1), 10_000)))
                .session();
        var level = new EntryType.Level(
                "demo.Order", List.of(new EntryType.Field("id", "[B"), new EntryType.Field("tenant", "[B")));
        int type = ((CommandOutcome.TypeDefined) apply(new IdempotentCommand.DefineType(new EntryType(List.of(level)))))
                .typeId();
        List<NewEntry> orders = IntStream.range(0, ENTRIES)
                .mapToObj(id -> new NewEntry(
                        type, PackedFields.pack(new byte[][] {number(id), number(id % 50)}), Long.MAX_VALUE))
                .toList();
        ask(new Request.WriteBatch(++sequence, 0, orders));
        var any = new EncodedTemplate(type, PackedFields.pack(new byte[2][]));
        ask(new ClaimRequest.Claim(++sequence, any, 0, new RetryPolicy(1, 0, 0), 51, 0, 1, 1));
        read(type, ENTRIES - 1);
        long before = engine.examinedEntries();

        read(type, ENTRIES - 2);
        ask(new ClaimRequest.Claim(++sequence, any, 0, new RetryPolicy(1, 0, 0), 1, 0, 1, 1));

        assertThat(engine.examinedEntries() - before).isLessThan(100);
    }
}
