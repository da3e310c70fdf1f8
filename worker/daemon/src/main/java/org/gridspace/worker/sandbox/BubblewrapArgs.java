package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.policy.Confinement;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.image.SandboxImage;

/**
 * Builds the bubblewrap arguments that isolate a sandbox process. The process gets its own namespaces and sees only
 * these parts of the file system: public files, read-only (its JDK and the system's libraries, fonts, time zones and
 * public certificates); the paths that the policy grants; and scratch space. Stateless.
 */
final class BubblewrapArgs {
    /** Mount point of the job inputs. */
    static final String INPUTS = "/inputs";

    /** Mount point of the temporary folders that are on disk. */
    static final String DISK = "/disk";

    /** Mount point of the sandbox runtime's jars, and the initial working directory. */
    static final String HOME = "/gridspace";

    /** Mount point of a JDK that is not under a system library directory. */
    private static final Path JAVA = Path.of("/java");

    private static final String NOBODY = "65534";

    /** Paths that programs with native code need. None of them contains private data on any distribution. */
    private static final List<String> PUBLIC = List.of(
            "/usr/lib",
            "/usr/lib32",
            "/usr/lib64",
            "/usr/share/fonts",
            "/usr/share/fontconfig",
            "/usr/share/zoneinfo",
            "/usr/local/share/fonts",
            "/etc/fonts",
            "/etc/ld.so.cache",
            "/etc/alternatives",
            "/etc/ssl/certs",
            "/etc/pki/ca-trust/extracted",
            "/etc/crypto-policies",
            "/usr/share/crypto-policies",
            "/var/cache/fontconfig",
            "/proc/cpuinfo",
            "/proc/meminfo",
            "/sys/devices/system/cpu");

    /** Symbolic links into {@code /usr} on current systems, directories on older ones. */
    private static final List<String> LIBRARIES = List.of("/lib", "/lib32", "/lib64");

    private static final Path TEMPORARY = Path.of("/tmp");

    /** The temporary directory that some older programs use. */
    private static final String ALSO_TEMPORARY = "/var/tmp";

    private static final List<String> DEVICES = List.of("/dev/null", "/dev/urandom", "/dev/random");

    private BubblewrapArgs() {}

    /**
     * Returns the bubblewrap command, from the program's path to its last option.
     *
     * @param inputs the directory of job inputs
     */
    static List<String> build(
            SandboxProfile profile, TaskNetwork network, SandboxImage image, Path bwrap, Path prlimit, Path inputs)
            throws IOException, PolicyProblem {
        List<String> command = new ArrayList<>(List.of(bwrap.toString()));
        command.addAll(List.of("--die-with-parent", "--new-session", "--clearenv", "--cap-drop", "ALL"));
        if (profile.confinement() == Confinement.SANDBOX_AS_ROOT
                && SystemTools.isRoot()
                && SystemTools.hasCapabilities(SystemTools.CAP_SYS_ADMIN)) {
            // As in a container: in a user namespace, root could not use the granted paths of other users.
            command.addAll(List.of(
                    "--unshare-ipc", "--unshare-pid", "--unshare-net", "--unshare-uts", "--unshare-cgroup-try"));
            command.addAll(List.of("--cap-add", "CAP_DAC_OVERRIDE"));
        } else {
            command.addAll(
                    List.of("--unshare-user", "--unshare-all", "--disable-userns", "--uid", NOBODY, "--gid", NOBODY));
        }
        command.addAll(List.of("--hostname", TaskNetwork.HOSTNAME));
        command.addAll(system());
        bind(command, prlimit);
        command.addAll(java(image.jdk()));
        command.addAll(List.of("--ro-bind", image.home().toString(), HOME, "--chdir", HOME));
        for (String device : DEVICES) {
            command.addAll(List.of("--dev-bind", device, device));
        }
        // Reading /dev/full also yields zeros, but it cannot be mapped to get shared memory that no limit counts.
        command.addAll(List.of("--dev-bind", "/dev/full", "/dev/zero"));
        command.addAll(List.of("--ro-bind", inputs.toString(), INPUTS));
        command.addAll(scratchSpace(profile));
        command.addAll(GrantedMounts.of(profile));
        command.addAll(network.namespaceOptions());
        if (profile.runsPrograms()) {
            command.addAll(forPrograms(profile));
        }
        Path lib = jdkPathInSandbox(image.jdk()).resolve("lib");
        variable(command, "LD_LIBRARY_PATH", lib + ":" + lib.resolve("server")); // the launcher needs it without /proc
        variable(command, ProcessStarter.LOCALE, ProcessStarter.UNICODE);
        if (profile.scratch()) {
            variable(command, "HOME", scratch(profile).toString());
        }
        return command;
    }

    /** Returns the path at which sandbox processes see a JDK. */
    static Path jdkPathInSandbox(Path jdk) {
        return isPublic(jdk) ? jdk : JAVA;
    }

    /**
     * Returns the path at which sandbox processes see their scratch space. If the policy allows everything inside, this
     * is {@code /tmp}, which some programs hard-code.
     */
    static Path scratch(SandboxProfile profile) {
        return profile.everythingInside() ? TEMPORARY : Path.of(PolicyFile.SCRATCH);
    }

    private static boolean isPublic(Path path) {
        return PUBLIC.stream().anyMatch(path::startsWith);
    }

    private static void bind(List<String> command, Path path) {
        command.addAll(List.of("--ro-bind", path.toString(), path.toString()));
    }

    private static void variable(List<String> command, String name, String value) {
        command.addAll(List.of("--setenv", name, value));
    }

    /** Shared memory is in scratch space, where it counts. A container that masks parts of its own /proc allows no new one. */
    private static List<String> forPrograms(SandboxProfile profile) throws IOException {
        List<String> options = linksOrFolders(List.of("/bin", "/sbin"));
        if (!SystemTools.areKernelSettingsLocked()) {
            options.addAll(
                    List.of("--proc", "/proc", "--remount-ro", "/proc", "--symlink", "/proc/self/fd", "/dev/fd"));
            List<String> streams = List.of("stdin", "stdout", "stderr");
            streams.forEach(name ->
                    options.addAll(List.of("--symlink", "/proc/self/fd/" + streams.indexOf(name), "/dev/" + name)));
        }
        options.addAll(List.of("--symlink", scratch(profile).toString(), "/dev/shm"));
        variable(options, "PATH", "/usr/local/bin:/usr/bin:/bin");
        variable(options, "USER", "sandbox");
        return options;
    }

    private static List<String> system() throws IOException {
        List<String> binds = new ArrayList<>();
        for (String place : PUBLIC) {
            if (Files.exists(Path.of(place))) {
                bind(binds, Path.of(place));
            }
        }
        binds.addAll(linksOrFolders(LIBRARIES));
        return binds;
    }

    private static List<String> linksOrFolders(List<String> places) throws IOException {
        List<String> binds = new ArrayList<>();
        for (String place : places) {
            Path path = Path.of(place);
            if (Files.isSymbolicLink(path)) {
                binds.addAll(List.of("--symlink", Files.readSymbolicLink(path).toString(), place));
            } else if (Files.exists(path)) {
                bind(binds, path);
            }
        }
        return binds;
    }

    /**
     * Returns the mounts for the whole JDK and for the targets of links that point outside it. Distributions keep the
     * JDK's configuration in {@code /etc}.
     */
    private static List<String> java(Path jdk) throws IOException {
        List<String> binds = new ArrayList<>();
        if (!isPublic(jdk)) {
            binds.addAll(List.of("--ro-bind", jdk.toString(), JAVA.toString()));
        }
        for (String part : List.of("conf", "lib")) {
            try (Stream<Path> files = Files.walk(jdk.resolve(part))) {
                for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                    Path target =
                            link.resolveSibling(Files.readSymbolicLink(link)).normalize();
                    if (!target.startsWith(jdk) && !isPublic(target) && Files.exists(target)) {
                        binds.addAll(List.of("--ro-bind", target.toRealPath().toString(), target.toString()));
                    }
                }
            }
        }
        return binds;
    }

    private static List<String> scratchSpace(SandboxProfile profile) {
        if (!profile.scratch()) {
            return List.of();
        }
        List<String> mounts = new ArrayList<>(List.of(
                "--size",
                Long.toString(profile.limit(Resource.SCRATCH)),
                "--tmpfs",
                scratch(profile).toString()));
        if (profile.everythingInside()) {
            mounts.addAll(List.of("--symlink", "tmp", PolicyFile.SCRATCH));
            if (profile.paths().stream().noneMatch(granted -> granted.path().startsWith(ALSO_TEMPORARY))) {
                mounts.addAll(List.of("--symlink", TEMPORARY.toString(), ALSO_TEMPORARY));
            }
        }
        return mounts;
    }
}
