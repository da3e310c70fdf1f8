package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.gridspace.code.ClassReferences.Member;
import org.junit.jupiter.api.Test;

class TaskClassesTest {
    private static final Member FIRST = new Member("Program", "lambda$0", "()V");
    private static final Member SECOND = new Member("Program", "lambda$1", "()V");

    private final TaskClasses known =
            new TaskClasses(Set.of(String.class), Set.of(Long.class), Set.of(FIRST), Set.of(String.class));

    @Test
    void and_nothingNew_returnsTheSameObject() {
        var others = new TaskClasses(Set.of(), Set.of(String.class, Long.class), Set.of(FIRST));

        assertThat(known.and(others)).isSameAs(known);
    }

    @Test
    void and_anotherLambdaOfAKnownClass_addsIt() {
        var others = new TaskClasses(Set.of(), Set.of(Long.class), Set.of(SECOND));

        assertThat(known.and(others).lambdas()).containsExactlyInAnyOrder(FIRST, SECOND);
    }

    @Test
    void and_objectOfACapturingClass_needsThatClass() {
        TaskClasses all = known.and(new TaskClasses(Set.of(Long.class), Set.of(), Set.of()));

        assertThat(all.needed()).containsExactlyInAnyOrder(String.class, Long.class);
        assertThat(all.capturingClasses()).isEmpty();
    }

    @Test
    void and_otherInstanceOfAnEnclosingClass_isNoLongerOnlyEnclosing() {
        var others = new TaskClasses(Set.of(String.class), Set.of(), Set.of());

        assertThat(known.and(others).enclosing()).isEmpty();
    }
}
