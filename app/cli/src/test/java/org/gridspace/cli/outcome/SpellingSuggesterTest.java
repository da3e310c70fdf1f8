package org.gridspace.cli.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpellingSuggesterTest {
    private static final List<String> WORDS = List.of("ls", "read", "space", "take", "tracker");

    @Test
    void nearest_oneOrTwoSlips_findsTheWord() {
        assertThat(SpellingSuggester.nearest("spaec", WORDS)).contains("space");
        assertThat(SpellingSuggester.nearest("TRACKR", WORDS)).contains("tracker");
        assertThat(SpellingSuggester.nearest("reda", WORDS)).contains("read");
        assertThat(SpellingSuggester.nearest("trakcerr", WORDS)).contains("tracker");
    }

    @Test
    void nearest_somethingElse_findsNothing() {
        assertThat(SpellingSuggester.nearest("frobnicate", WORDS)).isEmpty();
        assertThat(SpellingSuggester.nearest("xy", WORDS)).isEmpty();
        assertThat(SpellingSuggester.nearest("", WORDS)).isEmpty();
    }

    @Test
    void nearest_severalAsNear_takesTheFirstInOrder() {
        assertThat(SpellingSuggester.nearest("tead", List.of("read", "lead"))).contains("lead");
    }
}
