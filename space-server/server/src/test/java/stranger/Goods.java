package stranger;

import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.task.SharedObject;

/** Entry classes stored in the test data of earlier releases. They must not be changed. */
public final class Goods {
    private Goods() {}

    /** The status of an order. */
    public enum State {
        OPEN,
        SHIPPED
    }

    /** A shipping address. */
    public record Place(String street, int number) implements Serializable {}

    /** An entry for the typed API. */
    public record Bill(String customer, int amount, State state) {}

    /** An entry that is claimed, delayed or dead. */
    public record Order(String name) {}

    /** An entry that is claimed in groups. */
    public record Parcel(String customer, int number) {}

    /** An entry that a schedule writes. */
    public record Report(Instant due) {}

    /** An entry whose groups take turns. */
    public record Call(String customer, int number) {}

    /** An entry that is large enough to be kept on disk. */
    public record Scan(int number, String pixels) {}

    /** An object that programs share by name. */
    public static final class Visits extends SharedObject {
        public int count;
        public String last = "";

        /** Counts a visit. */
        public synchronized void add(String visitor) {
            count++;
            last = visitor;
        }
    }

    /** An entry with a kind and a number. */
    public static class Item implements Entry {
        private static final long serialVersionUID = 1L;

        public String kind;
        public Integer number;

        /** Required by the entry specification. */
        public Item() {}

        /** Creates an item. In a template, null matches any value. */
        public Item(String kind, Integer number) {
            this.kind = kind;
            this.number = number;
        }
    }

    /** An item with shipping details. */
    public static final class Sent extends Item {
        private static final long serialVersionUID = 1L;

        public State state;
        public Place to;
        public byte[] content;

        /** Required by the entry specification. */
        public Sent() {}

        Sent(int number) {
            super("sent", number);
            state = number % 2 == 0 ? State.OPEN : State.SHIPPED;
            to = number % 5 == 0 ? null : new Place("Ünter den Linden " + number, number);
            content = new byte[number * 10];
            Arrays.fill(content, (byte) number);
        }
    }

    /** An entry that wraps an arbitrary value. */
    public static final class Value implements Entry {
        private static final long serialVersionUID = 1L;

        public Integer number;
        public Object value;

        /** Required by the entry specification. */
        public Value() {}

        Value(Integer number, Object value) {
            this.number = number;
            this.value = value;
        }
    }

    /** Returns sample entries of all Jini entry classes. */
    public static List<Entry> all() {
        List<Entry> all = new ArrayList<>();
        for (Object value : values()) {
            all.add(new Value(all.size(), value));
        }
        for (int i = 0; i < 100; i++) {
            all.add(new Sent(i));
            all.add(new Item(i % 7 == 0 ? null : "plain", i));
        }
        return all;
    }

    /** Returns sample entries for the typed API. */
    public static List<Bill> bills() {
        return List.of(new Bill("ada", 120, State.OPEN), new Bill("", -1, State.SHIPPED), new Bill(null, 0, null));
    }

    private static List<Object> values() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("z", 1);
        map.put("a", List.of(new Place("here", 1), State.OPEN));
        return new ArrayList<>(Arrays.asList(
                null,
                "",
                "Hällo €\uD83D\uDE00\0",
                "long ".repeat(5_000),
                'c',
                true,
                (byte) -1,
                Short.MIN_VALUE,
                Integer.MAX_VALUE,
                Long.MIN_VALUE,
                1.5f,
                -0.1,
                new BigDecimal("1.50"),
                BigInteger.TWO.pow(100),
                new UUID(1, 2),
                LocalDate.of(2026, 2, 28),
                Instant.ofEpochSecond(1, 2),
                Duration.ofMillis(1_500),
                new Date(1_000_000),
                State.SHIPPED,
                new Place("there", 2),
                new int[] {1, 2, 3},
                new String[] {"a", null},
                List.of("a", "b"),
                new ArrayList<>(List.of(1, "two", 3L)),
                new TreeSet<>(List.of("b", "a")),
                new HashMap<>(Map.of("key", "value", "other", 2)),
                map));
    }
}
