package org.gridspace.code;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.code.ClassReferences.Member;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** Recognizes the calls with which code reaches files or servers that none of its values names. Confined to one thread. */
final class OutsideCalls {
    private static final Pattern FILES = Pattern.compile(
            "(java/io/(File|File(Input|Output)Stream|FileReader|FileWriter|RandomAccessFile|PrintStream|PrintWriter)"
                    + "|java/util/(zip/ZipFile|jar/JarFile))\\.<init>\\(L(java/lang/String|java/net/URI);.*"
                    + "|java/nio/file/(Path\\.(of|getParent|resolveSibling)|Paths\\.get|FileSystem\\.getPath)\\(.*"
                    + "|java/io/File\\.getParentFile\\(.*");
    private static final Pattern CONNECTIONS = Pattern.compile(
            "(java/net/(URL|Socket|DatagramSocket)\\.(<init>|of)|java/net/URI\\.toURL|java/net/http/HttpClient\\.\\w+"
                    + "|java/nio/channels/\\w*(Socket|Datagram)Channel\\.open|javax/net/(ssl/SSL)?SocketFactory\\.createSocket"
                    + "|java/sql/DriverManager\\.getConnection|java/sql/Driver\\.connect"
                    + "|javax/sql/\\w*DataSource\\.(get\\w*Connection|create\\w*ConnectionBuilder))\\(.*");

    private static final Pattern CHANGES = Pattern.compile(
            "(java/io/(FileOutputStream|FileWriter|RandomAccessFile)\\.<init>|java/io/File\\.(create|delete|mkdir|rename)\\w*"
                    + "|java/nio/file/Files\\.(write|new(OutputStream|BufferedWriter|ByteChannel)|create|delete|copy|move)\\w*"
                    + "|java/nio/channels/\\w*FileChannel\\.write|java/lang/(ProcessBuilder\\.start\\w*|Runtime\\.exec))\\(.*"
                    + "|java/io/Print(Stream|Writer)\\.<init>\\(Ljava/(lang/String|io/File);.*");

    private final FieldReachability code;
    private final List<Class<?>> instantiated;
    private final Map<String, Set<String>> jdkTypes = new HashMap<>();

    OutsideCalls(FieldReachability code) {
        this.code = code;
        this.instantiated = code.instantiated().values().stream()
                .flatMap(type -> ClassFile.load(type.name(), type.loader()).stream())
                .toList();
    }

    /** Returns what the code does, such as "opens files by name (with Path.of)", unless it stays inside the task. */
    Optional<String> describe() {
        if (code.strings().stream().anyMatch(text -> text.equals("..") || text.startsWith("../"))
                && code.calls().keySet().stream()
                        .flatMap(this::jdkTypesOf)
                        .anyMatch(type -> type.matches("java/nio/file/Path|java/io/File"))) {
            return Optional.of("opens files by name (with .. in a path)");
        }
        return code.calls().keySet().stream()
                .flatMap(call -> jdkTypesOf(call).flatMap(type -> Stream.ofNullable(describe(call, type))))
                .min(Comparator.naturalOrder());
    }

    /** Returns whether the code can change files, open connections or start programs. */
    boolean hasEffects() {
        return code.calls().keySet().stream()
                .flatMap(call -> jdkTypesOf(call).map(type -> type + "." + call.name() + call.descriptor()))
                .anyMatch(method -> CHANGES.matcher(method).matches()
                        || CONNECTIONS.matcher(method).matches());
    }

    private static @Nullable String describe(Member call, String jdkType) {
        String method = jdkType + "." + call.name() + call.descriptor();
        String action = FILES.matcher(method).matches()
                ? "opens files by name"
                : CONNECTIONS.matcher(method).matches() ? "opens connections" : null;
        String type = call.owner().substring(call.owner().lastIndexOf('/') + 1);
        return action == null
                ? null
                : action + " (with " + (call.name().equals("<init>") ? "new " + type : type + "." + call.name()) + ")";
    }

    /**
     * Returns the JDK's types whose method a call may run or implement: the supertypes of the class that it names, and
     * those of the program's subtypes of that class, which may inherit the method from elsewhere.
     */
    private Stream<String> jdkTypesOf(Member call) {
        if (call.name().equals("<init>") && code.instantiated().containsKey(call.owner())) {
            return Stream.empty(); // The constructor's own call of its superclass counts.
        }
        return jdkTypes
                .computeIfAbsent(call.owner(), owner -> {
                    Set<String> types = new HashSet<>();
                    ClassFile.load(owner, Objects.requireNonNull(code.calls().get(call)))
                            .ifPresent(named -> {
                                addJdkTypes(named, types);
                                instantiated.stream()
                                        .filter(each -> named.getClassLoader() != null && named.isAssignableFrom(each))
                                        .forEach(each -> addJdkTypes(each, types));
                            });
                    return types;
                })
                .stream();
    }

    private static void addJdkTypes(@Nullable Class<?> type, Set<String> to) {
        if (type != null) {
            if (type.getName().startsWith("java")) {
                to.add(Type.getInternalName(type));
            }
            addJdkTypes(type.getSuperclass(), to);
            Stream.of(type.getInterfaces()).forEach(each -> addJdkTypes(each, to));
        }
    }
}
