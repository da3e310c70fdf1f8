package org.gridspace.server.engine.command;

import java.util.function.Supplier;
import org.gridspace.insight.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Computes, in small steps, the answer to a query from an inspection client such as the web console. Commands may be
 * applied between the steps.
 */
public interface InspectionTask {
    /**
     * Performs the next step.
     *
     * @param entries the approximate number of entries to examine
     * @return the answer, or null if more entries remain to be examined
     */
    @Nullable
    Answer advance(int entries);

    /** Returns the answer based on the entries examined so far, for a caller that has run out of time. */
    Answer currentAnswer();

    /** Returns the answer if it is known without examining entries, or null otherwise. */
    default @Nullable Answer immediateAnswer() {
        return null;
    }

    /**
     * Returns whether this task limits its own work, so that it is allowed to finish instead of being cut off by a time
     * limit.
     */
    default boolean isThorough() {
        return false;
    }

    /**
     * Returns a {@linkplain #isThorough thorough} task that starts lazily at its first step, so that other questions
     * can be answered first.
     */
    static InspectionTask thorough(Supplier<InspectionTask> starter) {
        return new InspectionTask() {
            private @Nullable InspectionTask started;

            private InspectionTask started() {
                started = started == null ? starter.get() : started;
                return started;
            }

            @Override
            public @Nullable Answer advance(int entries) {
                return started().advance(entries);
            }

            @Override
            public Answer currentAnswer() {
                return started().currentAnswer();
            }

            @Override
            public boolean isThorough() {
                return true;
            }
        };
    }

    /** Returns a task whose answer is already known. */
    static InspectionTask answered(Answer answer) {
        return new InspectionTask() {
            @Override
            public Answer advance(int entries) {
                return answer;
            }

            @Override
            public Answer currentAnswer() {
                return answer;
            }

            @Override
            public Answer immediateAnswer() {
                return answer;
            }
        };
    }
}
