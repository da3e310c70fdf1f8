package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.worker.sandbox.PolicyExplanation.Access;
import org.gridspace.worker.sandbox.PolicyExplanation.Line;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the explanations of the shipped policies match what tasks can really do. */
@Timeout(120)
class PolicyExplanationIT {
    private static final JobJar JAR = JobJar.of(ExplainedTasks.class);

    @TempDir
    Path folder;

    @BeforeEach
    void open() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private SandboxProfile shipped(String name) throws Exception {
        try (InputStream in = PolicyFile.class.getResourceAsStream(name + ".policy")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return profile(text.replace("/srv/gridspace", folder.toString()));
        }
    }

    private static SandboxProfile profile(String text) throws Exception {
        return SandboxProfile.compile(PolicyFile.parse("p", text));
    }

    /** Returns the argument with which each subject is tested, such as a file or a property name. */
    private Map<String, String> subjects(SandboxProfile profile) throws IOException {
        Path file = Files.writeString(folder.resolve("data.txt"), "data");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        Map<String, String> subjects = new LinkedHashMap<>();
        subjects.put(PolicyExplainer.READ, profile.paths().isEmpty() ? "/etc/passwd" : file.toString());
        subjects.put(PolicyExplainer.WRITE, file.toString());
        subjects.put(PolicyExplainer.SCRATCH, profile.everythingInside() ? "" : PolicyFile.SCRATCH + "/x");
        subjects.put(PolicyExplainer.READ_PROPERTIES, "java.version");
        for (String what : List.of(
                PolicyExplainer.CONNECT,
                PolicyExplainer.OTHER_NETWORK,
                PolicyExplainer.NAMES,
                PolicyExplainer.REACH,
                PolicyExplainer.PROGRAMS,
                PolicyExplainer.NATIVE,
                PolicyExplainer.PROCESSES,
                PolicyExplainer.INTERNALS,
                PolicyExplainer.REFLECTION,
                PolicyExplainer.THREADS,
                PolicyExplainer.LOADERS,
                PolicyExplainer.CHILD,
                PolicyExplainer.WRITE_PROPERTIES,
                PolicyExplainer.EXIT)) {
            subjects.put(what, "");
        }
        return subjects;
    }

    private static Object run(SandboxProcess sandboxProcess, Object task) throws Exception {
        TaskReply reply = sandboxProcess.run(JobJar.serialized(task));
        assertThat(reply).isInstanceOf(TaskReply.Returned.class);
        return JobJar.deserialized(((TaskReply.Returned) reply).value());
    }

    @ParameterizedTest
    @CsvSource({"worker, FULL", "data, FULL", "strict, FULL", "strict, OS"})
    void line_ofAPolicyThatShips_isWhatATaskFinds(String name, SandboxLevel level) throws Exception {
        Assumptions.assumeTrue(!level.isolated() || SandboxRule.hasBubblewrap(), "bubblewrap is not installed");
        SandboxProfile profile = shipped(name);
        PolicyExplanation explanation = PolicyExplanation.of(profile, level);
        try (Sandbox sandbox = Sandbox.open(profile, level, 1);
                ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                SandboxProcess sandboxProcess = sandbox.borrow()) {
            sandboxProcess.load(JAR.sha256(), JAR.bytes());
            for (Map.Entry<String, String> subject : subjects(profile).entrySet()) {
                Access answer = explanation.line(subject.getKey()).answer();
                Object outcome = run(
                        sandboxProcess,
                        new ExplainedTasks.Try(subject.getKey(), subject.getValue(), listener.getLocalPort()));
                assertThat(outcome.equals(ExplainedTasks.DONE))
                        .as("%s at %s: %s is said to be %s, and was %s", name, level, subject.getKey(), answer, outcome)
                        .isEqualTo(answer == Access.ALLOWED || answer == Access.UNHELD);
            }
            long heap = profile.limit(Resource.MEMORY);
            assertThat(explanation.line("memory").detail()).isEqualTo(Resource.MEMORY.format(heap));
            assertThat((Long) run(sandboxProcess, new ExplainedTasks.Heap()))
                    .isBetween(heap, heap + JvmOptions.youngBytes(heap));
        }
    }

    @Test
    void hosts_granted_areHeldByTheRuntimeAlone() throws Exception {
        SandboxProfile profile =
                profile("grant { permission java.net.SocketPermission \"localhost:80\", \"connect\"; };");
        PolicyExplanation full = PolicyExplanation.of(profile, SandboxLevel.FULL);
        Line connect = full.line(PolicyExplainer.CONNECT);
        assertThat(connect.answer()).isEqualTo(Access.ALLOWED);
        assertThat(connect.detail()).isEqualTo("localhost:80 by TCP");
        assertThat(connect.singlyHeld()).isTrue();
        assertThat(full.line(PolicyExplainer.OTHER_NETWORK).answer()).isEqualTo(Access.REFUSED);
        assertThat(full.line(PolicyExplainer.REACH).answer()).isEqualTo(Access.UNHELD);
        assertThat(full.line(PolicyExplainer.NAMES).detail()).startsWith("localhost");
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void lines_atEachLevel_nameOnlyLayersThatAreThere(SandboxLevel level) throws Exception {
        SandboxProfile profile = shipped("strict");
        PolicyExplanation explanation = PolicyExplanation.of(profile, level);
        assertThat(explanation.lines()).hasSizeGreaterThan(20);
        assertThat(explanation.lines())
                .filteredOn(line -> line.answer() != Access.ALLOWED)
                .allSatisfy(line -> assertThat(line.holds().isEmpty()).isEqualTo(line.answer() == Access.UNHELD));
        if (level == SandboxLevel.FULL) {
            assertThat(explanation.lines()).noneMatch(line -> line.answer() == Access.UNHELD);
        }
    }

    @Test
    void line_aboutNothing_isAMistakeOfTheCaller() throws Exception {
        PolicyExplanation explanation = PolicyExplanation.of(shipped("worker"), SandboxLevel.FULL);
        org.assertj.core.api.Assertions.assertThatThrownBy(() -> explanation.line("the weather"))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
