package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.RefusedClassException;
import org.gridspace.graph.WriteHooks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that forged result streams can neither change the master's objects nor crash its JVM. */
class ForgedResultTest {
    // The stream tags and class kinds, with the numbers that org.gridspace.graph uses.
    private static final int VERSION = 1;
    private static final int END = 0;
    private static final int CLASS = 1;
    private static final int EMPTY = 2;
    private static final int CHANGE = 4;
    private static final int TEXT = 5;
    private static final int LITERAL = 6;
    private static final int FIRST_CLASS = 8;
    private static final int FIELDS = 0;
    private static final int RESOLVED = 1;
    private static final int CUSTOM = 2;
    private static final int RECORD = 4;
    private static final int ARRAY = 6;
    private static final int NUMBERS = 7;
    private static final int SILENT = 127;
    private static final int REFERENCE = 'L';

    /** Objects of the master's program that are never sent to workers. */
    static final class Master {
        static final Settings SETTINGS = new Settings();
        static final long COUNTER = System.nanoTime() | 1;

        private Master() {}
    }

    static final class Settings implements Serializable {
        private static final long serialVersionUID = 1;
        String reportTo = "the owner";

        private Object readResolve() {
            return Master.SETTINGS;
        }
    }

    /** A program whose state is private or mutable, and not serializable. */
    static final class Program {
        private static final PlainSettings SETTINGS = new PlainSettings();
        static long counter = 8; // reading an object at this address would crash the JVM

        private Program() {}
    }

    static final class PlainSettings {
        String reportTo = "the owner";
    }

    static final class Checked implements Serializable {
        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream in) throws InvalidObjectException {
            throw new InvalidObjectException("checked");
        }
    }

    static final class Service {
        final Settings settings = Master.SETTINGS;
    }

    static final class Node {
        Object next;
    }

    private static Object read(byte[] bytes) throws Exception {
        return new UntrustedChannel().read(bytes);
    }

    /** Builds a stream from the items, with the last object as its root. */
    private static byte[] stream(Object... items) {
        var out = new ByteArrayOutputStream();
        out.write(VERSION);
        put(out, List.of(items));
        put(out, List.of(END, 1));
        return out.toByteArray();
    }

    private static void put(ByteArrayOutputStream out, List<?> items) {
        for (Object item : items) {
            if (item instanceof List<?> more) {
                put(out, more);
            } else if (item instanceof String text) {
                out.write(text.length() << 1);
                out.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
            } else {
                out.write((Integer) item);
            }
        }
    }

    /** Describes class 0 as the reference to a static field, and adds one such reference. */
    private static List<Object> constant(String owner, String field) {
        return List.of(
                List.of(CLASS, RESOLVED, "org.gridspace.graph.Constants$Constant", 1, "", 2),
                List.of("owner", REFERENCE, "name", REFERENCE),
                List.of(LITERAL, owner, TEXT, field, FIRST_CLASS, 2, 1));
    }

    private static List<Object> settingsClass() {
        return List.of(CLASS, FIELDS, Settings.class.getName(), 1, "", 1, "reportTo", REFERENCE);
    }

    @Test
    void staticFieldOfTheProgram_isNeitherReadNorChanged() {
        byte[] forged = stream(
                constant(Master.class.getName(), "SETTINGS"), settingsClass(), TEXT, "forged", CHANGE, 1, 2, 0, 1);

        assertThatThrownBy(() -> read(forged)).isInstanceOf(IOException.class).hasMessageContaining("SETTINGS");
        assertThat(Master.SETTINGS.reportTo).isEqualTo("the owner");
    }

    /** The root of this stream is an ordinary string, so the future would complete normally. */
    private static byte[] changeOfTheProgramsSettings() {
        return stream(
                constant(Program.class.getName(), "SETTINGS"),
                List.of(CLASS, FIELDS, PlainSettings.class.getName(), 1, "", 1, "reportTo", REFERENCE),
                List.of(TEXT, "forged", CHANGE, 1, 2, 0, 1),
                List.of(TEXT, "the real result"));
    }

    @Test
    void changeOfAPrivateStaticObject_behindAnOrdinaryResult_isRefused() {
        byte[] forged = changeOfTheProgramsSettings();

        assertThatThrownBy(() -> read(forged))
                .isInstanceOf(RefusedClassException.class)
                .hasMessageContaining("static field SETTINGS");
        assertThat(Program.SETTINGS.reportTo).isEqualTo("the owner");
    }

    @Test
    void changeOfAPrivateStaticObject_whoseClassesAreAccepted_isStillRefused() {
        byte[] forged = changeOfTheProgramsSettings();
        var channel = new UntrustedChannel().accepting("org.gridspace.code.*");

        assertThatThrownBy(() -> channel.read(forged))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("may change only");
        assertThat(Program.SETTINGS.reportTo).isEqualTo("the owner");
    }

    @Test
    void mutablePrimitiveStaticField_isRefusedByEveryReader() {
        byte[] forged = stream(constant(Program.class.getName(), "counter"));
        var accepting = new UntrustedChannel().accepting("org.gridspace.code.*");

        assertThatThrownBy(() -> read(forged))
                .isInstanceOf(RefusedClassException.class)
                .hasMessageContaining("static field counter");
        assertThatThrownBy(() -> accepting.read(forged))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no constant counter");
        assertThatThrownBy(() -> ObjectGraph.read(forged, getClass().getClassLoader(), ReadHooks.TRUSTING))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no constant counter");
        assertThat(Program.counter).isEqualTo(8);
    }

    /** Describes the next class as a stand-in that names a static field, and applies it to the last object. */
    private static List<Object> valueOf(String field, int classNumber) {
        return List.of(
                List.of(CLASS, RESOLVED, "org.gridspace.graph.StaticValue", 1, "", 2),
                List.of("copy", REFERENCE, "fields", REFERENCE),
                List.of(TEXT, field, FIRST_CLASS + classNumber, 2, 1));
    }

    record Token(String text) {
        static final Token KEY = new Token("secret");
    }

    @Test
    void constantOfTheProgram_isReachedOnlyWithItsWholeState() throws Exception {
        List<Object> type = List.of(CLASS, RECORD, Token.class.getName(), 1, "", 1, "text", REFERENCE);
        List<Object> name = valueOf(Token.class.getName() + "#KEY", 1);

        assertThat(read(stream(type, TEXT, "guess", FIRST_CLASS, 1, name))).isEqualTo(new Token("guess"));
        assertThat(read(stream(type, TEXT, "secret", FIRST_CLASS, 1, name))).isSameAs(Token.KEY);
    }

    @Test
    void mutableConstantOfTheProgram_isNotReachedWithItsWholeState() throws Exception {
        byte[] forged = stream(
                List.of(CLASS, FIELDS, PlainSettings.class.getName(), 1, "", 1, "reportTo", REFERENCE),
                List.of(TEXT, "the owner", FIRST_CLASS, 1),
                valueOf(Program.class.getName() + "#SETTINGS", 1));

        assertThat(read(forged)).isInstanceOf(PlainSettings.class).isNotSameAs(Program.SETTINGS);
    }

    @Test
    void singletonFromReadResolve_isNotChanged() {
        byte[] forged = stream(settingsClass(), FIRST_CLASS, 0, TEXT, "forged", CHANGE, 0, 2, 0, 1);

        assertThatThrownBy(() -> read(forged)).isInstanceOf(IOException.class).hasMessageContaining("may change only");
        assertThat(Master.SETTINGS.reportTo).isEqualTo("the owner");
    }

    @Test
    void primitiveStaticField_isNotTakenForAnAddress() {
        byte[] forged = stream(constant(Master.class.getName(), "COUNTER"));

        assertThatThrownBy(() -> read(forged)).isInstanceOf(IOException.class).hasMessageContaining("COUNTER");
        assertThatThrownBy(() -> ObjectGraph.read(forged, getClass().getClassLoader(), ReadHooks.TRUSTING))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("COUNTER");
    }

    @ParameterizedTest
    @CsvSource({
        "java.util.concurrent.TimeUnit, $VALUES",
        "java.time.format.DateTimeTextProvider, CACHE",
        "java.lang.Long, MAX_VALUE",
        "java.util.Locale, defaultLocale",
        "java.util.ArrayList, size"
    })
    void fieldOfTheJdkThatIsNoImmutableConstant_isRefused(String owner, String field) {
        assertThatThrownBy(() -> read(stream(constant(owner, field))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(field);
        assertThat(TimeUnit.values()).doesNotContainNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.lang.String",
                "java.lang.Class",
                "java.lang.StringBuilder",
                "java.lang.RuntimeException",
                "java.util.HashMap",
                "org.gridspace.code.ForgedResultTest$Checked"
            })
    void classAnnouncedAsPlainFields_cannotSkipItsReadObject(String name) {
        for (int kind : new int[] {FIELDS, SILENT}) {
            assertThatThrownBy(() -> read(stream(CLASS, kind, name, 0, FIRST_CLASS)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(name);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"java.math.BigInteger", "java.lang.StringBuilder", "org.gridspace.code.ForgedResultTest$Checked"
            })
    void classAnnouncedWithoutItsOwnPart_cannotSkipItsReadObject(String name) {
        assertThatThrownBy(() -> read(stream(CLASS, CUSTOM, name, 0, FIRST_CLASS)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(name);
    }

    @Test
    void fieldThatIsNotTransient_isNotTakenFromANewObject() throws Exception {
        byte[] forged = stream(
                List.of(CLASS, RESOLVED, "org.gridspace.graph.Anew", 1, "", 3),
                List.of("type", REFERENCE, "owner", REFERENCE, "field", REFERENCE),
                List.of(LITERAL, Service.class.getName(), TEXT, "settings", FIRST_CLASS, 2, 2, 1));

        assertThat(read(forged)).isNull();
    }

    @Test
    void url_isRefusedUnlessItIsAccepted() throws Exception {
        Object url = URI.create("http://127.0.0.1/marker").toURL();

        assertThatThrownBy(() -> new UntrustedChannel().send(url))
                .isInstanceOf(RefusedClassException.class)
                .hasMessageContaining("acceptResults(\"java.net.URL\")");
        assertThat(new UntrustedChannel().accepting("java.net.URL").send(url)).hasToString(url.toString());
    }

    /** The streams declare two gigabytes, which neither reader may allocate. */
    @Test
    void sizeThatExceedsTheContent_isRejectedByBothReaders() {
        List<Integer> huge = List.of(0xfe, 0xff, 0xff, 0xff, 0x07);
        List<Object> bytes = List.of(CLASS, NUMBERS, "[B", 0, FIRST_CLASS, 1, 0);
        List<byte[]> streams = List.of(
                stream(CLASS, NUMBERS, "[J", 0, FIRST_CLASS, huge),
                stream(CLASS, ARRAY, "[Ljava.lang.Object;", 0, FIRST_CLASS, huge),
                stream(
                        bytes,
                        List.of(CLASS, RESOLVED, "org.gridspace.graph.Bytes", 1, "", 3),
                        List.of("capacity", (int) 'I', "isDirect", (int) 'Z', "bytes", REFERENCE),
                        List.of(FIRST_CLASS + 1, huge, 1, 1)),
                stream(
                        bytes,
                        List.of(CLASS, RESOLVED, "org.gridspace.graph.Picture", 1, "", 4),
                        List.of("width", (int) 'I', "height", (int) 'I', "type", (int) 'I', "pixels", REFERENCE),
                        List.of(FIRST_CLASS + 1, huge, 2, 2, 1)));
        for (byte[] forged : streams) {
            assertThatThrownBy(() -> read(forged))
                    .isInstanceOf(IOException.class)
                    .hasMessageFindingMatch("2147483646|1073741823");
            assertThatThrownBy(() -> ObjectGraph.read(forged, getClass().getClassLoader(), ReadHooks.TRUSTING))
                    .isInstanceOf(IOException.class)
                    .hasMessageFindingMatch("2147483646|1073741823");
        }
    }

    @Test
    void objectThatNeverGetsItsContent_isRefused() {
        assertThatThrownBy(() -> read(stream(CLASS, CUSTOM, "java.math.BigInteger", 1, "", 0, EMPTY, 0)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no content");
    }

    @Test
    void immutableConstantsOfTheJdk_keepTheirIdentity() throws Exception {
        for (Object constant : List.of(Optional.empty(), OptionalInt.empty(), DateTimeFormatter.ISO_DATE)) {
            assertThat(read(ObjectGraph.write(constant, WriteHooks.PLAIN))).isSameAs(constant);
        }
    }

    @Test
    void honestCycles_arrive() throws Exception {
        var first = new Node();
        var list = new ArrayList<Object>();
        first.next = new Object[] {first, list};
        list.add(first);

        Node copy = (Node) read(ObjectGraph.write(first, WriteHooks.PLAIN));

        assertThat((Object[]) copy.next).containsExactly(copy, List.of(copy));
    }
}
