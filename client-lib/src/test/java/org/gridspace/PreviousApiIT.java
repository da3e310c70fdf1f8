package org.gridspace;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.testkit.ArchitectureRules;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares the client library with that of the previous release, using japicmp. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1_800) // may have to build the previous release first
class PreviousApiIT {
    /** Matches the types of the packages in which programs may link to every public type. */
    private static final String IN_FROZEN_PACKAGE =
            "org\\.gridspace\\.(annotation|grid|task|task\\.sync|junit|failure|client|discovery|job)\\.[^.]+";

    /** The frozen packages, and the classes that woven bytecode, JVM options or a manual name. */
    private static final Pattern LINKED_BY_PROGRAMS = Pattern.compile(IN_FROZEN_PACKAGE + "|org\\.gridspace\\.("
            + "task\\.heap\\.(SharedMemory|Woven|Hollow|HeapObject|BareObject|HeapFailure(\\$Reason)?)"
            + "|weaving\\.Agent|keys\\.GridSockets)");

    private List<String> previousJars = List.of();
    private List<String> currentJars = List.of();
    private List<JApiClass> compared = List.of();

    @BeforeAll
    @Timeout(1_800)
    void compareWithPreviousRelease() throws IOException {
        try (Stream<Path> jars = Files.list(PreviousRelease.dist().resolve("lib"))) {
            previousJars = jars.map(Path::toString)
                    .filter(name -> name.endsWith(".jar"))
                    .toList();
        }
        currentJars = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
        compared = compare(previousJars, currentJars);
    }

    @Test
    void releasedTypes_inThisRelease_areBinaryAndSourceCompatible() {
        assertThat(compared)
                .extracting(JApiClass::getFullyQualifiedName)
                .contains("org.gridspace.task.sync.GridMap", "org.gridspace.task.heap.SharedMemory")
                .hasSizeGreaterThan(150);
        assertThat(releasedTypes())
                .contains("org.gridspace.client.Claim", "org.gridspace.client.Write", "org.gridspace.client.Schedule");
        List<JApiClass> broken = incompatible(compared);
        assertThat(broken).withFailMessage(() -> report(broken)).isEmpty();
    }

    /** Shows that the comparison can fail. */
    @Test
    void comparison_withACopyOfTheReleaseThatLacksAType_findsThatType(@TempDir Path folder) throws IOException {
        Path jar = clientJars(previousJars).get(0).getFile().orElseThrow().toPath();
        Path copy = Files.copy(jar, folder.resolve(jar.getFileName()));
        try (FileSystem content = FileSystems.newFileSystem(copy)) {
            Files.delete(content.getPath("org/gridspace/task/sync/GridMap.class"));
        }
        List<String> damaged = previousJars.stream()
                .map(name -> name.equals(jar.toString()) ? copy.toString() : name)
                .toList();

        assertThat(incompatible(compare(previousJars, damaged)))
                .extracting(JApiClass::getFullyQualifiedName)
                .contains("org.gridspace.task.sync.GridMap");
    }

    /** An entry class with different fields never matches, so new data goes into a new entry class. */
    @Test
    void gridsOwnEntries_haveTheFieldsThatTheyHad() throws Exception {
        int entries = 0;
        try (URLClassLoader release = PreviousRelease.classes()) {
            Class<?> entry = release.loadClass(Entry.class.getName());
            for (JApiClass type : compared) {
                String name = type.getFullyQualifiedName();
                // The JUnit extension cannot be loaded, because a release does not contain JUnit.
                boolean isLoadable = type.getChangeStatus() != JApiChangeStatus.NEW && !name.contains(".junit.");
                if (isLoadable && entry.isAssignableFrom(release.loadClass(name))) {
                    Class<?> current = Class.forName(name, false, getClass().getClassLoader());
                    assertThat(fields(current)).as(name).isEqualTo(fields(release.loadClass(name)));
                    entries++;
                }
            }
        }
        assertThat(entries).isGreaterThan(8);
    }

    /** A program may have stored a task's failure, whose causes include exceptions that are not public. */
    @Test
    void causesOfFailures_serializedByThePreviousRelease_canBeRead() throws Exception {
        try (URLClassLoader release = PreviousRelease.classes()) {
            var refusal = release.loadClass("org.gridspace.grid.result.ResultRefusedException")
                    .getDeclaredConstructor(String.class, Throwable.class);
            var trace =
                    release.loadClass("org.gridspace.grid.result.RemoteTrace").getDeclaredConstructor(String.class);
            refusal.setAccessible(true);
            trace.setAccessible(true);
            var bytes = new ByteArrayOutputStream();
            try (var out = new ObjectOutputStream(bytes)) {
                out.writeObject(refusal.newInstance("was refused", trace.newInstance("java.io.IOException: full\n")));
            }

            var read = (Throwable) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();

            assertThat(read).hasMessage("was refused");
            assertThat(read.getCause()).hasToString("java.io.IOException: full");
        }
    }

    @Test
    void newInternalTypes_exceptEntries_areOutsideTheFrozenPackages() {
        noInternalTypesExcept(releasedTypes()).check(ArchitectureRules.product());
    }

    /** Shows that the rule can fail. */
    @Test
    void ruleForNewTypes_ifNothingWasReleased_findsOnlyInternalTypes() {
        assertThat(noInternalTypesExcept(Set.of())
                        .evaluate(ArchitectureRules.product())
                        .getFailureReport()
                        .toString())
                .contains("<org.gridspace.discovery.TrackerFrame>", "<org.gridspace.discovery.TrackerFrame$Type>")
                .doesNotContain(
                        "<org.gridspace.grid.JobOptions$Builder>",
                        "<org.gridspace.job.QueuedTaskEntry>",
                        "<org.gridspace.discovery.TrackerDiscovery>",
                        "<org.gridspace.grid.dispatch.");
    }

    private static ArchRule noInternalTypesExcept(Set<String> released) {
        return noClasses()
                .that(describe("are public but internal", (JavaClass type) -> isExposed(type) && !isApi(type)))
                .and(describe("are new", (JavaClass type) -> !released.contains(type.getName())))
                .and()
                .areNotAssignableTo(Entry.class)
                .should()
                .haveNameMatching(IN_FROZEN_PACKAGE)
                .because("a release freezes every public type there; move the type to a subpackage");
    }

    private static boolean isExposed(JavaClass type) {
        Set<JavaModifier> modifiers = type.getModifiers();
        return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
                && type.getEnclosingClass().map(PreviousApiIT::isExposed).orElse(true);
    }

    private static boolean isApi(JavaClass type) {
        return !type.isAnnotatedWith(Internal.class)
                && (type.isAnnotatedWith(PublicApi.class)
                        || type.getEnclosingClass().map(PreviousApiIT::isApi).orElse(false));
    }

    private Set<String> releasedTypes() {
        return compared.stream()
                .filter(type ->
                        type.getOldClass().filter(PreviousApiIT::isAccessible).isPresent())
                .map(JApiClass::getFullyQualifiedName)
                .collect(Collectors.toSet());
    }

    private static List<JApiClass> compare(List<String> oldClassPath, List<String> newClassPath) {
        var options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setNoAnnotations(true);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(oldClassPath);
        options.setNewClassPath(newClassPath);
        options.getFilters().getIncludes().add((ClassFilter) type -> isLinkedByPrograms(type) && isAccessible(type));
        List<JApiClass> types =
                new JarArchiveComparator(options).compare(clientJars(oldClassPath), clientJars(newClassPath));
        // The comparator also reports package-private members, which programs cannot link to.
        new OutputFilter(Options.newDefault()).filter(types);
        return types;
    }

    private static boolean isLinkedByPrograms(CtClass type) {
        return type.hasAnnotation(PublicApi.class.getName())
                || LINKED_BY_PROGRAMS.matcher(type.getName()).matches();
    }

    /** A public type inside a package-private one is out of a program's reach. */
    private static boolean isAccessible(CtClass type) {
        try {
            return type == null
                    || (type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                            && isAccessible(type.getDeclaringClass());
        } catch (NotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<JApiCmpArchive> clientJars(List<String> classPath) {
        return classPath.stream()
                .map(File::new)
                .filter(file -> file.getName().matches("gridspace-client-.*\\.jar"))
                .map(file -> new JApiCmpArchive(file, file.getName()))
                .toList();
    }

    private static List<JApiClass> incompatible(List<JApiClass> types) {
        return types.stream()
                .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
                .toList();
    }

    private static String report(List<JApiClass> types) {
        Options options = Options.newDefault();
        options.setOutputOnlyModifications(true);
        return new StdoutOutputGenerator(options, new ArrayList<>(types)).generate();
    }

    private static List<String> fields(Class<?> type) {
        return Arrays.stream(type.getFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers())) // constants are not part of an entry
                .map(field -> field.getDeclaringClass().getName() + " "
                        + field.getType().getName() + " " + field.getName())
                .sorted()
                .toList();
    }
}
