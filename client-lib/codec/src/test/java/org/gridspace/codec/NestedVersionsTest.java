package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.UnusableEntryException;
import org.junit.jupiter.api.Test;

/** Tests values that another version of their class has written. Renaming a class in the bytes changes its version. */
@SuppressWarnings("serial")
class NestedVersionsTest {
    record Item1(String name, int count) implements Serializable {}

    record Item2(Object extra, String name, int count, boolean isGift, Tag tag) implements Serializable {}

    record Item3(String name, long count) implements Serializable {}

    record Tag(String text) implements Serializable {}

    record Gone1(Tag tag) implements Serializable {}

    record Pair(Object first, Object second) implements Serializable {}

    static class Bean1 implements Serializable {
        String name = "a";
        String dropped = "b";
    }

    static class Bean2 implements Serializable {
        String name = "default";
        String added = "default";
        int count = 7;
    }

    private final List<String> warnings = new ArrayList<>();
    private final EntryCodec codec = new EntryCodec(new CodecWarnings(warnings::add));

    private Object readAs(Object value, String... renamings) throws UnusableEntryException {
        String bytes = new String(Holder.encode(codec, value), StandardCharsets.ISO_8859_1);
        for (int i = 0; i < renamings.length; i += 2) {
            bytes = bytes.replace(renamings[i], renamings[i + 1]);
        }
        return Holder.decode(codec, bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void addedComponents_areNullZeroOrFalse() throws Exception {
        assertThat(readAs(List.of(new Item1("a", 1), new Item1("b", 2)), "Item1", "Item2"))
                .isEqualTo(List.of(new Item2(null, "a", 1, false, null), new Item2(null, "b", 2, false, null)));
        assertThat(warnings).isEmpty();
    }

    @Test
    void removedComponents_ofAnyKind_areDroppedWithOneWarningAlthoughTheirClassesAreGone() throws Exception {
        var gone = new Gone1(new Tag("first"));
        for (Object extra : List.of(
                gone,
                new Gone1[] {gone},
                Set.of(gone),
                Map.of(gone, gone),
                Optional.of(gone),
                new TreeSet<>(List.of(1)),
                EnumSet.of(TimeUnit.DAYS),
                new EnumMap<>(Map.of(TimeUnit.DAYS, gone)),
                new double[] {1},
                Locale.ROOT)) {
            var value = new Pair(new Item2(extra, "a", 1, true, new Tag("second")), new Tag("kept"));

            assertThat(readAs(value, "Item2", "Item1", "Gone1", "Gone2"))
                    .isEqualTo(new Pair(new Item1("a", 1), new Tag("kept")));
        }
        assertThat(warnings).singleElement().asString().contains("Item1", "[extra, isGift, tag]", "dropped");
    }

    @Test
    void elementsOfASet_thatHaveBecomeEqual_areOne() throws Exception {
        var items = Set.of(new Item2("red", "a", 1, true, null), new Item2("blue", "a", 1, true, null));

        assertThat(readAs(items, "Item2", "Item1")).isEqualTo(Set.of(new Item1("a", 1)));
    }

    @Test
    void fieldsOfAnObject_changeInTheSameWay() throws Exception {
        assertThat(readAs(new Bean1(), "Bean1", "Bean2"))
                .extracting("name", "added", "count")
                .containsExactly("a", null, 0);
        assertThat(warnings).singleElement().asString().contains("[dropped]");
    }

    @Test
    void removedComponent_insideJavaSerialization_isDroppedWithAWarning() throws Exception {
        var stack = new Stack<Object>();
        stack.add(new Item2("red", "a", 1, true, null));

        assertThat(readAs(stack, "Item2", "Item1")).isEqualTo(List.of(new Item1("a", 1)));
        assertThat(warnings).singleElement().asString().contains("extra");
    }

    @Test
    void droppedField_withAVeryLongName_isNamedBriefly() throws Exception {
        var items = Collections.nCopies(100_000, new Gone1(new Tag("a"))).toArray();

        assertThat((Object[]) readAs(items, "tag\0", "x".repeat(2_000_000) + "\0"))
                .hasSize(100_000);
        assertThat(warnings).singleElement().asString().hasSizeLessThan(1_000);
    }

    @Test
    void component_whoseTypeHasChanged_isNamed() {
        assertThatThrownBy(() -> readAs(new Item3("a", 1L << 40), "Item3", "Item1"))
                .isInstanceOfSatisfying(
                        UnusableEntryException.class,
                        problem -> assertThat(problem.nestedExceptions[0]).hasMessageContaining("component 'count'"));
    }

    @Test
    void component_whoseTypeHasChangedInsideJavaSerialization_isNamedWithBothTypes() {
        var stack = new Stack<Object>();
        stack.add(new Item1("a", 1));

        assertThatThrownBy(() -> readAs(stack, "Item1", "Item3"))
                .isInstanceOfSatisfying(
                        UnusableEntryException.class,
                        problem -> assertThat(problem.nestedExceptions[0])
                                .hasMessageContainingAll("'count'", "from int to long"));
    }
}
