package org.gridspace.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CyclicConstantTest {
    private static final WriteHooks OF_A_TASK = new WriteHooks() {
        @Override
        public boolean separatesCyclicConstants() {
            return true;
        }

        @Override
        public boolean isLibrary(Class<?> type) {
            return true;
        }
    };

    /** A library's singleton whose letters refer back to it, and which its sequences compare with {@code ==}. */
    private static final class Alphabet implements Serializable {
        private static final long serialVersionUID = 1L;
        private static final Alphabet STANDARD = new Alphabet();

        private final Map<String, Letter> letters = new HashMap<>(Map.of("a", new Letter(this)));
    }

    private record Letter(Alphabet alphabet) implements Serializable {}

    private static Object read(byte[] bytes) throws Exception {
        return ObjectGraph.read(bytes, CyclicConstantTest.class.getClassLoader(), ReadHooks.TRUSTING);
    }

    @Test
    void read_partOfAnUnchangedConstant_refersToTheReadersInstance() throws Exception {
        var letter = (Letter) read(ObjectGraph.write(Alphabet.STANDARD.letters.get("a"), OF_A_TASK));

        assertThat(letter.alphabet).isSameAs(Alphabet.STANDARD);
    }

    @Test
    @SuppressWarnings("try")
    void read_constantThatTheWriterHasChanged_keepsItsStateAndWarns() throws Exception {
        Alphabet.STANDARD.letters.put("b", new Letter(Alphabet.STANDARD));
        byte[] bytes = ObjectGraph.write(Alphabet.STANDARD, OF_A_TASK);
        Alphabet.STANDARD.letters.remove("b");
        List<String> warnings = new ArrayList<>();

        try (var route = DifferenceWarnings.sendTo(warnings::add)) {
            assertThat(((Alphabet) read(bytes)).letters).containsOnlyKeys("a", "b");
        }
        assertThat(warnings).singleElement().asString().contains("arrives as a copy");
    }
}
