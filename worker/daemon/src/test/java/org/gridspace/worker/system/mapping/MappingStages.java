package org.gridspace.worker.system.mapping;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.gridspace.grid.GridExecutor;

/** The stages of a program. Each stage is in a class of its own, and reports its process and the fields that it sees. */
final class MappingStages {
    private MappingStages() {}

    /** Initializes the later stages' classes in the sandbox, without using their fields. */
    static final class Load {
        private Load() {}

        static List<String> run(GridExecutor pool, Supplier<UUID> process) {
            return pool.map(List.of(1, 2), n -> process.get() + " " + Score.name() + Report.name())
                    .toList();
        }
    }

    static final class Score {
        static final long STARTED_NANOS = System.nanoTime();
        static final List<Integer> WEIGHTS = new ArrayList<>();

        private Score() {}

        static String name() {
            return "score";
        }

        static String fields() {
            return STARTED_NANOS + " " + WEIGHTS;
        }

        static List<String> run(GridExecutor pool, Supplier<UUID> process) {
            return pool.map(List.of(1, 2), n -> process.get() + " " + fields()).toList();
        }
    }

    static final class Report {
        static final UUID ID = UUID.randomUUID();
        static String title = "untitled";

        private Report() {}

        static String name() {
            return "report";
        }

        static List<String> run(GridExecutor pool, Supplier<UUID> process) {
            return pool.map(List.of(1, 2), n -> process.get() + " " + title).toList();
        }
    }

    /** Ships a further field of a class whose other field an earlier stage has shipped. */
    static final class Archive {
        private Archive() {}

        static List<String> run(GridExecutor pool, Supplier<UUID> process) {
            return pool.map(List.of(1, 2), n -> process.get() + " " + Report.ID).toList();
        }
    }
}
