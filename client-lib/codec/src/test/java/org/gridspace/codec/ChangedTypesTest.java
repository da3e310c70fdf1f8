package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.testkit.CompiledSources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a value whose declared type has changed arrives equal or not at all, for each ordered pair of types and each
 * place in an entry. Each type has its own version of the classes, and renaming them in the bytes changes the version.
 */
class ChangedTypesTest {
    private static final long SEED = Long.getLong("seed", 20270104);

    private static final List<Class<?>> TYPES = List.of(
            boolean.class,
            byte.class,
            short.class,
            char.class,
            int.class,
            long.class,
            float.class,
            double.class,
            Boolean.class,
            Byte.class,
            Short.class,
            Character.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            String.class,
            BigInteger.class,
            BigDecimal.class,
            TimeUnit.class);

    /** PLAIN stands for the type, and BOXED for its wrapper. Each entry class returns the value from {@code get}. */
    private static final String SOURCE = """
            import java.util.*;
            import java.util.function.*;
            public class VERSION implements BiFunction<String, Object, Object> {
                interface Has extends Supplier<Object> {}
                record Inner(PLAIN cents) {}
                record Box<T>(T held) {}
                static class Bean implements java.io.Serializable { PLAIN cents; }
                record Top(PLAIN cents) implements Has { public Object get() { return cents; } }
                public static class Standard implements net.jini.core.entry.Entry, Has {
                    public BOXED cents;
                    public Object get() { return cents; }
                }
                record InRecord(List<Inner> all) implements Has { public Object get() { return all.get(0).cents; } }
                record InObject(Bean bean) implements Has { public Object get() { return bean.cents; } }
                record InArray(PLAIN[] cents) implements Has { public Object get() { return cents[0]; } }
                record InView(List<? extends BOXED> cents) implements Has { public Object get() { return cents.get(0); } }
                record InSet(Set<BOXED> cents) implements Has { public Object get() { return cents.toArray()[0]; } }
                record InKey(SortedMap<BOXED, String> cents) implements Has {
                    public Object get() { return cents.firstKey(); }
                }
                record Deep(Map<String, Optional<Box<BOXED>[]>> cents) implements Has {
                    public Object get() { return cents.get("a").get()[0].held; }
                }
                @SuppressWarnings("unchecked")
                public Object apply(String place, Object any) {
                    BOXED value = (BOXED) any;
                    switch (place) {
                        case "Top": return new Top(value);
                        case "Standard": var entry = new Standard(); entry.cents = value; return entry;
                        case "InRecord": return new InRecord(List.of(new Inner(value)));
                        case "InObject": var bean = new Bean(); bean.cents = value; return new InObject(bean);
                        case "InArray": return new InArray(new PLAIN[] {value});
                        case "InView": return new InView(Collections.unmodifiableList(Arrays.asList(value)));
                        case "InSet": return new InSet(Set.of(value));
                        case "InKey": return new InKey(new TreeMap<>(Map.of(value, "a")));
                        default: return new Deep(Map.of("a", Optional.of(new Box[] {new Box<>(value)})));
                    }
                }
            }
            """;

    private static URLClassLoader loader;

    private final EntryCodec codec = new EntryCodec(CodecWarnings.NONE);

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        Path sources = Files.createDirectory(folder.resolve("sources"));
        for (Class<?> type : TYPES) {
            Files.writeString(
                    sources.resolve(version(type) + ".java"),
                    SOURCE.replace("VERSION", version(type))
                            .replace("PLAIN", type.getName())
                            .replace("BOXED", boxed(type).getName()));
        }
        Path classes = CompiledSources.of(sources, folder.resolve("classes")).classes();
        loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, ChangedTypesTest.class.getClassLoader());
    }

    @AfterAll
    static void closeLoader() throws Exception {
        loader.close();
    }

    private static String version(Class<?> type) {
        return "Version" + (10 + TYPES.indexOf(type));
    }

    private static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Top", "Standard", "InRecord", "InObject", "InArray", "InView", "InSet", "InKey", "Deep"})
    @SuppressWarnings("unchecked")
    void unpack_valueOfAChangedType_arrivesEqualOrNamesTheFieldAndBothTypes(String place) throws Exception {
        var random = new Random(SEED);
        for (Class<?> from : TYPES) {
            var writer = (BiFunction<String, Object, Object>)
                    loader.loadClass(version(from)).getConstructor().newInstance();
            for (Object value : samples(boxed(from), random)) {
                PackedEntry packed = codec.packObject(writer.apply(place, value));
                for (Class<?> to : TYPES) {
                    codec.typeOf(loader.loadClass(version(to) + "$" + place));
                    check(renamed(packed, version(from), version(to)), value, from, to);
                }
            }
        }
    }

    private void check(PackedEntry packed, Object value, Class<?> from, Class<?> to) {
        String what = "seed " + SEED + ": " + value + " from " + from + " to " + to;
        Object expected = equalValue(value, boxed(to));
        try {
            Object found = ((Supplier<?>) codec.unpackObject(packed)).get();
            assertThat(found).as(what).isInstanceOf(boxed(to)).isEqualTo(expected);
        } catch (UnusableEntryException e) {
            assertThat(expected).as(what + ": " + e.nestedExceptions[0]).isNull();
            assertThat(e.nestedExceptions[0].getMessage().toLowerCase(Locale.ROOT))
                    .as(what)
                    .contains("'cents'", shortName(from), shortName(to));
        }
    }

    private static String shortName(Class<?> type) {
        return MethodType.methodType(type).unwrap().returnType().getSimpleName().toLowerCase(Locale.ROOT);
    }

    private static PackedEntry renamed(PackedEntry packed, String from, String to) {
        EntryType.Level level = packed.type().levels().get(0);
        List<EntryType.Field> fields = level.fields().stream()
                .map(field -> new EntryType.Field(field.name(), field.typeName().replace(from, to)))
                .toList();
        return new PackedEntry(
                new EntryType(List.of(new EntryType.Level(level.className().replace(from, to), fields))),
                new String(packed.fields(), StandardCharsets.ISO_8859_1)
                        .replace(from, to)
                        .getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the value that must arrive, or null if none may. Unlike the codec, this parses the value's exact digits. */
    private static Object equalValue(Object value, Class<?> type) {
        if (type.isInstance(value)) {
            return value;
        }
        if (!(value instanceof Number number)) {
            return null;
        }
        boolean isBinary = value instanceof Float || value instanceof Double;
        if (isBinary && (!Double.isFinite(number.doubleValue()) || number.doubleValue() == 0)) {
            Object same = parse(value.toString(), type);
            if (same instanceof Float || same instanceof Double || number.doubleValue() != 0) {
                return same;
            }
        }
        BigDecimal exact = exact(number);
        boolean isWhole = exact.stripTrailingZeros().scale() <= 0;
        if (isBinary && type == BigDecimal.class && !isWhole) {
            return exact.equals(new BigDecimal(value.toString()).stripTrailingZeros()) ? exact : null;
        }
        Number parsed = parse(isWhole ? exact.toBigInteger().toString() : exact.toPlainString(), type);
        boolean isInfinite =
                (parsed instanceof Float || parsed instanceof Double) && Double.isInfinite(parsed.doubleValue());
        return parsed != null && !isInfinite && exact(parsed).compareTo(exact) == 0 ? parsed : null;
    }

    private static BigDecimal exact(Number number) {
        return number instanceof Float || number instanceof Double
                ? new BigDecimal(number.doubleValue())
                : new BigDecimal(number.toString());
    }

    private static Number parse(String text, Class<?> type) {
        try {
            return switch (type.getSimpleName()) {
                case "Byte" -> Byte.valueOf(text);
                case "Short" -> Short.valueOf(text);
                case "Integer" -> Integer.valueOf(text);
                case "Long" -> Long.valueOf(text);
                case "Float" -> Float.valueOf(text);
                case "Double" -> Double.valueOf(text);
                case "BigInteger" -> new BigInteger(text);
                case "BigDecimal" -> new BigDecimal(text);
                default -> null;
            };
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static List<?> samples(Class<?> type, Random random) {
        if (!Number.class.isAssignableFrom(type)) {
            return List.<Object>of(true, false, '7', '\0', "7", "", "DAYS", "true", TimeUnit.DAYS, TimeUnit.NANOSECONDS)
                    .stream()
                    .filter(type::isInstance)
                    .toList();
        }
        var texts = new ArrayList<>(
                List.of("0", "-0.0", "990", "990.00", "0.1", "0.5", "NaN", "-Infinity", "1e39", "1e400", "4.9e-324"));
        for (int bits : new int[] {7, 15, 24, 31, 53, 63}) {
            BigInteger limit = BigInteger.ONE.shiftLeft(bits);
            for (BigInteger near : List.of(limit.subtract(BigInteger.ONE), limit, limit.add(BigInteger.ONE))) {
                texts.addAll(List.of(near.toString(), near.negate().toString()));
            }
            texts.add(Long.toString(random.nextLong() >> 63 - bits));
            texts.add(Double.toString((random.nextLong() >> 63 - bits) / 8.0));
        }
        return texts.stream()
                .map(text -> parse(text, type))
                .filter(type::isInstance)
                .distinct()
                .toList();
    }
}
