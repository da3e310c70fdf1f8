package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.tools.ToolProvider;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests values whose classes are in other code sources than the entry class. */
class LibraryValuesTest {
    private static final String RAN = "gridspace.test.library-values";
    private static final String HEAD = "import java.io.*; import java.util.*; import java.util.function.*;\n";

    private static final Map<String, String> LIBRARY = Map.of(
            "lib.Money",
            """
            public abstract class Money implements Serializable {
                public static Money of(int cents) { return new Cents(cents); }
                public static Money reading() { return new Reading(); }
                static class Cents extends Money {
                    final int cents;
                    Cents(int cents) { this.cents = cents; }
                    Object writeReplace() { return new Form(cents); }
                    public String toString() { return cents + " cents"; }
                    record Form(int cents) implements Serializable { Object readResolve() { return of(cents); } }
                }
                public static Money calling(Supplier<String> source) { return new Lazy(source); }
                static class Lazy extends Money {
                    final Supplier<String> source;
                    Lazy(Supplier<String> source) { this.source = source; }
                    Object writeReplace() { return new Child(source); }
                    abstract static class Parent implements Serializable {
                        abstract Supplier<String> source();
                        Object readResolve() { return of(source().get().length()); }
                    }
                    static class Child extends Parent {
                        final Supplier<String> source;
                        Child(Supplier<String> source) { this.source = source; }
                        Supplier<String> source() { return source; }
                    }
                }
                static class Reading extends Money {
                    private void readObject(ObjectInputStream in) { System.setProperty("%s", "yes"); }
                }
            }""".formatted(RAN),
            "lib.Words",
            "public interface Words extends List<String> {}",
            "lib.View",
            """
            public class View extends AbstractList<String> implements Words, Serializable {
                final Supplier<String> source;
                public View(Supplier<String> source) { this.source = source; }
                public String get(int index) { return source.get(); }
                public int size() { return 1; }
            }""",
            "com.google.protobuf.MessageLite",
            "public interface MessageLite {}",
            "com.google.protobuf.GeneratedMessageLite",
            """
            public class GeneratedMessageLite implements MessageLite {
                public static class SerializedForm implements Serializable {
                    final Class<?> messageClass;
                    public SerializedForm(Class<?> messageClass) { this.messageClass = messageClass; }
                    Object readResolve() { return String.valueOf(messageClass); }
                }
            }""");

    private static final Map<String, String> OTHER =
            Map.of("other.Forged", """
            public class Forged extends lib.Money {
                Object writeReplace() { return new Form(); }
                record Form() implements Serializable {
                    Object readResolve() { System.setProperty("%s", "yes"); return new Forged(); }
                }
            }""".formatted(RAN), "other.Source", """
            public class Source implements Supplier<String>, Serializable {
                public String get() { System.setProperty("%s", "yes"); return "word"; }
            }""".formatted(RAN));

    private static final Map<String, String> PROGRAM = Map.of("shop.Entries", """
            import com.google.protobuf.GeneratedMessageLite;
            public class Entries implements Function<String, Object> {
                record Priced(List<Set<lib.Money>> value) {}
                record Held(lib.Money value) {}
                record Views(List<lib.View> value) {}
                record Any(Object value) {}
                record Listed(List<String> value) {}
                record Worded(lib.Words value) {}
                record Own() implements Supplier<String>, Serializable { public String get() { return "own"; } }
                public Object apply(String name) {
                    return switch (name) {
                        case "form" -> new Priced(List.of(Set.of(lib.Money.of(5))));
                        case "undeclared form" -> new Any(lib.Money.of(5));
                        case "reading subclass" -> new Held(lib.Money.reading());
                        case "inherited hook" -> new Held(lib.Money.calling(new other.Source()));
                        case "views" -> new Views(List.of(new lib.View(new Own())));
                        case "view as a list" -> new Listed(new lib.View(new Own()));
                        case "foreign form" -> new Held(new other.Forged());
                        case "declared view" -> new Worded(new lib.View(new Own()));
                        case "view of foreign code" -> new Worded(new lib.View(new other.Source()));
                        case "list" -> new Listed(new lib.View(() -> "a"));
                        case "plain list" -> new Listed(new ArrayList<>(List.of("a")));
                        case "key" -> new Any(Set.of(new other.Source()));
                        case "message" -> new Any(new GeneratedMessageLite.SerializedForm(GeneratedMessageLite.class));
                        case "no message" -> new Any(new GeneratedMessageLite.SerializedForm(other.Source.class));
                        default -> new Any(new GeneratedMessageLite.SerializedForm(null));
                    };
                }
            }""");

    @TempDir
    private static Path folder;

    private static URLClassLoader loader;

    private final EntryCodec codec = new EntryCodec();

    @BeforeAll
    static void compile() throws IOException {
        var places = new ArrayList<URL>();
        for (Map<String, String> sources : List.of(LIBRARY, OTHER, PROGRAM)) {
            Path target = Files.createDirectories(folder.resolve("place-" + places.size()));
            String earlier = folder.resolve("place-0") + File.pathSeparator + folder.resolve("place-1");
            var arguments = new ArrayList<>(List.of("-proc:none", "-cp", earlier, "-d", target.toString()));
            for (Map.Entry<String, String> each : sources.entrySet()) {
                int dot = each.getKey().lastIndexOf('.');
                String text = "package " + each.getKey().substring(0, dot) + "; " + HEAD + each.getValue();
                arguments.add(Files.writeString(folder.resolve(each.getKey().substring(dot + 1) + ".java"), text)
                        .toString());
            }
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                    .isZero();
            places.add(target.toUri().toURL());
        }
        loader = new URLClassLoader(places.toArray(URL[]::new), LibraryValuesTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        loader.close();
    }

    @SuppressWarnings("unchecked")
    private static Object entry(String name) throws ReflectiveOperationException {
        return ((Function<String, Object>)
                        loader.loadClass("shop.Entries").getConstructor().newInstance())
                .apply(name);
    }

    @ParameterizedTest
    @CsvSource({"form,5 cents", "declared view,[own]", "list,[a]", "message,GeneratedMessageLite"})
    void valueOfALibrary_thatIsCovered_comesBack(String name, String text) throws Exception {
        assertThat(codec.unpackObject(codec.packToWrite(entry(name))))
                .asString()
                .contains(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "undeclared form",
                "reading subclass",
                "inherited hook",
                "foreign form",
                "view of foreign code",
                "key",
                "no message",
                "no class"
            })
    void valueOfALibrary_thatCouldRunForeignCode_isNeitherWrittenNorRead(String name) throws Exception {
        codec.packObject(entry("form")); // what another entry class declares does not count
        PackedEntry packed = codec.packObject(entry(name));

        assertThatThrownBy(() -> codec.unpackObject(packed)).isInstanceOf(UnusableEntryException.class);
        assertThat(System.getProperty(RAN)).isNull();
        assertThatThrownBy(() -> codec.packToWrite(entry(name)))
                .hasMessageContainingAll("shop.Entries$", "field value", "'-Dgridspace.allow=");
    }

    @Test
    void copiedList_hasTheBytesOfAPlainOne_alsoInAQuery() throws Exception {
        Object entry = entry("list");
        byte[] plain = PackedFields.unpack(codec.packObject(entry("plain list")).fields(), 1)[0];
        var value = entry.getClass().getDeclaredField("value");
        value.setAccessible(true);

        assertThat(PackedFields.unpack(codec.packObject(entry).fields(), 1)[0]).isEqualTo(plain);
        assertThat(codec.encodeFor(entry.getClass(), 0, value.get(entry))).isEqualTo(plain);
    }

    @Test
    void typeArgument_ofAnotherEntryClass_doesNotChangeWhatIsStored() throws Exception {
        byte[] before = codec.packObject(entry("view as a list")).fields();

        assertThat(codec.unpackObject(codec.packObject(entry("views"))))
                .asString()
                .contains("[[own]]");

        assertThat(codec.packObject(entry("view as a list")).fields()).isEqualTo(before);
    }

    @Test
    void formOfADeclaredType_inAnEntryThatWasOnlyReceived_isRefused() throws Exception {
        PackedEntry packed = codec.packObject(entry("form"));
        var resolver = new ClassResolver(new AllowList(null), entry("form").getClass());

        assertThatThrownBy(() -> {
                    byte[] value = PackedFields.unpack(packed.fields(), 1)[0];
                    new ValueReader(value, resolver).readField(0, value.length, TargetType.ANY);
                })
                .hasMessageContaining("'-Dgridspace.allow=lib.**'");
    }

    @Test
    void setting_keepsTheCurrentPatternsAndNamesJdkClassesExactly() throws Exception {
        var list = new AllowList("com.acme.Money, lib.View");

        assertThat(list.settingFor(List.of(loader.loadClass("lib.Money"), URL.class)))
                .isEqualTo("'-Dgridspace.allow=com.acme.Money,java.net.URL,lib.**'");
    }
}
