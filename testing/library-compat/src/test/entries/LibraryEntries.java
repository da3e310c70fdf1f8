// com.google.protobuf:protobuf-java:4.36.2
// com.fasterxml.jackson.core:jackson-databind:2.22.4
// com.google.guava:guava:33.8.0-jre
// org.jetbrains.kotlin:kotlin-stdlib:2.4.21
// org.hibernate.orm:hibernate-core:6.6.53.Final
// org.springframework:spring-core:7.1.0

import com.example.parity.Pool;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.*;
import com.google.protobuf.*;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.*;
import java.util.function.Function;
import kotlin.collections.CollectionsKt;
import kotlin.collections.MapsKt;
import kotlin.collections.SetsKt;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.hibernate.collection.spi.PersistentBag;
import org.hibernate.collection.spi.PersistentMap;
import org.hibernate.collection.spi.PersistentSet;
import org.springframework.util.*;

/** Libraries: writes and takes entries with their values, and prints "equal", "warned" or what went wrong. */
public class LibraryEntries {
    record WithList(List<String> value) {}

    record WithSet(Set<String> value) {}

    record WithMap(Map<String, ?> value) {}

    record WithNested(List<WithList> value) {}

    record WithImmutableList(ImmutableList<String> value) {}

    record WithImmutableMap(ImmutableMap<String, ImmutableSet<String>> value) {}

    record WithMultiValueMap(MultiValueMap<String, String> value) {}

    record WithMessage(Struct value) {}

    record WithMessages(Set<Message> value) {}

    record WithBytes(ByteString value) {}

    record WithJson(JsonNode value) {}

    record WithJsonInside(Map<String, Object> value) {}

    record WithTags(Tags value) {}

    record WithDecimalJson(JsonNode value) {}

    record WithJsonPair(kotlin.Pair<String, JsonNode> value) {}

    record WithMultimap(Multimap<String, String> value) {}

    record WithBiMaps(List<BiMap<String, String>> value) {}

    record WithRange(Object value) {}

    record WithMimeType(MimeType value) {}

    record WithPair(kotlin.Pair<String, List<String>> value) {}

    /** A class without a no-arg constructor, like a Kotlin data class, which is stored with Java serialization. */
    static final class Tags implements Serializable {
        final List<String> names;

        Tags(List<String> names) {
            this.names = names;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Tags tags && new ArrayList<>(names).equals(new ArrayList<>(tags.names));
        }

        @Override
        public int hashCode() {
            return names.size();
        }
    }

    private static TypedSpace space;

    public static void main(String[] args) throws Exception {
        try (Grid grid = Grid.connect(System.getProperty("gridspace.uri"))) {
            space = grid.typedSpace();
            for (List<String> words : List.of(List.<String>of(), List.of("a"), List.of("b", "a", "c"))) {
                collections(words);
                trees(words);
            }
            others();
        }
    }

    private static void collections(List<String> words) throws Exception {
        Map<String, String> pairs = new LinkedHashMap<>();
        words.forEach(word -> pairs.put(word, word + "!"));
        var lists = new LinkedHashMap<String, List<String>>();
        lists.put("Guava list", ImmutableList.copyOf(words));
        lists.put("Guava view", Lists.reverse(new ArrayList<>(words)));
        lists.put("Guava list in a view", Collections.unmodifiableList(ImmutableList.copyOf(words)));
        lists.put("Kotlin list", CollectionsKt.toList(words));
        List<String> built = CollectionsKt.createListBuilder();
        built.addAll(words);
        lists.put("Kotlin buildList", CollectionsKt.build(built));
        lists.put("Hibernate bag", new PersistentBag<>(null, new ArrayList<>(words)));
        lists.put("protobuf list", FieldMask.newBuilder().addAllPaths(words).build().getPathsList());
        for (var each : lists.entrySet()) {
            String name = each.getKey() + words;
            check(name, new WithList(each.getValue()), entry -> new ArrayList<>(entry.value()));
            check(name + " in a record", new WithNested(List.of(new WithList(each.getValue()))), entry -> new ArrayList<>(entry.value().get(0).value()));
            check(name + " in an object", new WithTags(new Tags(each.getValue())), WithTags::value);
        }
        check("Guava set" + words, new WithSet(ImmutableSet.copyOf(words)), WithSet::value);
        check("Guava sorted set" + words, new WithSet(ImmutableSortedSet.copyOf(words)), WithSet::value);
        check("Kotlin set" + words, new WithSet(CollectionsKt.toSet(words)), WithSet::value);
        Set<String> builtSet = SetsKt.createSetBuilder();
        builtSet.addAll(words);
        check("Kotlin buildSet" + words, new WithSet(SetsKt.build(builtSet)), WithSet::value);
        check("Hibernate set" + words, new WithSet(new PersistentSet<>(null, new HashSet<>(words))), WithSet::value);
        check("Guava map" + words, new WithMap(ImmutableMap.copyOf(pairs)), WithMap::value);
        check("Guava bimap" + words, new WithMap(HashBiMap.create(pairs)), WithMap::value);
        check("Kotlin map" + words, new WithMap(MapsKt.toMap(pairs)), WithMap::value);
        check("Hibernate map" + words, new WithMap(new PersistentMap<>(null, pairs)), WithMap::value);
        var row = new LinkedCaseInsensitiveMap<String>();
        row.putAll(pairs);
        check("Spring row" + words, new WithMap(row), WithMap::value);
        var parameters = new LinkedMultiValueMap<String, String>();
        pairs.forEach(parameters::add);
        check("Spring parameters" + words, new WithMap(parameters), WithMap::value);
        check("declared Spring parameters" + words, new WithMultiValueMap(parameters), WithMultiValueMap::value);
        check("declared Guava list" + words, new WithImmutableList(ImmutableList.copyOf(words)), WithImmutableList::value);
        check("declared Guava map" + words, new WithImmutableMap(Maps.toMap(words, word -> ImmutableSet.copyOf(words))), WithImmutableMap::value);
    }

    private static void trees(List<String> words) throws Exception {
        Struct.Builder message = Struct.newBuilder();
        var json = new ObjectMapper().createObjectNode();
        for (String word : words) {
            message.putFields(word, Value.newBuilder().setStringValue(word).build());
            json.putArray(word).add(1).add(2.5).addObject().put("paid", true);
        }
        check("protobuf message" + words, new WithMessage(message.build()), WithMessage::value);
        check("protobuf messages" + words, new WithMessages(Set.of(message.build(), Empty.getDefaultInstance())), WithMessages::value);
        check("protobuf bytes" + words, new WithBytes(ByteString.copyFromUtf8(String.join("", words))), WithBytes::value);
        check("JSON" + words, new WithJson(json), WithJson::value);
        check("JSON in a map" + words, new WithJsonInside(Map.of("body", json)), WithJsonInside::value);
    }

    private static void others() throws Exception {
        var decimal = new ObjectMapper().createObjectNode().put("price", new BigDecimal("12345678901234567890.12"));
        check("other: JSON with a decimal", new WithDecimalJson(decimal), WithDecimalJson::value);
        check("other: JSON with a decimal in a pair", new WithJsonPair(new kotlin.Pair<>("a", decimal)), WithJsonPair::value);
        check("other: Guava multimap", new WithMultimap(ArrayListMultimap.create(ImmutableListMultimap.of("a", "b"))), WithMultimap::value);
        check("other: declared Guava bimaps", new WithBiMaps(List.of(HashBiMap.create(Map.of("a", "b")))), entry -> entry.value().get(0).inverse());
        check("other: Guava range", new WithRange(Range.atLeast(1)), WithRange::value);
        check("other: Spring MIME type", new WithMimeType(MimeType.valueOf("text/plain;charset=UTF-8")), WithMimeType::value);
        check("other: Kotlin pair", new WithPair(new kotlin.Pair<>("a", CollectionsKt.emptyList())), WithPair::value);
    }

    @SuppressWarnings("unchecked")
    private static <T> void check(String name, T entry, Function<T, Object> value) throws Exception {
        String answer;
        try {
            space.write(entry, TypedSpace.FOREVER);
            T taken = space.take(Query.of((Class<T>) entry.getClass()), Duration.ZERO).orElseThrow();
            answer = value.apply(taken).equals(value.apply(entry)) ? "equal" : "came back as " + taken;
        } catch (IllegalArgumentException e) {
            answer = "refused " + e.getMessage();
        } catch (RuntimeException e) {
            answer = e.toString();
        }
        System.out.println(Pool.MARK + name.replace(": ", " ") + ": " + answer);
    }
}
