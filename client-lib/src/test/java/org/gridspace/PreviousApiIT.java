package org.gridspace;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.BehaviorFilter;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import japicmp.model.JApiSemanticVersionLevel;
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
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javassist.CtBehavior;
import javassist.CtClass;
import javassist.Modifier;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.SharedObject;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares the supported API of the client library with that of the previous release, using japicmp. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1_800) // may have to build the previous release first
class PreviousApiIT {
    /** The classes that woven bytecode, JVM options or the API's Javadoc name, although they are not marked as API. */
    private static final Pattern LINKED_BY_PROGRAMS = Pattern.compile("org\\.gridspace\\.("
            + "task\\.heap\\.(SharedMemory|Woven|Hollow|HeapObject|BareObject|HeapFailure)|weaving\\.Agent)");

    /** The members whose removal has an upgrade step in the changelog. */
    private static final List<String> REMOVED = List.of(
            "org.gridspace.failure.EntryUnusable.others()",
            "org.gridspace.failure.EntryUnusable(java.lang.String,java.lang.Throwable,java.util.List)");

    /** The types that have lost constructors or supertypes which the manual has never shown. Only their methods are compared. */
    private static final Pattern RESHAPED =
            Pattern.compile("org\\.gridspace\\.grid\\.(JobOptions|LocalOptions|ConnectOptions|GridExecutor)");

    private static final Pattern OWN_TYPE = Pattern.compile("L(org/gridspace/[^;]+);");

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
    void supportedTypes_inThisRelease_areBinaryAndSourceCompatible() {
        List<JApiClass> broken = incompatible(compared);

        assertThat(broken).withFailMessage(() -> report(broken)).isEmpty();
    }

    @Test
    void comparison_coversWhatProgramsUse_andNothingInternal() {
        assertThat(compared)
                .extracting(JApiClass::getFullyQualifiedName)
                .contains(
                        "org.gridspace.client.Claim",
                        "org.gridspace.grid.JobOptions$Builder",
                        "org.gridspace.task.heap.SharedMemory")
                .doesNotContain("org.gridspace.client.SpaceClient", "org.gridspace.job.QueuedTaskEntry");
        assertThat(compared)
                .filteredOn(type -> type.getFullyQualifiedName().equals("org.gridspace.client.RemoteSpace"))
                .flatExtracting(JApiClass::getMethods)
                .extracting(JApiMethod::getName)
                .contains("write")
                .doesNotContain("client");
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

    private static List<JApiClass> compare(List<String> oldClassPath, List<String> newClassPath) {
        var options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setNoAnnotations(true);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(oldClassPath);
        options.setNewClassPath(newClassPath);
        options.getFilters().getIncludes().add((ClassFilter) PreviousApiIT::isSupported);
        options.getFilters().getExcludes().add((BehaviorFilter) PreviousApiIT::isInternal);
        options.getFilters().getExcludes().add((BehaviorFilter) member -> REMOVED.contains(member.getLongName()));
        // Programs implement only the functional interfaces, to which the compiler lets nobody add an abstract method.
        for (var change : List.of(
                JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE,
                JApiCompatibilityChangeType.METHOD_NOW_ABSTRACT)) {
            options.addOverrideCompatibilityChange(new JarArchiveComparatorOptions.OverrideCompatibilityChange(
                    change, true, true, JApiSemanticVersionLevel.MINOR));
        }
        List<JApiClass> types =
                new JarArchiveComparator(options).compare(clientJars(oldClassPath), clientJars(newClassPath));
        // The comparator also reports package-private members, which programs cannot link to.
        new OutputFilter(Options.newDefault()).filter(types);
        return types;
    }

    private static boolean isSupported(CtClass type) {
        if (LINKED_BY_PROGRAMS.matcher(type.getName()).matches() || type.hasAnnotation(PublicApi.class.getName())) {
            return true;
        }
        int nesting = type.getName().lastIndexOf('$');
        CtClass outer = nesting < 0
                ? null
                : type.getClassPool().getOrNull(type.getName().substring(0, nesting));
        return (type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                && !type.hasAnnotation(Internal.class.getName())
                && outer != null
                && isSupported(outer);
    }

    /** Returns whether a method or constructor is marked as internal, or takes or returns an internal type. */
    private static boolean isInternal(CtBehavior member) {
        CtClass owner = member.getDeclaringClass();
        boolean isCalledByWovenCode = owner.getName().equals(SharedObject.class.getName());
        return member.hasAnnotation(Internal.class.getName()) && !isCalledByWovenCode
                || OWN_TYPE.matcher(member.getSignature())
                        .results()
                        .map(name ->
                                owner.getClassPool().getOrNull(name.group(1).replace('/', '.')))
                        .anyMatch(type -> !isSupported(type));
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
                .filter(type -> RESHAPED.matcher(type.getFullyQualifiedName()).matches()
                        ? type.getMethods().stream().anyMatch(PreviousApiIT::isBroken)
                        : isBroken(type))
                .toList();
    }

    private static boolean isBroken(JApiCompatibility element) {
        return !element.isBinaryCompatible() || !element.isSourceCompatible();
    }

    private static String report(List<JApiClass> types) {
        Options options = Options.newDefault();
        options.setOutputOnlyModifications(true);
        return new StdoutOutputGenerator(options, new ArrayList<>(types)).generate();
    }
}
