package com.example.parity.programs;

import com.example.parity.Pool;

/** Runs all of them. */
public final class AllPrograms {
    private AllPrograms() {}

    /** Where the tasks run is told by {@link Pool}. */
    public static void main(String[] args) throws Exception {
        try (Pool pool = Pool.open()) {
            CollectionPrograms.run(pool);
            StreamPrograms.run(pool);
            TextPrograms.run(pool);
            TimePrograms.run(pool);
            NumberPrograms.run(pool);
            ClassPrograms.run(pool);
            StatePrograms.run(pool);
            FailurePrograms.run(pool);
            ThreadPrograms.run(pool);
            FilePrograms.run(pool);
            ReflectionPrograms.run(pool);
            DesktopPrograms.run(pool);
            WayPrograms.run(pool);
        }
    }
}
