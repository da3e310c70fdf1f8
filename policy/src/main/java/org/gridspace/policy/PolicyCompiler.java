package org.gridspace.policy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns a policy file into a {@link SandboxProfile}. Confined to one compilation.
 *
 * <p>The rule is a list of what is allowed: a permission that isn't known to be harmless inside the child, or that
 * nothing would enforce, is refused with the place where it is written. Each permission class has a handler of its own.
 */
final class PolicyCompiler {
    /** Reads one permission; what it grants goes into the compiler's lists. */
    @FunctionalInterface
    private interface Handler {
        void accept(WrittenPermission entry) throws PolicyProblem;
    }

    private static final int MAX_PLACES = 256;

    private static final Set<String> HARMLESS_RUNTIME = Set.of(
            "modifyThread", "setContextClassLoader", "enableContextClassLoaderOverride", "accessDeclaredMembers");

    /** Why a well-known runtime permission is refused; a name that ends in a dot or star stands for a family. */
    private static final Map<String, String> DANGEROUS_RUNTIME = Map.ofEntries(
            Map.entry("setSecurityManager", "a task could switch its guard off"),
            Map.entry("createSecurityManager", "a task could stand in for its guard"),
            Map.entry("createClassLoader", "a class loader can give its classes any permission"),
            Map.entry("getClassLoader", "it leads to the classes of the child's own runtime"),
            Map.entry("closeClassLoader", "it leads to the classes of the child's own runtime"),
            Map.entry("exitVM", "a task could end its child; let it return instead"),
            Map.entry("shutdownHooks", "code would run after the task's end"),
            Map.entry("setIO", "a task could take over the child's output"),
            Map.entry("readFileDescriptor", "a task could take over the child's pipes"),
            Map.entry("writeFileDescriptor", "a task could forge the child's replies"),
            Map.entry("loadLibrary", "native code is beyond the security manager"),
            Map.entry("accessClassInPackage", "it leads into the runtime's internals"),
            Map.entry("defineClassInPackage", "it leads into the runtime's internals"),
            Map.entry("getProtectionDomain", "it leads to the permissions of other code"),
            Map.entry("modifyThreadGroup", "a task could stop the child's own threads"),
            Map.entry("stopThread", "a task could stop the child's own threads"),
            Map.entry("manageProcess", "a task has no processes"),
            Map.entry("*", "it is every dangerous thing at once"));

    /** Among them those by which the JDK would choose a proxy, with its own rights, for a task's connections. */
    private static final List<String> GUARDED_PROPERTIES = List.of(
            "java.",
            "javax.",
            "jdk.",
            "sun.",
            "com.sun.",
            "user.",
            "file.",
            "os.",
            "path.",
            "line.",
            "native.",
            "stdin.",
            "stdout.",
            "stderr.",
            "http.",
            "https.",
            "ftp.",
            "socks",
            "gopher",
            "proxy",
            "networkaddress.",
            "gridspace.",
            "org.gridspace.",
            "awt.",
            "impl.",
            "content.",
            "policy.",
            "security.");

    private final List<PolicyDraft.WrittenGrant> grants;
    private final Problems problems;
    private final PathRules pathRules;
    private final Map<Resource, Long> limits = new EnumMap<>(Resource.class);
    private final PathGrants paths = new PathGrants();
    private final List<GrantedHost> hosts = new ArrayList<>();
    private final List<JobPermission> permissions = new ArrayList<>();
    private final Map<String, Handler> handlers = Map.ofEntries(
            Map.entry("java.io.FilePermission", this::file),
            Map.entry("java.util.PropertyPermission", this::property),
            Map.entry("java.lang.RuntimePermission", this::runtime),
            Map.entry("java.lang.reflect.ReflectPermission", this::reflect),
            Map.entry(ResourcePermission.class.getName(), this::resource),
            Map.entry(SandboxPermission.class.getName(), this::sandbox),
            Map.entry("java.security.AllPermission", refuse("is refused: it would give tasks the whole machine")),
            Map.entry("java.net.SocketPermission", this::socket),
            Map.entry(
                    "java.net.URLPermission",
                    refuse("is refused: nothing holds a task to a URL, grant its host by SocketPermission")),
            Map.entry(
                    "java.net.NetPermission",
                    refuse("is refused: it changes how the child itself connects, and asks for passwords")),
            Map.entry(
                    "java.nio.file.LinkPermission",
                    refuse("is refused: a link can lead out of the directories that are granted")),
            Map.entry(
                    "java.io.SerializablePermission",
                    refuse("is refused: it loosens the checks of Java serialization")),
            Map.entry(
                    "java.security.SecurityPermission",
                    refuse("is refused: it reaches the security settings of the child itself")));

    private boolean scratch;
    private boolean everythingInside;
    private @Nullable Path directory;
    private Position directoryAt = new Position(1, 1);
    private boolean full;

    /**
     * For one policy file.
     *
     * @param absent where to put the paths that aren't there; null to refuse them
     */
    PolicyCompiler(PolicyDraft draft, @Nullable Set<Path> absent) {
        this.grants = draft.grants();
        this.problems = draft.problems();
        this.pathRules = new PathRules(problems, absent);
    }

    SandboxProfile profile() throws PolicyProblem {
        for (PolicyDraft.WrittenGrant grant : grants) {
            if (grant.codeBase() != null) {
                problems.note(
                        grant.at(),
                        "codeBase is refused: a sandbox is made before it is known whose code comes, and a job's code"
                                + " has no place but its hash; write 'grant {' (a role's own policy is for a role's JVM)");
            }
            grant.permissions().forEach(this::check);
        }
        checkDirectory();
        problems.raise();
        return new SandboxProfile(
                problems.file(),
                limits,
                paths.list(),
                scratch || everythingInside,
                hosts,
                permissions,
                everythingInside,
                directory);
    }

    private void checkDirectory() {
        Path where = directory;
        if (where == null) {
            return;
        }
        if (!everythingInside) {
            problems.note(
                    directoryAt, "a working directory needs \"" + SandboxPermission.EVERYTHING_INSIDE + "\", too");
        } else if (paths.list().stream().noneMatch(granted -> granted.whole() && where.startsWith(granted.path()))) {
            problems.note(directoryAt, "grant reading \"" + where + "/-\", too, as tasks are to run there");
        }
    }

    private void check(WrittenPermission entry) {
        if (full) {
            return;
        }
        Handler handler = handlers.get(entry.className());
        if (handler == null) {
            problems.note(entry.at(), unknown(entry.className()));
            return;
        }
        try {
            handler.accept(entry);
        } catch (PolicyProblem e) {
            problems.note(e);
        }
    }

    private static String unknown(String className) {
        return className.startsWith("java.") || className.startsWith("javax.")
                ? className + " is refused: the sandbox's runtime is java.base, where nothing asks for it"
                : "unknown permission class " + className + ": a sandbox asks only for those of java.base";
    }

    private void file(WrittenPermission entry) throws PolicyProblem {
        PathRules.Rule rule = pathRules.check(entry);
        if (rule.path().equals(Path.of(PolicyFile.SCRATCH))) {
            scratch = true;
        } else {
            paths.add(rule);
            if (paths.count() > MAX_PLACES) {
                throw tooMany(entry, "more than " + MAX_PLACES + " paths: grant the directories they lie in");
            }
        }
        add(entry, String.join(",", new TreeSet<>(rule.actions())));
    }

    /** Nothing more is said of what goes beyond a limit: it may go on for long. */
    private PolicyProblem tooMany(WrittenPermission entry, String text) {
        full = true;
        return problem(entry.targetAt(), text);
    }

    private void socket(WrittenPermission entry) throws PolicyProblem {
        hosts.add(HostRules.check(problems, entry));
        if (hosts.size() > MAX_PLACES) {
            throw tooMany(entry, "more than " + MAX_PLACES + " hosts");
        }
    }

    private void property(WrittenPermission entry) throws PolicyProblem {
        List<String> actions = entry.actions(problems);
        for (String action : actions) {
            if (!action.equals("write") && !action.equals("read")) {
                problems.note(entry.actionsAt(), "PropertyPermission knows read and write, not '" + action + "'");
            }
        }
        String target = target(entry);
        if (target.indexOf('*') >= 0 && !target.equals("*") && target.indexOf('*') != target.length() - 1
                || target.endsWith("*") && target.length() > 1 && !target.endsWith(".*")) {
            throw problem(entry.targetAt(), "'" + target + "' would match nothing: a '*' stands alone or after a dot");
        }
        boolean isGuarded = target.contains("*") || GUARDED_PROPERTIES.stream().anyMatch(target::startsWith);
        if (isGuarded && actions.contains("write")) {
            throw problem(
                    entry.targetAt(), "writing '" + target + "' is refused: the child's own runtime reads it, too");
        }
        add(entry, String.join(",", actions));
    }

    private void runtime(WrittenPermission entry) throws PolicyProblem {
        String target = target(entry);
        boolean environment = target.startsWith("getenv.");
        if (!HARMLESS_RUNTIME.contains(target) && !environment) {
            int dot = target.indexOf('.');
            String family = dot < 0 ? target : target.substring(0, dot);
            String reason = DANGEROUS_RUNTIME.get(family);
            throw problem(
                    entry.targetAt(),
                    "RuntimePermission \"" + target + "\" is refused: "
                            + (reason == null ? "it isn't known to be harmless" : reason));
        }
        noActions(entry);
        add(entry, "");
    }

    private void reflect(WrittenPermission entry) throws PolicyProblem {
        if (!target(entry).equals("suppressAccessChecks")) {
            throw problem(
                    entry.targetAt(),
                    "ReflectPermission \"" + target(entry) + "\" is refused: it isn't known to be harmless");
        }
        noActions(entry);
        add(entry, "");
    }

    private void resource(WrittenPermission entry) throws PolicyProblem {
        String target = target(entry);
        if (entry.actions() == null) {
            throw problem(entry.targetAt(), "ResourcePermission wants an amount");
        }
        ResourcePermission permission;
        try {
            permission = new ResourcePermission(target, entry.actions().known());
        } catch (IllegalArgumentException e) {
            boolean isKnown = Resource.named(target).isPresent();
            throw problem(isKnown ? entry.actionsAt() : entry.targetAt(), String.valueOf(e.getMessage()));
        }
        if (limits.put(permission.resource(), permission.amount()) != null) {
            throw problem(entry.targetAt(), "'" + target + "' is limited twice");
        }
    }

    private void sandbox(WrittenPermission entry) throws PolicyProblem {
        if (target(entry).equals(SandboxPermission.EVERYTHING_INSIDE)) {
            noActions(entry);
        }
        String said = entry.actions() == null ? null : entry.actions().known();
        try {
            Path where = new SandboxPermission(target(entry), said).directory();
            if (where == null) {
                everythingInside = true;
            } else if (directory == null) {
                directory = where;
                directoryAt = entry.targetAt();
            } else {
                throw problem(entry.targetAt(), "tasks run in one directory, and there are two");
            }
        } catch (IllegalArgumentException e) {
            throw problem(entry.targetAt(), String.valueOf(e.getMessage()));
        }
    }

    private Handler refuse(String reason) {
        return entry -> {
            throw problem(entry.at(), entry.className() + " " + reason);
        };
    }

    /** Java itself passes over empty ones. */
    private void noActions(WrittenPermission entry) throws PolicyProblem {
        if (entry.actions() != null && !entry.actions().text().isBlank()) {
            throw problem(entry.actionsAt(), entry.className() + " has a target only, and no actions");
        }
    }

    private void add(WrittenPermission entry, String actions) throws PolicyProblem {
        permissions.add(new JobPermission(entry.className(), target(entry), actions));
    }

    private String target(WrittenPermission entry) throws PolicyProblem {
        return entry.target(problems, entry.className() + " wants a target");
    }

    private PolicyProblem problem(Position at, String text) {
        return new PolicyProblem(problems.file(), at.line(), at.column(), text);
    }
}
