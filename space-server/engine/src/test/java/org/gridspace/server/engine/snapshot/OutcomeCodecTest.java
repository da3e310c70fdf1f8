package org.gridspace.server.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.TransactionState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OutcomeCodecTest {
    private static final FoundEntry ENTRY = new FoundEntry(7, 3, new byte[] {1, 2});

    static List<CommandOutcome.Retained> samples() {
        return List.of(
                new CommandOutcome.Found(7, 3, new byte[] {1, 2}, 9),
                new CommandOutcome.FoundBatch(List.of(ENTRY, ENTRY)),
                new CommandOutcome.Attempted(
                        List.of(new AttemptedEntry(ENTRY, 9, 0, ""), new AttemptedEntry(ENTRY, 10, 2, ""))),
                new CommandOutcome.Attempted(
                        List.of(new AttemptedEntry(ENTRY, 9, 0, ""), new AttemptedEntry(ENTRY, 10, 2, "no stock"))),
                new CommandOutcome.Written(7, 1_000),
                new CommandOutcome.WrittenBatch(new long[] {7, 8}, new long[] {1_000, SpaceTime.NEVER}),
                new CommandOutcome.Committed(new long[] {7, 8}),
                new CommandOutcome.Begun(9, SpaceTime.NEVER),
                new CommandOutcome.Settled(TransactionState.ABORTED, true),
                new CommandOutcome.Registered(4, 5, 1_000),
                new CommandOutcome.Inherited(new long[] {4, 5}),
                new CommandOutcome.ContentsPage(6, 1_000, true, List.of(ENTRY)),
                new CommandOutcome.LockGranted(11, true),
                new CommandOutcome.Done(),
                new CommandOutcome.NothingFound(),
                new CommandOutcome.Withdrawn());
    }

    @Test
    void samples_always_coverWhatSessionsKeep() {
        Set<Class<?>> sampled = samples().stream().map(Object::getClass).collect(Collectors.toSet());
        assertThat(sampled).isEqualTo(records(CommandOutcome.Retained.class).collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void keptOutcome_writtenAndRead_isTheSame(CommandOutcome.Retained outcome) throws MalformedBytesException {
        var source = new ByteSource(bytes(outcome));
        CommandOutcome.Retained read = OutcomeCodec.read(source, new FoundEntryCodec(ValueStore.NONE, null));
        source.finish();
        assertThat(read).usingRecursiveComparison().isEqualTo(outcome);
        assertThat(bytes(read)).isEqualTo(bytes(outcome));
    }

    private static byte[] bytes(CommandOutcome.Retained outcome) {
        var sink = new ByteSink(64);
        OutcomeCodec.write(outcome, new FoundEntryCodec(ValueStore.NONE, null), sink);
        return sink.toByteArray();
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Arrays.stream(type.getPermittedSubclasses()).flatMap(OutcomeCodecTest::records);
    }
}
