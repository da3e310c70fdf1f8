package org.gridspace.worker.sandbox;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.policy.GrantedHost;
import org.gridspace.policy.GrantedPath;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.worker.sandbox.PolicyExplanation.Access;
import org.gridspace.worker.sandbox.PolicyExplanation.Enforcer;
import org.gridspace.worker.sandbox.PolicyExplanation.Layer;
import org.gridspace.worker.sandbox.PolicyExplanation.Line;
import org.jspecify.annotations.Nullable;

/** Builds the lines of one {@link PolicyExplanation}. Confined to the calling thread. */
final class PolicyExplainer {
    static final String READ = "read files";
    static final String WRITE = "write files";
    static final String SCRATCH = "scratch space";
    static final String CONNECT = "connect to hosts";
    static final String OTHER_NETWORK = "listen, UDP, Unix sockets";
    static final String NAMES = "look up names of hosts";
    static final String ENTRIES = "entries of the space";
    static final String REACH = "see whether a host is up";
    static final String PROGRAMS = "start programs";
    static final String NATIVE = "native code";
    static final String ENVIRONMENT = "environment variables";
    static final String PROCESSES = "other processes";
    static final String KERNEL = "mounts, namespaces, keys, bpf";
    static final String INTERNALS = "internals of Java, Unsafe";
    static final String LOADERS = "class loaders of its own";
    static final String REFLECTION = "private members by reflection";
    static final String THREADS = "threads of its own";
    static final String CHILD = "the child's threads and pipes";
    static final String READ_PROPERTIES = "read system properties";
    static final String WRITE_PROPERTIES = "set system properties";
    static final String EXIT = "exit, halt, hooks";

    private static final String FILTER = "system call filter";
    private static final String NO_NETWORK = "no network";
    private static final String WITH_ITSELF = "within the sandbox only";

    private final SandboxProfile profile;
    private final SandboxLevel level;
    private final boolean isolated;
    private final List<Line> lines = new ArrayList<>();
    private String group = "";

    PolicyExplainer(SandboxProfile profile, SandboxLevel level) {
        this.profile = profile;
        this.level = level;
        this.isolated = level.isolated();
    }

    PolicyExplanation explanation() {
        group = "Files and network";
        files();
        network();
        group = "The machine";
        machine();
        group = "Within its JVM";
        everythingInside();
        group = "Limits";
        for (Resource resource : Resource.values()) {
            if (resource != Resource.SCRATCH
                    && (resource != Resource.PROGRAM_MEMORY || profile.runsPrograms())
                    && (resource != Resource.DISK || profile.hasDisk())) {
                limit(resource);
            }
        }
        return new PolicyExplanation(level, lines);
    }

    private void files() {
        String read = paths(path -> true);
        String written = paths(GrantedPath::writable);
        String mounted = read.isEmpty() ? "only Java is mounted" : "only these and Java are mounted";
        addLine(READ, read, enforcers(system(mounted)));
        addLine(WRITE, written, enforcers(system("read-only mounts")));
        String size = Resource.SCRATCH.format(profile.limit(Resource.SCRATCH)) + ", private, in memory";
        String place = isolated
                ? BubblewrapArgs.scratch(profile) + ", " + size
                : "a directory that is deleted when the process exits";
        addLine(
                SCRATCH,
                profile.scratch() ? place : "",
                enforcers(system(profile.scratch() ? "tmpfs of that size" : "none is mounted")));
    }

    private String paths(Predicate<GrantedPath> which) {
        return profile.paths().stream()
                .filter(which)
                .map(path -> path.path() + (path.whole() ? "" : " (all of it, although only a part is granted)"))
                .collect(Collectors.joining(", "));
    }

    private void network() {
        boolean any = !profile.hosts().isEmpty();
        String hosts = profile.hosts().stream().map(GrantedHost::toString).collect(Collectors.joining(", "));
        addLine(
                CONNECT,
                any ? hosts + " by TCP" : "",
                any ? enforcers(isolated ? runtime("checks each connection") : null) : noNetwork());
        boolean withItself = profile.everythingInside() && isolated && !any;
        addLine(
                OTHER_NETWORK,
                profile.runsPrograms()
                        ? "Unix sockets reach services in granted folders"
                                + (any ? ", and abstract sockets of this machine" : "")
                        : withItself ? WITH_ITSELF : "",
                any ? enforcers(system(FILTER)) : noNetwork());
        String names = profile.hosts().stream()
                .filter(host -> !host.isAddress())
                .map(GrantedHost::host)
                .distinct()
                .collect(Collectors.joining(", "));
        addLine(
                NAMES,
                names.isEmpty() ? "" : names + ", as resolved when the worker started",
                any ? enforcers(isolated ? runtime("a fixed hosts file") : null) : noNetwork());
        List<Enforcer> mediated = enforcers(
                worker("forwards requests, with limits"), new Enforcer(Layer.SPACE, "refuses entries of other jobs"));
        lines.add(new Line(group, ENTRIES, Access.ALLOWED, "its own job's, through the worker", mediated));
        addLine(REACH, withItself ? WITH_ITSELF : "", any ? List.of() : enforcers(system(NO_NETWORK)));
    }

    private List<Enforcer> noNetwork() {
        return enforcers(system(NO_NETWORK + ", " + FILTER));
    }

    private void machine() {
        if (profile.runsPrograms()) {
            String reach = isolated
                    ? "any that tasks can read or write, inside the sandbox"
                    : "any, and they run without a sandbox";
            lines.add(new Line(group, PROGRAMS, Access.ALLOWED, reach, List.of()));
        } else {
            addLine(PROGRAMS, "", enforcers(system(FILTER)));
        }
        inside(NATIVE);
        List<Enforcer> empty = enforcers(system("cleared"), new Enforcer(Layer.WORKER, "does not pass them on"));
        lines.add(new Line(group, ENVIRONMENT, Access.REFUSED, "none of the worker's", empty));
        addLine(
                PROCESSES,
                profile.runsPrograms() ? "those that it has started" : "",
                enforcers(system("a PID namespace, " + FILTER)));
        addLine(KERNEL, "", enforcers(system(FILTER + ", no privileges")));
    }

    /**
     * Adds the lines for a policy that allows everything inside the sandbox. None of these operations has an effect
     * outside it.
     */
    private void everythingInside() {
        for (String what :
                List.of(INTERNALS, REFLECTION, THREADS, LOADERS, CHILD, READ_PROPERTIES, WRITE_PROPERTIES, EXIT)) {
            inside(what);
        }
    }

    private void inside(String what) {
        lines.add(new Line(group, what, Access.ALLOWED, isolated ? "confined to the sandbox" : "", List.of()));
    }

    private void limit(Resource resource) {
        List<Enforcer> enforcers = switch (resource) {
            case MEMORY -> enforcers(runtime("-Xmx"), resourceLimit("RLIMIT_DATA"));
            case DIRECT_MEMORY -> enforcers(runtime("MaxDirectMemorySize"), resourceLimit("RLIMIT_DATA"));
            case METASPACE -> enforcers(runtime("MaxMetaspaceSize"), resourceLimit("RLIMIT_DATA"));
            case NATIVE_MEMORY -> enforcers(resourceLimit("RLIMIT_DATA"));
            case THREADS -> enforcers(processCount());
            case PROCESSES -> profile.runsPrograms() ? enforcers(processCount()) : enforcers(system(FILTER));
            case PROGRAM_MEMORY, DISK -> enforcers(Os.isLinux() ? worker("samples and kills") : null);
            case RESULT_FILES -> enforcers(worker("counts and kills"));
            case WALL_TIME -> enforcers(worker("monitors and kills"));
            case CPU_TIME -> enforcers(worker("monitors and kills"), resourceLimit("RLIMIT_CPU"));
            case SCRATCH -> enforcers(system("tmpfs of that size"));
            case FILE_SIZE -> enforcers(resourceLimit("RLIMIT_FSIZE"));
            case FILES -> enforcers(fileCount());
            case OUTPUT -> enforcers(runtime("drops the excess"), worker("counts and kills"));
            case RESULT -> enforcers(runtime("counts the bytes"), worker("stops reading"));
        };
        String amount = resource.format(profile.limit(resource));
        lines.add(new Line(
                group, resource.label(), enforcers.isEmpty() ? Access.UNHELD : Access.LIMITED, amount, enforcers));
    }

    private @Nullable Enforcer system(String by) {
        return isolated ? new Enforcer(Layer.SYSTEM, by) : null;
    }

    /** Returns null if tasks can create files only in granted folders, where nothing counts them. */
    private @Nullable Enforcer fileCount() {
        if (profile.scratch()) {
            return Os.isLinux() ? worker("counts and kills") : null;
        }
        return paths(GrantedPath::writable).isEmpty() ? system("read-only mounts") : null;
    }

    /** Returns the kernel's process limit, or null if that limit would also count the user's other processes. */
    private @Nullable Enforcer processCount() {
        return KernelLimits.countsApart(SystemTools.isRoot(), isolated, System.getProperty("os.version"))
                ? resourceLimit("RLIMIT_NPROC")
                : null;
    }

    private static @Nullable Enforcer resourceLimit(String by) {
        return SystemTools.find("prlimit").isPresent() ? new Enforcer(Layer.SYSTEM, by) : null;
    }

    private static Enforcer runtime(String by) {
        return new Enforcer(Layer.RUNTIME, by);
    }

    private static Enforcer worker(String by) {
        return new Enforcer(Layer.WORKER, by);
    }

    /** Adds a line that states what is granted, that nothing is granted, or that no layer enforces the restriction. */
    private void addLine(String what, String granted, List<Enforcer> enforcers) {
        Access answer = granted.isEmpty() ? Access.REFUSED : Access.ALLOWED;
        lines.add(new Line(group, what, enforcers.isEmpty() ? Access.UNHELD : answer, granted, enforcers));
    }

    private static List<Enforcer> enforcers(@Nullable Enforcer... enforcers) {
        return Stream.of(enforcers).filter(Objects::nonNull).toList();
    }
}
