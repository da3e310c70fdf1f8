package org.gridspace.code;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes the calls with which code reaches files or servers that none of its values names. Stateless. */
final class OutsideCalls {
    private static final Pattern FILES = Pattern.compile(
            "(java/io/(File|File(Input|Output)Stream|FileReader|FileWriter|RandomAccessFile|PrintStream|PrintWriter)"
                    + "|java/util/(zip/ZipFile|jar/JarFile))\\.<init>\\(L(java/lang/String|java/net/URI);.*"
                    + "|java/nio/file/(Path\\.(of|getParent|resolveSibling)|Paths\\.get|FileSystem\\.getPath)\\(.*"
                    + "|java/io/File\\.getParentFile\\(.*");
    private static final Pattern CONNECTIONS = Pattern.compile(
            "(java/net/(URL|Socket|DatagramSocket)\\.(<init>|of)|java/net/URI\\.toURL|java/net/http/HttpClient\\.\\w+"
                    + "|java/nio/channels/\\w*(Socket|Datagram)Channel\\.open|javax/net/(ssl/SSL)?SocketFactory\\.createSocket"
                    + "|java/sql/DriverManager\\.getConnection|javax/sql/DataSource\\.getConnection)\\(.*");

    private OutsideCalls() {}

    /** Returns whether a text is a path that leads out of the folder against which it is resolved. */
    static boolean leavesFolder(String text) {
        return text.equals("..") || text.startsWith("../");
    }

    /** Returns what a call does, such as "opens files by name (with Path.of)", or null if it stays inside the task. */
    static @Nullable String describe(String owner, String name, String descriptor) {
        if (!owner.startsWith("java")) {
            return null;
        }
        String call = owner + "." + name + descriptor;
        String action = FILES.matcher(call).matches()
                ? "opens files by name"
                : CONNECTIONS.matcher(call).matches() ? "opens connections" : null;
        String type = owner.substring(owner.lastIndexOf('/') + 1);
        return action == null
                ? null
                : action + " (with " + (name.equals("<init>") ? "new " + type : type + "." + name) + ")";
    }
}
