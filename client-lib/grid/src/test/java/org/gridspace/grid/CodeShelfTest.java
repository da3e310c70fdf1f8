package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.gridspace.former.CodeCollector;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.Test;

class CodeShelfTest {
    private static int factor = 7;

    @Test
    void classNames_ofAJobWithStaticValues_haveNothingThatUnpacksThem() {
        GridCallable<Integer> task = () -> 6 * factor;
        var shelf = new CodeShelf(new UUID(1, 2));
        factor++;
        assertThat(shelf.shelve(new CodeCollector().pack(task, Map.of()).code()))
                .hasSize(1);
        assertThat(shelf.classNames()).containsExactly(CodeShelfTest.class.getName());
    }
}
