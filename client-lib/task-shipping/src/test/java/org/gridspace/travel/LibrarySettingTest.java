package org.gridspace.travel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LibrarySettingTest {
    private static void assertSameHash(List<String> fields, Object one, Object other) {
        assertThat(LibrarySetting.hash(fields, one))
                .isEqualTo(LibrarySetting.hash(fields, other))
                .isNotEqualTo(LibrarySetting.hash(fields, null));
    }

    @Test
    void hash_credentialOfAnyType_revealsOnlyThatItIsSet() {
        assertSameHash(List.of("password"), "abc".toCharArray(), "abd".toCharArray());
        assertSameHash(List.of("pin"), 1234, 4321);
        assertSameHash(List.of("passwords"), Map.of("alice", "abc"), Map.of("alice", "abd"));
        assertSameHash(List.of("password", "value"), "abc", "abd");
    }

    @Test
    void hash_tablesThatDifferInOneElement_differ() {
        var table = new double[100_000];
        String before = LibrarySetting.hash(List.of("TABLE"), table);
        table[54_321] = 1;

        assertThat(LibrarySetting.hash(List.of("TABLE"), table)).isNotEqualTo(before);
    }

    @Test
    void cache_valuesThatChange_givesTheirCurrentHashes() {
        var cache = new SettingHashCache();
        var counter = new AtomicInteger();
        for (Object value : List.of("a", "a", "b", 1, 2, 2L, counter, counter)) {
            counter.incrementAndGet();
            for (List<String> fields : List.of(List.of("rate"), List.of("password"))) {
                assertThat(cache.hash(fields, value)).isEqualTo(LibrarySetting.hash(fields, value));
            }
        }
    }
}
