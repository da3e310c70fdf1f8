package org.gridspace.benchmarks.row;

import java.util.List;
import org.gridspace.benchmarks.peer.PeerName;

/** Lists all benchmarks (each a {@link BenchmarkRow}) in the order in which they run. */
public final class BenchmarkRows {
    /** The JavaSpaces implementations: Gridspace and both variants of Outrigger. */
    static final List<PeerName> SPACES = List.of(PeerName.GRIDSPACE, PeerName.OUTRIGGER);

    /** All peers that can run the write and take workload. */
    static final List<PeerName> ALL_PEERS =
            List.of(PeerName.GRIDSPACE, PeerName.OUTRIGGER, PeerName.REDIS, PeerName.TCP);

    private BenchmarkRows() {}

    /** Returns all rows. */
    public static List<BenchmarkRow> all() {
        return List.of(
                new WriteTakeRow(),
                new WakeUpRow(),
                new PipelinedRow(),
                new BatchRow(),
                new OverheadRow("encrypted", "TLS", PeerName.TLS),
                new OverheadRow("history", "the history", PeerName.NO_HISTORY),
                new KeyedAccessRow(),
                new HandOffRow(),
                new TransactionRow(),
                new ConsumerRow(),
                DurableConsumerRow.ONE_HOST,
                DurableConsumerRow.REPLICATED,
                DurableConsumerRow.REPLICATED_FSYNC,
                new HandlerLatencyRow(),
                new PoolConsumerRow(),
                DurableConsumerRow.SANDBOXED,
                new WatchedConsumerRow(false),
                new WatchedConsumerRow(true),
                new CounterRow(),
                new SharedObjectGarbageRow(),
                new MasterWorkerRow(),
                new HeapUsageRow(),
                new TwoFieldLookupRow(),
                new FullSpaceWriteRow(),
                new DelayedEntriesRow(),
                new ConditionsRow(),
                new SandboxRow(),
                new ReplicatedRow(),
                new DurableLatencyRow(),
                new IdleCpuRow(),
                new RestartRow(),
                new BacklogRow(),
                new FailoverRow());
    }
}
