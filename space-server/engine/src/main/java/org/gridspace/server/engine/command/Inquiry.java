package org.gridspace.server.engine.command;

import java.util.function.Supplier;
import org.gridspace.insight.Answer;
import org.jspecify.annotations.Nullable;

/** A question that is being answered, in steps. Between them commands may be applied. */
public interface Inquiry {
    /**
     * Looks on.
     *
     * @param entries at about how many entries
     * @return the answer, or null if there's more to look at
     */
    @Nullable
    Answer lookOn(int entries);

    /** The answer as far as it has looked: for who has no more time. */
    Answer soFar();

    /** The answer, if it is known without looking; else null. */
    default @Nullable Answer ready() {
        return null;
    }

    /** Whether it ends by itself after so much that it may take its time, and nobody cuts it short. */
    default boolean isThorough() {
        return false;
    }

    /** A thorough one that begins when it first looks: others may be answered before. */
    static Inquiry thorough(Supplier<Inquiry> beginning) {
        return new Inquiry() {
            private @Nullable Inquiry begun;

            private Inquiry begun() {
                begun = begun == null ? beginning.get() : begun;
                return begun;
            }

            @Override
            public @Nullable Answer lookOn(int entries) {
                return begun().lookOn(entries);
            }

            @Override
            public Answer soFar() {
                return begun().soFar();
            }

            @Override
            public boolean isThorough() {
                return true;
            }
        };
    }

    /** One whose answer is there at once. */
    static Inquiry answered(Answer answer) {
        return new Inquiry() {
            @Override
            public Answer lookOn(int entries) {
                return answer;
            }

            @Override
            public Answer soFar() {
                return answer;
            }

            @Override
            public Answer ready() {
                return answer;
            }
        };
    }
}
