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
 * Compiles a policy file to a {@link SandboxProfile}. Confined to one compilation.
 *
 * <p>The compiler uses an allow-list. It rejects any permission that is not known to be harmless inside the sandbox
 * process or that cannot be enforced, and reports its position. Each permission class has its own handler.
 */
final class PolicyCompiler {
    /** Validates one permission and records what it grants. */
    @FunctionalInterface
    private interface Handler {
        void accept(ParsedPermission entry) throws PolicyProblem;
    }

    private static final int MAX_TARGETS = 256;

    private static final Set<String> HARMLESS_RUNTIME = Set.of(
            "modifyThread", "setContextClassLoader", "enableContextClassLoaderOverride", "accessDeclaredMembers");

    /**
     * The reasons for rejecting well-known runtime permissions, by the part of the target name before the first dot.
     */
    private static final Map<String, String> DANGEROUS_RUNTIME = Map.ofEntries(
            Map.entry("createClassLoader", "a class loader can give its classes any permission"),
            Map.entry("getClassLoader", "it exposes the classes of the sandbox runtime"),
            Map.entry("closeClassLoader", "it exposes the classes of the sandbox runtime"),
            Map.entry("exitVM", "a task could terminate its sandbox process; return from the task instead"),
            Map.entry("shutdownHooks", "code would run after the task has finished"),
            Map.entry("setIO", "a task could take over the output of its sandbox process"),
            Map.entry("readFileDescriptor", "a task could take over the pipes of its sandbox process"),
            Map.entry("writeFileDescriptor", "a task could forge the replies of its sandbox process"),
            Map.entry("loadLibrary", "native code needs everythingInside"),
            Map.entry("accessClassInPackage", "it exposes the internals of the runtime"),
            Map.entry("defineClassInPackage", "it exposes the internals of the runtime"),
            Map.entry("getProtectionDomain", "it exposes the permissions of other code"),
            Map.entry("modifyThreadGroup", "a task could stop the threads of the sandbox runtime"),
            Map.entry("stopThread", "a task could stop the threads of the sandbox runtime"),
            Map.entry("manageProcess", "tasks cannot manage processes"),
            Map.entry("*", "it includes every dangerous runtime permission"));

    /**
     * Prefixes of the properties that tasks must not write. They include the properties by which the JDK would select a
     * proxy for a task's connections, using its own privileges.
     */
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

    private static final String OWNER_ONLY = "can be granted only to " + OwnerPrincipal.class.getName()
            + ", because the worker can only sample their use";

    private static final long DEFAULT_PROCESSES = 256;

    private final List<PolicyParseResult.ParsedGrant> grants;
    private final ProblemCollector problems;
    private final FilePermissionValidator validator;
    private final Map<Resource, Long> limits = new EnumMap<>(Resource.class);
    private final FilePermissionMerger paths = new FilePermissionMerger();
    private final List<GrantedHost> hosts = new ArrayList<>();
    private final List<JobPermission> permissions = new ArrayList<>();
    private final Map<String, Handler> handlers = Map.ofEntries(
            Map.entry("java.io.FilePermission", this::file),
            Map.entry("java.util.PropertyPermission", this::property),
            Map.entry("java.lang.RuntimePermission", this::runtime),
            Map.entry("java.lang.reflect.ReflectPermission", this::reflect),
            Map.entry(ResourcePermission.class.getName(), this::resource),
            Map.entry(SandboxPermission.class.getName(), this::sandbox),
            Map.entry(
                    "java.security.AllPermission",
                    refuse("is refused: it would give tasks full access to the machine")),
            Map.entry("java.net.SocketPermission", this::socket),
            Map.entry(
                    "java.net.URLPermission",
                    refuse("is refused: access cannot be restricted to a URL; grant its host with SocketPermission")),
            Map.entry(
                    "java.net.NetPermission",
                    refuse("is refused: it allows changing the network settings of the"
                            + " sandbox process and requesting passwords")),
            Map.entry(
                    "java.nio.file.LinkPermission",
                    refuse("is refused: a link can point outside the granted directories")),
            Map.entry(
                    "java.io.SerializablePermission",
                    refuse("is refused: it weakens the checks of Java serialization")),
            Map.entry(
                    "java.security.SecurityPermission",
                    refuse("is refused: it gives access to the security settings of the sandbox process")));

    private boolean isForOwner;
    private @Nullable PolicyFilePosition programsAt;
    private @Nullable PolicyFilePosition processesAt;
    private boolean hasShare;
    private boolean scratch;
    private boolean everythingInside;
    private @Nullable Path directory;
    private PolicyFilePosition directoryAt = new PolicyFilePosition(1, 1);
    private boolean isLimitExceeded;

    /**
     * Creates a compiler for one policy file.
     *
     * @param absent collects the paths that do not exist; null to reject such paths
     */
    PolicyCompiler(PolicyParseResult draft, @Nullable Set<Path> absent) {
        this.grants = draft.grants();
        this.problems = draft.problems();
        this.validator = new FilePermissionValidator(problems, absent);
    }

    SandboxProfile profile() throws PolicyProblem {
        for (PolicyParseResult.ParsedGrant grant : grants) {
            if (grant.codeBase() != null) {
                problems.note(
                        grant.at(),
                        "codeBase is refused: a sandbox starts before its code is known, and a"
                                + " job's code has no URL; write 'grant {'");
            }
        }
        SandboxProfile plain = addGrants();
        OwnerGrant owner = null;
        if (grants.stream().anyMatch(PolicyParseResult.ParsedGrant::isForOwner)) {
            limits.clear();
            isForOwner = true;
            processesAt = null;
            SandboxProfile ownersProfile = withPrograms(addGrants());
            for (Resource each : Resource.values()) { // the owner's grants only add
                long named = limits.containsKey(each) || each == Resource.DIRECT_MEMORY ? ownersProfile.limit(each) : 0;
                boolean isOwnersAlone = each == Resource.PROGRAM_MEMORY && named > 0; // others start no programs
                ownersProfile = ownersProfile.with(each, isOwnersAlone ? named : Math.max(plain.limit(each), named));
            }
            owner = new OwnerGrant(ownersProfile, hasShare);
        }
        checkDirectory(plain.directory() == null && owner != null ? owner.profile() : plain);
        problems.throwIfAny();
        return new SandboxProfile(
                plain.source(),
                plain.limits(),
                plain.paths(),
                plain.scratch(),
                plain.hosts(),
                plain.permissions(),
                plain.everythingInside(),
                plain.directory(),
                Confinement.SANDBOX,
                owner,
                1);
    }

    private SandboxProfile withPrograms(SandboxProfile owners) {
        if (programsAt == null) {
            if (processesAt != null) {
                problems.note(processesAt, "processes also requires a FilePermission with the action execute");
            }
            return owners;
        } else if (!everythingInside) {
            problems.note(
                    programsAt,
                    "execute also requires SandboxPermission \"" + SandboxPermission.EVERYTHING_INSIDE + "\"");
        }
        return owners.with(Resource.PROCESSES, limits.computeIfAbsent(Resource.PROCESSES, unused -> DEFAULT_PROCESSES));
    }

    /** Adds the grants for the current audience, and returns all that has been granted so far. */
    private SandboxProfile addGrants() {
        grants.stream()
                .filter(grant -> grant.isForOwner() == isForOwner)
                .forEach(grant -> grant.permissions().forEach(this::check));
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

    private void checkDirectory(SandboxProfile profile) {
        Path where = profile.directory();
        if (where == null) {
            return;
        }
        if (!profile.everythingInside()) {
            problems.note(
                    directoryAt,
                    "a working directory also requires SandboxPermission \"" + SandboxPermission.EVERYTHING_INSIDE
                            + "\"");
        } else if (profile.paths().stream().noneMatch(granted -> granted.whole() && where.startsWith(granted.path()))) {
            problems.note(
                    directoryAt, "the working directory must be readable: grant read access to \"" + where + "/-\"");
        }
    }

    private void check(ParsedPermission entry) {
        if (isLimitExceeded) {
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
        return (className.matches("javax?\\..*") ? className + " is refused" : "unknown permission class " + className)
                + ": the sandbox supports only the permissions of java.base and org.gridspace.policy; check the package and the spelling, as in java.io.FilePermission";
    }

    private void file(ParsedPermission entry) throws PolicyProblem {
        if (entry.actions(new ProblemCollector(problems.file())).contains("execute")) {
            if (isForOwner) {
                programsAt = entry.actionsAt();
            } else {
                problems.note(entry.actionsAt(), "execute is refused: programs " + OWNER_ONLY);
            }
        }
        FilePermissionValidator.Rule rule = validator.check(entry);
        if (rule.path().equals(Path.of(PolicyFile.SCRATCH))) {
            scratch |= rule.actions().contains("write");
        } else {
            paths.add(rule);
            if (paths.count() > MAX_TARGETS) {
                throw tooMany(entry, "more than " + MAX_TARGETS + " paths: grant their parent directories instead");
            }
        }
        add(entry, String.join(",", new TreeSet<>(rule.actions())));
    }

    /** Creates the error for an exceeded limit and skips all further permissions, of which there may be many. */
    private PolicyProblem tooMany(ParsedPermission entry, String text) {
        isLimitExceeded = true;
        return problem(entry.targetAt(), text);
    }

    private void socket(ParsedPermission entry) throws PolicyProblem {
        hosts.add(SocketPermissionValidator.check(problems, entry));
        if (hosts.size() > MAX_TARGETS) {
            throw tooMany(entry, "more than " + MAX_TARGETS + " hosts: remove some");
        }
    }

    private void property(ParsedPermission entry) throws PolicyProblem {
        List<String> actions = entry.actions(problems);
        for (String action : actions) {
            if (!action.equals("write") && !action.equals("read")) {
                problems.note(entry.actionsAt(), "PropertyPermission supports read and write, not '" + action + "'");
            }
        }
        String target = target(entry);
        if (target.indexOf('*') >= 0 && !target.equals("*") && target.indexOf('*') != target.length() - 1
                || target.endsWith("*") && target.length() > 1 && !target.endsWith(".*")) {
            throw problem(
                    entry.targetAt(),
                    "'" + target + "' would match nothing: '*' must be the whole name or follow a dot at the end");
        }
        boolean isGuarded = target.contains("*") || GUARDED_PROPERTIES.stream().anyMatch(target::startsWith);
        if (isGuarded && actions.contains("write")) {
            throw problem(
                    entry.targetAt(),
                    "writing '" + target + "' is refused: the sandbox runtime also reads it; grant only read");
        }
        add(entry, String.join(",", actions));
    }

    private void runtime(ParsedPermission entry) throws PolicyProblem {
        String target = target(entry);
        boolean environment = target.startsWith("getenv.");
        if (!HARMLESS_RUNTIME.contains(target) && !environment) {
            int dot = target.indexOf('.');
            String family = dot < 0 ? target : target.substring(0, dot);
            String reason = DANGEROUS_RUNTIME.get(family);
            throw problem(
                    entry.targetAt(),
                    "RuntimePermission \"" + target + "\" is refused: "
                            + (reason == null ? "it is not known to be harmless" : reason) + "; remove it");
        }
        noActions(entry);
        add(entry, "");
    }

    private void reflect(ParsedPermission entry) throws PolicyProblem {
        if (!target(entry).equals("suppressAccessChecks")) {
            throw problem(
                    entry.targetAt(),
                    "ReflectPermission \"" + target(entry)
                            + "\" is refused: it is not known to be harmless; only suppressAccessChecks is supported");
        }
        noActions(entry);
        add(entry, "");
    }

    private void resource(ParsedPermission entry) throws PolicyProblem {
        String target = target(entry);
        if (entry.actions() == null) {
            throw problem(entry.targetAt(), "ResourcePermission requires an amount, as in \"memory\", \"512m\"");
        }
        if (target.equals(Resource.MEMORY.label())
                && entry.actions().known().strip().equalsIgnoreCase(OwnerGrant.SHARE)) {
            if (!isForOwner) {
                throw problem(
                        entry.actionsAt(),
                        "a share of the memory can be granted only to " + OwnerPrincipal.class.getName());
            }
            hasShare = true;
            return;
        }
        ResourcePermission permission;
        try {
            permission = new ResourcePermission(target, entry.actions().known());
        } catch (IllegalArgumentException e) {
            boolean isKnown = Resource.named(target).isPresent();
            throw problem(isKnown ? entry.actionsAt() : entry.targetAt(), String.valueOf(e.getMessage()));
        }
        if (permission.amount() > 0 && permission.resource() == Resource.PROCESSES) {
            processesAt = entry.actionsAt();
        }
        if (!isForOwner
                && permission.amount() > 0
                && Set.of(Resource.PROCESSES, Resource.DISK).contains(permission.resource())) {
            throw problem(
                    entry.actionsAt(),
                    target + " must be 0, not '" + entry.actions().known() + "': more " + OWNER_ONLY);
        }
        if (limits.put(permission.resource(), permission.amount()) != null) {
            throw problem(entry.targetAt(), "the limit for '" + target + "' is set twice: remove one");
        }
    }

    private void sandbox(ParsedPermission entry) throws PolicyProblem {
        if (target(entry).equals(SandboxPermission.EVERYTHING_INSIDE)) {
            noActions(entry);
        }
        String actionsText = entry.actions() == null ? null : entry.actions().known();
        try {
            Path where = new SandboxPermission(target(entry), actionsText).directory();
            if (where == null) {
                everythingInside = true;
            } else if (directory == null) {
                directory = where;
                directoryAt = entry.targetAt();
            } else {
                throw problem(entry.targetAt(), "only one working directory can be set");
            }
        } catch (IllegalArgumentException e) {
            throw problem(entry.targetAt(), String.valueOf(e.getMessage()));
        }
    }

    private Handler refuse(String reason) {
        return entry -> {
            throw problem(entry.at(), entry.className() + " " + reason + ". Remove this permission");
        };
    }

    /** Rejects a permission that has actions. Blank actions are allowed, because the JDK ignores them. */
    private void noActions(ParsedPermission entry) throws PolicyProblem {
        if (entry.actions() != null && !entry.actions().text().isBlank()) {
            throw problem(entry.actionsAt(), entry.className() + " takes a target but no actions");
        }
    }

    private void add(ParsedPermission entry, String actions) throws PolicyProblem {
        permissions.add(new JobPermission(entry.className(), target(entry), actions));
    }

    private String target(ParsedPermission entry) throws PolicyProblem {
        return entry.target(problems, entry.className() + " requires a target");
    }

    private PolicyProblem problem(PolicyFilePosition at, String text) {
        return new PolicyProblem(problems.file(), at.line(), at.column(), text);
    }
}
