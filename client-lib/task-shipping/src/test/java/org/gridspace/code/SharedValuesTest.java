package org.gridspace.code;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ObjectInputStream;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.ProcessLocalTypes;
import org.gridspace.task.heap.SharedReference;
import org.gridspace.task.sync.GridQueue;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.task.sync.GridSemaphore;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.allow.DeserializationHookPolicy;
import org.gridspace.travel.allow.ResultAllowList;
import org.gridspace.travel.allow.SerialStreamFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedValuesTest {
    /** Not serializable, like most classes. */
    static final class Part {
        String name;
        Part whole;
        final List<Part> parts = new ArrayList<>();
        Path file;
    }

    static final class Foreign {}

    /** A wheel with one spoke, as release 95a6a2da stored it. */
    private static final byte[] STORED_WHEEL = Base64.getMimeDecoder().decode("""
            rO0ABXNyABlvcmcuZ3JpZHNwYWNlLnBhcmNlbC5Db3B5AAAAAAAAAAEDAAFMAAR0eXBldAASTGphdmEvbGFuZy9TdHJpbmc7eHB0
            AChvcmcuZ3JpZHNwYWNlLmNvZGUuU2hhcmVkVmFsdWVzVGVzdCRQYXJ0dwQAAAAMcQB+AAN0AARuYW1ldAAFd2hlZWxxAH4AA3QA
            BXdob2xlcHEAfgADdAAFcGFydHNzcgAeb3JnLmdyaWRzcGFjZS5wYXJjZWwuQ29udGFpbmVyAAAAAAAAAAEDAAFMAAR0eXBldAAR
            TGphdmEvbGFuZy9DbGFzczt4cHZyABNqYXZhLnV0aWwuQXJyYXlMaXN0eIHSHZnHYZ0DAAFJAARzaXpleHB3BAAAAAFzcQB+AABx
            AH4AA3cEAAAADHEAfgADcQB+AARwcQB+AANxAH4ABnEAfgACcQB+AANxAH4AB3NxAH4ACHEAfgAMdwQAAAAAeHEAfgADdAAEZmls
            ZXNyABpvcmcuZ3JpZHNwYWNlLnBhcmNlbC5OYW1lZAAAAAAAAAABAgACTAAHY29udGVudHQAEkxqYXZhL2xhbmcvT2JqZWN0O0wA
            BGtpbmR0ACFMb3JnL2dyaWRzcGFjZS9wYXJjZWwvTmFtZWQkS2luZDt4cHQACXNwb2tlLm9ian5yAB9vcmcuZ3JpZHNwYWNlLnBh
            cmNlbC5OYW1lZCRLaW5kAAAAAAAAAAASAAB4cgAOamF2YS5sYW5nLkVudW0AAAAAAAAAABIAAHhwdAAEUEFUSHh4cQB+AANxAH4A
            D3B4
            """);

    private static final ResultAllowList NO_PROGRAM = new ResultAllowList(
            new DeserializationHookPolicy(type -> false, ClassPatterns.NONE),
            Set.of(),
            SharedValuesTest.class.getClassLoader());

    private final SharedValues values =
            new SharedValues(Set.of(Part.class.getName()), SharedValuesTest.class.getClassLoader());

    @Test
    void value_ofTheJdk_comesBack() {
        Map<String, List<Integer>> value = new HashMap<>(Map.of("a", List.of(1, 2)));
        assertThat(values.read(values.write(value))).isEqualTo(value);
    }

    @Test
    void value_ofPlainClassesThatKnowEachOther_comesBack() {
        var whole = new Part();
        whole.name = "wheel";
        var spoke = new Part();
        spoke.whole = whole;
        spoke.file = Path.of("spoke.obj");
        whole.parts.add(spoke);

        assertIsWheel((Part) values.read(values.write(whole)));
    }

    @Test
    void value_storedByAnEarlierRelease_isRead() {
        assertIsWheel((Part) values.read(STORED_WHEEL));
    }

    @Test
    void value_storedByAnEarlierRelease_isFilteredToo() {
        var strict = new SharedValues(Set.of(), SharedValuesTest.class.getClassLoader());
        assertThatThrownBy(() -> strict.read(STORED_WHEEL)).hasMessageContaining(Part.class.getName());
    }

    @Test
    void value_storedByAnEarlierReleaseWithAnotherField_isRefused() {
        byte[] stored =
                new String(STORED_WHEEL, ISO_8859_1).replace("whole", "owner").getBytes(ISO_8859_1);
        assertThatThrownBy(() -> values.read(stored)).hasMessageContainingAll("[owner]", "@FormerName");
    }

    /** Programs of the level 3 release read no other form from an object that is shared by name. */
    @Test
    void value_thatIsSerializable_usesJavaSerialization() throws Exception {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(values.write(List.of(1, "a"))))) {
            assertThat(in.readObject()).isEqualTo(List.of(1, "a"));
        }
    }

    private static void assertIsWheel(Part read) {

        assertThat(read.name).isEqualTo("wheel");
        assertThat(read.parts).singleElement().satisfies(part -> {
            assertThat(part.whole).isSameAs(read);
            assertThat(part.file).isEqualTo(Path.of("spoke.obj"));
        });
    }

    @Test
    void value_ofAnotherClass_isNotMade() {
        byte[] bytes = values.write(new Foreign());
        assertThatThrownBy(() -> values.read(bytes))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Foreign");
    }

    @Test
    void value_ofAJob_isReadInFullOnlyWithTheJobsKey() throws Exception {
        var master = SharedValues.ofJob(NO_PROGRAM, new TaskDataKey(new byte[] {1}));
        Object url = URI.create("file:/marker").toURL();

        assertThat(master.read(master.seal(master.write(url)))).hasToString("file:/marker");
        for (SharedValues other : List.of(values, SharedValues.ofJob(NO_PROGRAM, new TaskDataKey(new byte[] {2})))) {
            assertThatThrownBy(() -> master.read(other.seal(other.write(url))))
                    .hasMessageContaining("acceptResults(\"java.net.URL\")");
        }
    }

    @Test
    void value_thatCantLeaveItsProcess_isRefusedWithWhatToDo() {
        assertThatThrownBy(() -> values.write(new Thread()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("java.lang.Thread", "Share its underlying data");
    }

    @Test
    void remedy_forWhatATaskTakesAlong_isThereForLocksOnly() {
        assertThat(ProcessLocalTypes.remedyFor(new ReentrantLock()))
                .get()
                .asString()
                .contains("GridReadWriteLock");
        assertThat(ProcessLocalTypes.remedyFor(new AtomicInteger()))
                .get()
                .asString()
                .contains("GridAtomicLong");
        assertThat(ProcessLocalTypes.remedyFor(new ConcurrentHashMap<>())).isEmpty();
        assertThat(ProcessLocalTypes.remedyFor("text")).isEmpty();
    }

    @Test
    void filter_ofWhatStandsForASharedObject_letsItIn() {
        assertThat(SerialStreamFilter.allows(NO_PROGRAM, SharedReference.class)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(classes = {GridSemaphore.class, GridQueue.class, GridReadWriteLock.class, Cell.class})
    void filter_ofTheGridsSynchronizers_letsThemIn(Class<?> type) {
        assertThat(SerialStreamFilter.allows(NO_PROGRAM, type)).isTrue();
    }

    /** Otherwise a program that captures a grid synchronizer would get a false warning that its fields are copied. */
    @ParameterizedTest
    @ValueSource(
            classes = {GridSemaphore.class, GridQueue.class, GridReadWriteLock.class, GridReadWriteLock.WriteLock.class
            })
    void fields_ofTheGridsSynchronizers_holdNothingForOneProcess(Class<?> type) {
        assertThat(type.getDeclaredFields())
                .filteredOn(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .isNotEmpty()
                .noneMatch(field -> field.getType().getName().startsWith("java.util.concurrent."));
    }
}
