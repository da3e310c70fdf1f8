package org.gridspace.sandbox.runtime;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.FilePermission;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.Permission;
import java.security.PermissionCollection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.travel.WarningReceiver;
import org.jspecify.annotations.Nullable;

/**
 * Warns the program when the sandbox has kept a task from a file or an address, or will discard its output. It goes by
 * the task's exception, the paths that it captures or returns, and the {@linkplain FileCalls file calls of the program's own classes},
 * so that the temporary files and probes of libraries cause no warning. Thread-safe.
 */
final class AccessAdvisor {
    /** One remedy often covers many folders. */
    private static final int MAX_WARNINGS = 4;

    private static final int MAX_PATHS = 10_000;
    private static final int MAX_CAUSES = 16;
    private static final String READ_ONLY = "Read-only file system";
    private static final String ANY_ADDRESS = "HOST:PORT";
    private static final Class<?> DEFAULT_PATH = Path.of("").getClass();

    /** Folders that no policy can grant as a whole. */
    private static final String TOO_GENERAL = "/|/tmp|/var|/var/tmp|/home|/home/[^/]+|/root|/Users/[^/]+";

    /** Folders that describe the machine, and hold none of the user's files. */
    private static final String SYSTEM = "/(dev(?!/shm)|proc|sys)(/.*)?";

    private static final String NEVER_GRANTED = "(/dev/shm|/run|/var/run)(/.*)?";

    /** The paths in a worker's folder for inputs, with and without isolation. */
    private static final String INPUT = "(.*/gridspace-(sandbox|cache)-[^/]+)?/inputs/.+";

    /** The paths in a task's temporary folders, which hold the read-only copies of small files. */
    private static final String COPY = ".*/files\\d{6,}/.+";

    /** The current directory of an isolated process whose tasks have no working directory. */
    private static final String RUNTIME_FOLDER = "/gridspace";

    private final WarningReceiver warnings;

    /** The granted paths other than scratch space, in which they may be mounted, and whether each is writable. */
    private final Map<Path, Boolean> granted = new HashMap<>();

    private final boolean hasHosts = System.getProperty("jdk.net.hosts.file") != null;
    private final boolean isConfined = !Boolean.getBoolean(SandboxProcessSettings.UNCONFINED);
    private final boolean isIsolated = Boolean.getBoolean(SandboxProcessSettings.ISOLATED);
    private final boolean hasPrograms = Boolean.getBoolean(SandboxProcessSettings.PROGRAMS);
    private final Path scratch = Path.of(System.getProperty("java.io.tmpdir"));
    private final String scratchName = scratch.toString();

    /** All names of scratch space. */
    private final List<Path> scratchFolders = new ArrayList<>(List.of(scratch));

    private final Set<String> told = ConcurrentHashMap.newKeySet();
    private final Set<Path> temporary = ConcurrentHashMap.newKeySet();

    /** The paths in scratch space that the running task has written, or passed to other code. */
    private final Map<Path, Use> inScratch = new ConcurrentHashMap<>();

    /** The paths in scratch space that the running task has looked at, and whether it has ever found them. */
    private final Map<Path, Boolean> examined = new ConcurrentHashMap<>();

    /** The paths in scratch space that string constants in the program's classes name. */
    private final Set<Path> constants = ConcurrentHashMap.newKeySet();

    /** Whether the running task has made a temporary file. */
    private volatile boolean hasTemporary;

    /** The unused paths in scratch space that the running task held when it started. */
    private final Set<Path> captured = ConcurrentHashMap.newKeySet();

    /** The way in which a call uses a path. */
    enum Use {
        READ,
        LIST,
        WRITE,
        UNKNOWN,
        TEMPORARY
    }

    AccessAdvisor(WarningReceiver warnings, PermissionCollection permissions) {
        this.warnings = warnings;

        for (Permission each : Collections.list(permissions.elements())) {

            if (each instanceof FilePermission && !each.getActions().equals("execute")) {
                String name = each.getName();
                Path path = Path.of(
                        name.endsWith("/-") || name.endsWith("/*") ? name.substring(0, name.length() - 2) : name);
                granted.put(
                        path,
                        granted.getOrDefault(path, false) || each.getActions().contains("write"));
            }
        }
        granted.remove(scratch);
        if (isIsolated) {
            scratchFolders.add(Path.of("/var/tmp"));
        }
        if (isIsolated && hasPrograms) {
            scratchFolders.add(Path.of("/dev/shm"));
        }
    }

    /** Returns whether a file call can fail without an exception. */
    boolean watchesCalls() {
        return isConfined;
    }

    /** Handles a file call that is about to be made. */
    void onUse(Path path, Use use) {
        if (use == Use.LIST && scratchFolders.contains(path)) {
            examined.put(path, false);
        } else if (use == Use.LIST && isIsolated && leadsToGrant(path)) {
            warn(hiddenFolder(path));
        } else if (!isInScratch(path)) {
            warn(use == Use.UNKNOWN || use == Use.TEMPORARY ? null : adviceFor(path, use));
        } else if (use == Use.TEMPORARY) {
            hasTemporary = true;
            if (temporary.size() >= MAX_PATHS) {
                temporary.remove(temporary.iterator().next());
            }
            temporary.add(path);
        } else if (inScratch.size() < MAX_PATHS && examined.size() < MAX_PATHS && !isTemporary(path)) {
            if (use == Use.WRITE || use == Use.UNKNOWN) {
                inScratch.merge(path, use, (earlier, now) -> earlier == Use.WRITE ? earlier : now);
            }
            if (use == Use.WRITE || Files.exists(path)) {
                examined.put(path, true);
            } else if (use != Use.UNKNOWN) {
                examined.putIfAbsent(path, false);
            }
        }
    }

    /** Returns whether a folder exists in the sandbox only because a granted path lies below it. */
    private boolean leadsToGrant(Path folder) {
        return !isGranted(folder, Use.READ) && granted.keySet().stream().anyMatch(each -> each.startsWith(folder));
    }

    /** Handles a string constant of a class that may make file calls. */
    void onConstant(String text) {
        Path path = scratchPathOf(text);
        if (path != null && constants.size() < MAX_PATHS) {
            constants.add(path);
        }
    }

    /** Returns the path that a name or a {@code file:} URI stands for, if the sandbox replaces it by scratch space. */
    private @Nullable Path scratchPathOf(String text) {
        String name = text.startsWith("file:/") ? text.substring("file:".length()) : text;
        boolean mayBeScratch = isIsolated
                && name.startsWith("/")
                && (name.contains("/tmp/") || name.contains("/shm/") || name.startsWith(scratchName));
        Path path = mayBeScratch ? FileCalls.pathOf(name) : null;
        return path != null && watchesCalls() && isInScratch(path) ? path : null;
    }

    /** Handles a string that a task holds, alone or as the name of a {@link Path} or {@link File}. */
    void onCaptured(String text) {
        Path path = scratchPathOf(text);
        if (path != null && captured.size() < MAX_PATHS && !hasContent(path)) {
            captured.add(path);
        }
    }

    /** Handles an object of a task's result. */
    void onReturned(Object value) {
        Class<?> type = value.getClass();
        if (type == DEFAULT_PATH
                || type == File.class
                || type == String.class && ((String) value).startsWith(scratchName)) {
            Path path = watchesCalls() ? FileCalls.pathOf(value) : null;
            if (path != null && isInScratch(path) && hasContent(path)) {
                warn(AccessAdvice.leftInScratch(scratch));
            }
        }
    }

    /** Reports the files that the last task has left in scratch space, or has failed to find there. */
    void onTaskEnd() {
        try {
            if (!captured.isEmpty() || !examined.isEmpty() || !inScratch.isEmpty()) {
                reportScratch();
            }
        } finally {
            captured.clear();
            examined.clear();
            inScratch.clear();
            hasTemporary = false;
        }
    }

    private void reportScratch() {
        for (Path path : captured) {
            if (hasContent(path)) {
                inScratch.put(path, Use.UNKNOWN);
            }
        }
        boolean hasWritten = inScratch.keySet().stream().anyMatch(this::isOwn);
        for (Path path : examined.keySet()) {
            if (scratchFolders.contains(path)) {
                warn(
                        hasWritten || hasTemporary
                                ? null
                                : isIsolated ? hiddenFolder(path) : adviceInScratch(path, Use.READ));
            } else if (!isOwn(path) && (isNamedByProgram(path) || !hasWritten && !isNamedAfterTemporary(path))) {
                warn(adviceInScratch(path, Use.READ));
            }
        }
        for (Path path : inScratch.keySet()) {
            if (!isTemporary(path) && hasContent(path) && !holdsTemporary(path)) {
                warn(AccessAdvice.leftInScratch(scratch));
            }
        }
    }

    /** Returns whether a task has created a path in scratch space, even if the path is gone again. */
    private boolean isOwn(Path path) {
        return examined.getOrDefault(path, false) || Files.exists(path);
    }

    /** Returns whether the program has chosen a missing path, or a missing folder above it. */
    private boolean isNamedByProgram(Path path) {
        for (Path each = path; each != null && !isOwn(each); each = each.getParent()) {
            if (captured.contains(each) || constants.contains(each)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasContent(Path path) {
        String[] names = path.toFile().list();
        return names == null ? Files.exists(path) : names.length > 0;
    }

    /** Adds advice to the exception of a task or an element, if the sandbox is its cause, and warns the program. */
    @SuppressWarnings("checkstyle:IllegalCatch") // the exception may override its methods
    void explain(Throwable thrown) {
        try {
            Throwable cause = thrown;
            for (int depth = 0; isConfined && cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
                String advice = adviceFor(cause);
                if (advice != null) {
                    var note = new SecurityException(advice);
                    note.setStackTrace(new StackTraceElement[0]);
                    thrown.addSuppressed(note);
                    if (!warnings.fails()) { // The task has failed already.
                        warn(advice);
                    }
                    return;
                }
            }
        } catch (RuntimeException e) {
            return;
        }
    }

    private @Nullable String adviceFor(Throwable cause) {
        if (!(cause instanceof IOException) && !(cause instanceof UnresolvedAddressException)) {
            return null;
        }
        String message = String.valueOf(cause.getMessage());
        if (message.startsWith("Cannot run program")) {
            return hasPrograms ? null : AccessAdvice.withoutPrograms();
        } else if (hasHosts && cause instanceof SocketException && message.contains("not permitted")) {
            return AccessAdvice.closedAddress(ANY_ADDRESS);
        } else if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
            return isIsolated || hasHosts ? AccessAdvice.closedAddress(ANY_ADDRESS) : null;
        } else if (cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof SocketException && message.contains("unreachable")) {
            return isIsolated && !hasHosts ? AccessAdvice.closedAddress(ANY_ADDRESS) : null;
        }
        String name = cause instanceof FileSystemException failed
                ? failed.getOtherFile() != null && message.contains(READ_ONLY)
                        ? failed.getOtherFile()
                        : failed.getFile()
                : cause instanceof FileNotFoundException ? message.replaceFirst(" \\([^()]*\\)$", "") : null;
        Path path = FileCalls.pathOf(name);
        if (path != null && isInAbsentScratch(path)) {
            return AccessAdvice.withoutScratchSpace();
        } else if (path == null || isTemporary(path)) {
            return null;
        }
        Use use = message.contains(READ_ONLY) || isOfWriting(cause) ? Use.WRITE : Use.READ;
        if (cause instanceof AccessDeniedException
                || message.endsWith("(Permission denied)")) { // as for the tasks of root
            return adviceForMode(path, use);
        }
        return cause instanceof NoSuchFileException
                        || cause instanceof FileNotFoundException
                        || message.contains(READ_ONLY)
                ? adviceFor(path, use)
                : null;
    }

    /** Returns advice for a use that the mode of a file forbids. */
    private @Nullable String adviceForMode(Path path, Use use) {
        if ((isInput(path) || matches(path, COPY)) && Files.isReadable(path)) {
            return AccessAdvice.readOnlyInput();
        }
        return isIsolated && isGranted(path, use) ? null : denied(path, use);
    }

    private boolean isInput(Path path) {
        return matches(path, INPUT) && isGranted(path, Use.READ);
    }

    private static boolean matches(Path path, String pattern) {
        return path.toString().replace(File.separatorChar, '/').matches(pattern);
    }

    private static boolean isOfWriting(Throwable failure) {
        for (StackTraceElement frame : failure.getStackTrace()) {
            if (frame.getModuleName() == null) {
                break;
            } else if (frame.getClassName().equals("java.io.FileOutputStream")
                    || frame.getMethodName().matches("newOutputStream|create(File|Director|Temp).*")) {
                return true;
            }
        }
        return false;
    }

    /** Returns advice if the sandbox keeps tasks from using a path in the given way. */
    private @Nullable String adviceFor(Path path, Use use) {
        if (isInAbsentScratch(path)) {
            return AccessAdvice.withoutScratchSpace();
        } else if (isInScratch(path)) {
            return isIsolated ? adviceInScratch(path, use) : null;
        } else if (isGranted(path, use) || path.toString().matches(SYSTEM)) {
            return null;
        }
        boolean isKept = use == Use.WRITE ? isIsolated && !Files.isDirectory(path) : isIsolated && !Files.exists(path);
        return isKept ? denied(path, use) : null;
    }

    private boolean isInAbsentScratch(Path path) {
        return isIsolated && path.startsWith(scratch) && !Files.exists(scratch);
    }

    /** In an isolated process, scratch space hides the machine's own folder of that name. */
    private String adviceInScratch(Path path, Use use) {
        return isIsolated
                ? denied(path, use) + AccessAdvice.HOME_IS_SCRATCH
                : AccessAdvice.missingInOwnHome(scratch, path);
    }

    private static String hiddenFolder(Path folder) {
        return folder.toString().matches(TOO_GENERAL + "|" + NEVER_GRANTED)
                ? AccessAdvice.neverShown(folder)
                : AccessAdvice.hidden(folder, true);
    }

    private String denied(Path path, Use use) {
        Path parent = path.getParent();
        if (use == Use.WRITE && isInput(path)) {
            return AccessAdvice.readOnlyInput();
        } else if (path.startsWith(RUNTIME_FOLDER)) {
            return AccessAdvice.withoutWorkingDirectory();
        } else if (path.toString().matches(NEVER_GRANTED)) {
            return AccessAdvice.neverShown(Path.of(path.toString().replaceFirst(NEVER_GRANTED, "$1")));
        } else if (use != Use.WRITE && path.toString().matches(TOO_GENERAL)) {
            return AccessAdvice.neverShown(path);
        }
        boolean isFolder = parent != null && !parent.toString().matches(TOO_GENERAL);
        Path named = isFolder && parent != null ? parent : path;
        isFolder |= !String.valueOf(path.getFileName()).contains(".");
        return use == Use.WRITE ? AccessAdvice.readOnly(named, isFolder) : AccessAdvice.hidden(named, isFolder);
    }

    private boolean isGranted(Path path, Use use) {
        for (Map.Entry<Path, Boolean> each : granted.entrySet()) {
            if (path.startsWith(each.getKey()) && (use != Use.WRITE || each.getValue())) {
                return true;
            }
        }
        return false;
    }

    private boolean isInScratch(Path path) {
        for (Path folder : scratchFolders) {
            if (path.startsWith(folder)) {
                return !path.equals(folder) && !isGranted(path, Use.READ);
            }
        }
        return false;
    }

    private boolean isTemporary(Path path) {
        for (Path each = path; each != null; each = each.getParent()) {
            if (temporary.contains(each)) {
                return true;
            }
        }
        return false;
    }

    private boolean isNamedAfterTemporary(Path path) {
        return temporary.stream().anyMatch(each -> path.toString().startsWith(each.toString()));
    }

    private boolean holdsTemporary(Path folder) {
        for (Path each : temporary) {
            if (each.startsWith(folder)) {
                return true;
            }
        }
        return false;
    }

    private void warn(@Nullable String advice) {
        if (advice != null && (warnings.fails() || told.size() < MAX_WARNINGS && told.add(advice))) {
            warnings.accept(advice);
        }
    }
}
