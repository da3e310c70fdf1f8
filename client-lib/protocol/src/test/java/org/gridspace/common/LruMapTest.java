package org.gridspace.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class LruMapTest {
    @Test
    void put_whenFull_evictsTheLeastRecentlyUsedEntry() {
        var map = new LruMap<String, Integer>(2);
        map.put("read", 1);
        map.put("unused", 2);
        map.get("read");

        map.put("new", 3);

        assertThat(map).containsOnlyKeys("read", "new");
    }

    @Test
    void put_beyondTheLimit_passesTheEvictedValueOn() {
        var evicted = new ArrayList<Integer>();
        var map = new LruMap<String, Integer>(1, evicted::add);

        map.put("a", 1);
        map.put("b", 2);

        assertThat(evicted).containsExactly(1);
    }
}
