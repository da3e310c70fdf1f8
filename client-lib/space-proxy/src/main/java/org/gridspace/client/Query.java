package org.gridspace.client;

import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.consumer.QueryReach;
import org.gridspace.codec.EntryCodec;
import org.gridspace.codec.ValueBounds;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/**
 * Selects entries in a space by class and by conditions on their fields. The class is a record or an
 * {@link net.jini.core.entry.Entry} class; subclasses also match. An entry matches if all conditions hold.
 *
 * <pre>{@code
 * record Order(String customer, String state, int amount) {}
 *
 * Query<Order> large = Query.of(Order.class).where("state").is("open").where("amount").atLeast(100);
 * }</pre>
 *
 * <p>A query is validated as it is built. An unknown field, or a value that does not fit the field, causes an
 * {@link IllegalArgumentException} that names the class and the field. Queries are immutable and can be reused.
 *
 * <p>A condition selects what the same test selects in Java, or is refused. {@code is} and {@code isNot} follow {@code equals}, so
 * an {@code ArrayList} equals a list from {@code List.of}, and the decimal 1.0 does not equal 1.00. Range conditions follow
 * {@code compareTo}, and support numbers, strings, characters, enums, UUIDs and the JDK's dates and times. Floating-point fields
 * follow Java's operators, so both zeros are equal, and NaN is in no range. A null field satisfies no condition.
 *
 * <p>An operation throws {@link org.gridspace.failure.RequestDenied} while the space holds entries of another version of the class
 * in which it cannot compare a field that the query uses.
 *
 * @param <T> the class of the entries
 */
@PublicApi
public final class Query<T> {
    /** The codec of the whole process. It is here because a handler in a sandbox builds queries, but has no client. */
    static final EntryCodec CODEC = new EntryCodec();

    private final Class<T> type;
    private final EntryType packedType;
    private final List<Class<?>> fieldTypes;
    private final byte[] @Nullable [] values;
    private final PackedTemplate template;
    private final @Nullable Function<PackedEntry, T> decoder;
    private final int groupField;
    private final int groupLimit;

    /** Creates a query for a tool that has no entry classes. Conditions cannot be added. */
    Query(PackedTemplate template, Class<T> type, Function<PackedEntry, T> decoder) {
        this.type = type;
        this.packedType = template.entry().type();
        this.fieldTypes = List.of();
        this.values = PackedFields.unpack(template.entry().fields(), packedType.fieldCount());
        this.template = template;
        this.decoder = decoder;
        this.groupField = ClaimRequest.Claim.NO_GROUPS;
        this.groupLimit = 1;
    }

    private Query(
            Query<T> other, byte[] @Nullable [] values, List<Condition> conditions, int groupField, int groupLimit) {
        this.type = other.type;
        this.packedType = other.packedType;
        this.fieldTypes = other.fieldTypes;
        this.values = values;
        this.template = new PackedTemplate(
                new PackedEntry(packedType, PackedFields.pack(values)), conditions, other.template.isByValue());
        this.decoder = other.decoder;
        this.groupField = groupField;
        this.groupLimit = groupLimit;
        if (groupField != ClaimRequest.Claim.NO_GROUPS && template.hasOrder()) {
            throw new IllegalArgumentException(
                    "a query cannot have both orderBy and oneAtATime or atATime, which start each group's entries in the order of writing");
        }
    }

    private Query(
            Class<T> type,
            EntryType packedType,
            List<Class<?>> fieldTypes,
            byte[] @Nullable [] values,
            List<Condition> conditions) {
        this.type = type;
        this.packedType = packedType;
        this.fieldTypes = fieldTypes;
        this.values = values;
        this.template = templateOf(new PackedEntry(packedType, PackedFields.pack(values)), conditions);
        this.decoder = null;
        this.groupField = ClaimRequest.Claim.NO_GROUPS;
        this.groupLimit = 1;
    }

    /** Returns the template of a query. Gridspace's own classes need no more than equal bytes. */
    static PackedTemplate templateOf(PackedEntry entry, List<Condition> conditions) {
        return new PackedTemplate(
                entry, conditions, !entry.type().isJobEntry() && !entry.type().isBookkeeping());
    }

    /**
     * Returns a query that matches every entry of a class.
     *
     * @param type a record class or an {@code Entry} class
     * @throws IllegalArgumentException if the class is neither a record nor a valid entry class
     */
    public static <T> Query<T> of(Class<T> type) {
        EntryType packedType = CODEC.typeOf(type);
        return new Query<>(type, packedType, CODEC.fieldTypesOf(type), new byte[packedType.fieldCount()][], List.of());
    }

    /**
     * Returns a query that resembles a JavaSpaces template: non-null fields must be equal, as for {@code is}, and null
     * fields match any value. Primitive record components cannot be null; to leave them unconstrained, use {@link #of}.
     *
     * @param template a record or an {@code Entry}
     */
    @SuppressWarnings("unchecked")
    public static <T> Query<T> like(T template) {
        Class<T> type = (Class<T>) template.getClass();
        return new Query<>(type, CODEC.typeOf(type), CODEC.fieldTypesOf(type), CODEC.encodeFields(template), List.of());
    }

    /**
     * Starts a condition on a field. The condition is added to the existing ones, and all of them must hold.
     *
     * @param name the name of a record component or of a public field, which may be inherited
     * @throws IllegalArgumentException if the class has no such field
     */
    public Field where(String name) {
        int index = indexOf(name);
        return new Field(index, name, fieldTypes.get(index));
    }

    /**
     * Returns a query that finds the entry with the lowest value in a field first, and the oldest among equal values.
     * Entries come last if the field is null. If their version of the class lacks it, it counts as null or 0. This order replaces that of a
     * range condition and of an earlier call.
     *
     * <p>The order applies to reads, takes, claims and {@link TypedSpace#contents(Query)}. It has no effect on
     * {@code watch} and {@code dead}. Until all hosts of a space run a release with this method, reads and takes throw
     * {@link org.gridspace.failure.RequestDenied}.
     *
     * @param name the name of a field whose declared type supports range conditions
     * @throws IllegalArgumentException if the class has no such field, or its values have no order in a space
     */
    public Query<T> orderBy(String name) {
        int index = indexOf(name);
        Class<?> fieldType = fieldTypes.get(index);
        if (!ValueBounds.isOrdered(MethodType.methodType(fieldType).wrap().returnType())) {
            throw new IllegalArgumentException("cannot order by " + type.getName() + "." + name + ": values of "
                    + fieldType.getTypeName() + " have no order in a space; use a number, a string, an enum or a time");
        }
        var conditions = new ArrayList<>(template.unordered().conditions());
        conditions.add(QueryValueEncoder.order(index, fieldType));
        return new Query<>(this, values, conditions, groupField, groupLimit);
    }

    /**
     * Returns a query with which claims and consumers get one entry at a time for each value of a field, in the order of
     * writing. The matches with one value are a group. A group offers no entry while one of its entries is held, waits for a
     * retry, is postponed or is dead. An entry whose field is null belongs to no group. Reads and takes ignore groups.
     *
     * <p>Groups take turns: after a claim, the group's next entry queues behind the groups that are waiting.
     *
     * @param name the name of a record component or of a public field; it replaces that of an earlier call
     * @throws IllegalArgumentException if the class has no such field, or the query has an {@linkplain #orderBy order}
     */
    public Query<T> oneAtATime(String name) {
        return atATime(1, name);
    }

    /**
     * Returns a query with which claims and consumers get at most a number of entries at a time for each value of a field. The
     * number applies to all consumers together, and includes the entries that they have claimed ahead. The matches with one
     * value are a group, and groups take turns. An entry whose field is null belongs to no group. Reads and takes ignore groups.
     *
     * <p>With a number of 1, this is {@link #oneAtATime}. With a larger number, a group's entries start oldest first, but one that
     * waits for a retry, is postponed or is dead does not hold up the others.
     *
     * @param claims the number of entries for each value, from 1 to 10,000
     * @param name the name of a record component or of a public field; it replaces that of an earlier call
     * @throws IllegalArgumentException if the number is out of range, the class has no such field, or the query has an
     *     {@linkplain #orderBy order}
     */
    public Query<T> atATime(int claims, String name) {
        if (claims < 1 || claims > ClaimRequest.Claim.MAX_GROUP_LIMIT) {
            throw new IllegalArgumentException("the number of entries at a time must be between 1 and "
                    + ClaimRequest.Claim.MAX_GROUP_LIMIT + ", but is " + claims);
        }
        return new Query<>(this, values, template.conditions(), indexOf(name), claims);
    }

    /** Returns the number of {@link #atATime}, or 1 if the query has no groups. */
    int groupLimit() {
        return groupLimit;
    }

    /** Returns the index of the field of {@link #atATime}, or {@link ClaimRequest.Claim#NO_GROUPS}. */
    int groupField() {
        return groupField;
    }

    /** Returns what this query can find in a space with the given feature level. */
    QueryReach reach(int level) {
        IntStream compared = IntStream.concat(
                IntStream.range(0, values.length).filter(field -> values[field] != null),
                template.unordered().conditions().stream().mapToInt(Condition::field));
        return new QueryReach(packedType, compared.boxed().toList(), groupField, level);
    }

    private int indexOf(String name) {
        List<EntryType.Field> fields = packedType.fields();
        for (int i = fields.size() - 1; i >= 0; i--) {
            if (fields.get(i).name().equals(name)) {
                return i;
            }
        }
        var names = new TreeSet<String>();
        fields.forEach(field -> names.add(field.name()));
        throw new IllegalArgumentException(
                packedType.className() + " has no field " + name + "; its fields are " + names);
    }

    /** Returns the class of the entries that this query matches. */
    public Class<T> type() {
        return type;
    }

    /** Returns the function that replaces the codec for the matches, if there is one. */
    @Nullable
    Function<PackedEntry, T> decoder() {
        return decoder;
    }

    /** Returns this query in packed form. */
    PackedTemplate template() {
        return template;
    }

    /** Returns the class name and the number of conditions. Field values are not included. */
    @Override
    public String toString() {
        long equal = Arrays.stream(values).filter(Objects::nonNull).count();
        int others = template.unordered().conditions().size();
        return "Query[" + type.getName() + ", " + (equal + others) + " conditions]";
    }

    /**
     * A field selected with {@link Query#where}. Each method returns a new query with an added condition on the field,
     * and throws {@link IllegalArgumentException} if the value is null or does not fit the field. Numbers are converted
     * to the field's type if that is possible without loss.
     */
    public final class Field {
        private final int index;
        private final QueryValueEncoder value;

        private Field(int index, String name, Class<?> fieldType) {
            this.index = index;
            this.value =
                    new QueryValueEncoder(Query.this.type, index, Query.this.type.getName() + "." + name, fieldType);
        }

        /**
         * Returns a query that also requires the field to equal the value. To accept any value, omit the condition.
         *
         * @throws IllegalArgumentException if the value is null, or the field is already required to equal another
         *     value
         */
        public Query<T> is(Object wanted) {
            byte[] encoded = value.encode(wanted);
            if (values[index] != null && !Arrays.equals(values[index], encoded)) {
                throw new IllegalArgumentException("the query already requires " + value
                        + " to equal a different value; use one query for each value");
            }
            byte[] @Nullable [] more = values.clone();
            more[index] = encoded;
            return new Query<>(Query.this, more, template.conditions(), groupField, groupLimit);
        }

        /** Returns a query that also requires the field to be non-null and different from the value. */
        public Query<T> isNot(Object unwanted) {
            return with(Comparison.NOT_EQUAL, value.encode(unwanted));
        }

        /** Returns a query that also requires the field to be less than the limit. */
        public Query<T> lessThan(Comparable<?> limit) {
            return range(Comparison.LESS, limit);
        }

        /** Returns a query that also requires the field to be less than or equal to the limit. */
        public Query<T> atMost(Comparable<?> limit) {
            return range(Comparison.AT_MOST, limit);
        }

        /** Returns a query that also requires the field to be greater than the limit. */
        public Query<T> greaterThan(Comparable<?> limit) {
            return range(Comparison.GREATER, limit);
        }

        /** Returns a query that also requires the field to be greater than or equal to the limit. */
        public Query<T> atLeast(Comparable<?> limit) {
            return range(Comparison.AT_LEAST, limit);
        }

        /** Returns a query that also requires the field to be between two values, both inclusive. */
        public Query<T> between(Comparable<?> least, Comparable<?> most) {
            return atLeast(least).with(value.range(Comparison.AT_MOST, most));
        }

        /** Returns a query that also requires the field to be a string that starts with the prefix. */
        public Query<T> startsWith(String prefix) {
            byte[] encoded = value.encode(prefix);
            byte[] first = Arrays.copyOf(encoded, encoded.length - 1); // drop the terminator, the lowest byte
            byte[] beyond = encoded.clone();
            beyond[beyond.length - 1] = (byte) 0xff; // never occurs in an encoded string
            return with(Comparison.AT_LEAST, first).with(new Condition(index, Comparison.LESS, beyond));
        }

        private Query<T> with(Comparison comparison, byte[] encoded) {
            return Query.this.with(new Condition(index, comparison, encoded));
        }

        private Query<T> range(Comparison comparison, Comparable<?> limit) {
            return Query.this.with(value.range(comparison, limit));
        }
    }

    private Query<T> with(Condition condition) {
        var more = new ArrayList<>(template.conditions());
        more.add(condition);
        return new Query<>(this, values, more, groupField, groupLimit);
    }
}
