package org.gridspace.local.launch;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gridspace.common.Sha256;
import org.gridspace.disk.Os;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;
import org.gridspace.grid.launch.LaunchSettings.Kind;
import org.gridspace.local.worker.TemporaryJarCopies;
import org.gridspace.local.worker.WorkerClassPath;
import org.gridspace.local.worker.WorkerCommandLine;

/** Turns a shell into a worker: finds Java, sends the jars that the machine's cache lacks, and starts {@link LaunchedWorkerMain}. Immutable. */
final class WorkerInstaller {
    /** The answer with which the worker takes over the pipe. */
    static final String TUNNEL = "TUNNEL";

    private static final String FAILED = "FAILED ";
    private static final String NOTICE = "NOTICE ";
    private static final String JAR = "JAR ";
    private static final int HASH_BYTES = 16;

    /**
     * Follows the definitions of the variables. A whole jar is never replaced, because machines may share a home folder.
     *
     * <p>Slurm ends an allocation by signalling all its processes. Unlike a JVM, {@code cat} ends at once, so the program never hears of the
     * failures that the signal causes. A worker that has lost its program cancels its allocation, because its srun may have been killed.
     * If the shell outlives a worker that has not shut down, it confirms the crash; see {@code CrashJournal}.
     */
    private static final String SCRIPT = """
            fail() { say "FAILED $*"; exit 1; }
            gs_tmp=${TMPDIR-}
            for gs_word in ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} ${_JAVA_OPTIONS-}; do
              case $gs_word in -Djava.io.tmpdir=*) gs_tmp=${gs_word#*=} ;; esac
            done
            [ -z "$gs_tmp" ] || { [ -d "$gs_tmp" ] && [ -w "$gs_tmp" ]; } ||
              { say "NOTICE Ignoring the temporary folder $gs_tmp, which is missing or read-only"; gs_tmp=; }
            case $gs_tmp in [!/]*) gs_tmp=$PWD/$gs_tmp ;; esac
            case $gs_java in '~/'*) gs_java=$HOME/${gs_java#??} ;; esac
            [ ! -d "$gs_java" ] || gs_java=$gs_java/bin/java
            gs_fallback=${gs_java:-${gs_earlier_java-}}
            unset $gs_unset gs_earlier_java
            [ -n "$gs_java" ] || [ ! -x "${JAVA_HOME-}/bin/java" ] || gs_java=${JAVA_HOME:+$JAVA_HOME/bin/java}
            gs_remedy='Install Java 25 or later there, or name it with the option java, or load it with the option setup'
            recent() {
              gs_version=$("$1" -XX:-UsePerfData -Xmx16m -version 2>&1 < /dev/null)
              case $gs_version in *'version "2'[5-9]* | *'version "'[3-9][0-9]*) gs_java=$1 ;; *) false ;; esac
            }
            recent "${gs_java:=java}" || recent "${gs_fallback:-$gs_java}" || {
              command -v "$gs_java" > /dev/null || fail "$gs_java was not found. $gs_remedy"
              fail "$gs_java is too old or does not run ($(printf '%s\\n' "$gs_version" | head -n 1)). $gs_remedy"
            }
            own() { [ ! -h "$1" ] && [ -d "$1" ] && [ -O "$1" ]; }
            private() { mkdir -m 700 "$1"; own "$1"; }
            usable() {
              gs_dir=$1/gridspace/launch/$gs_hash
              (umask 077; mkdir -p "$1/gridspace") && [ -O "$1/gridspace" ] &&
                { [ ! -h "$1/gridspace" ] || [ -n "$(find "$1/gridspace" -prune -user "$(id -u)")" ]; } &&
                private "${gs_dir%/*}" && private "$gs_dir" && touch "$gs_dir" "$gs_dir/gridspace-launch"
            }
            expired() {
              own "$1" && expr "/${1##*/}" : '/[0-9a-f]\\{32\\}$' && ls "$1"/gridspace-* && [ -n "$(find "$1" -prune -mtime +30)" ] &&
                [ -z "$(find "$1/." ! -name . \\( ! -type f -o ! -name '*.jar*' ! -name gridspace-launch \\))" ]
            }
            if ! usable "${XDG_CACHE_HOME:-${HOME:-/dev/null}/.cache}" 2> /dev/null; then
              [ ! -e "${gs_dir%/*/*}" ] ||
                say "NOTICE Using the temporary folder, because ${gs_dir%/*} is read-only, a link or another user's"
              export XDG_CACHE_HOME="${gs_tmp:-/tmp}/gridspace-cache-$(id -u)"
              { private "$XDG_CACHE_HOME" && usable "$XDG_CACHE_HOME"; } 2> /dev/null ||
                fail 'neither the home folder nor the temporary folder is writable. Set XDG_CACHE_HOME with the option setup'
            fi
            whole() { [ -f "$1" ] && [ $(wc -c < "$1") = "$gs_size" ]; }
            gs_path=
            for gs_jar in $gs_jars; do
              gs_size=${gs_jar%%:*} gs_file=$gs_dir/${gs_jar#*:}
              gs_path=${gs_path:+$gs_path:}$gs_file
              whole "$gs_file" && continue
              [ "$gs_path" != "$gs_file" ] || for gs_old in "${gs_dir%/*}"/*; do expired "$gs_old" && rm -rf "$gs_old"; done > /dev/null 2>&1
              gs_part=$gs_file.${gs_marker% }
              say "JAR ${gs_jar#*:}"
              head -c "$gs_size" > "$gs_part" && whole "$gs_part" &&
                { ln "$gs_part" "$gs_file" 2> /dev/null || whole "$gs_file" || mv -f "$gs_part" "$gs_file"; }
              rm -f "$gs_part"
              whole "$gs_file" || fail "cannot store Gridspace in $gs_dir. Free some space there"
            done
            case $(locale charmap 2> /dev/null) in ANSI_X3.4-1968 | '') export LC_ALL=C.UTF-8 ;; esac
            export SHLVL=2 # below that level, bash takes itself for the shell of an ssh login, and runs .bashrc
            gs_job=
            [ -z "${SLURM_JOB_ID-}" ] ||
              gs_job=$(unset SQUEUE_PARTITION SQUEUE_STATES SQUEUE_ACCOUNT SQUEUE_QOS SQUEUE_NAMES
                squeue -h -j "$SLURM_JOB_ID" -O TimeLeft:20,tres-alloc:400 2> /dev/null < /dev/null)
            set -- $gs_options ${gs_tmp:+"-Djava.io.tmpdir=$gs_tmp"} -cp "$gs_path" "$gs_main" "$gs_marker" "$gs_job"
            [ -n "$gs_allocation" ] || exec "$gs_java" "$@"
            trap : TERM
            exec 4>&2 2> /dev/null
            {
              gs_rename=mv; trap gs_rename=: TERM
              "$gs_java" -Dgridspace.launch.allocation="$gs_allocation" "$@" 2>&4 4>&-
              gs_code=$?
              [ $gs_code != $gs_abandoned ] || scancel -n "$gs_allocation" >&2
              for gs_file in "${gs_dir%/*/*}"/running/*."$gs_allocation"; do
                [ -f "$gs_file" ] && sleep 1 && $gs_rename "$gs_file" "${gs_file%.*}.running"
              done
              [ $gs_code = 0 ] || [ $gs_rename = : ] || echo "Java has exited with code $gs_code" >&4
            } | cat
            exit
            """;

    /** Standard output belongs to the tunnel, and the heap starts small because the machine may be large. */
    private static final List<String> JVM_OPTIONS = List.of("-Xms32m", "-Xlog:disable", "-XX:+DisplayVMOutputToStderr");

    private final Map<String, byte[]> jars = new LinkedHashMap<>();
    private final String hash;

    /** Signals a failure whose message includes its remedy. */
    static final class Failure extends IOException {
        private static final long serialVersionUID = 1L;

        Failure(String message) {
            super(message);
        }
    }

    /** Reads the jars at once, so that a later build cannot change them. */
    WorkerInstaller() throws IOException {
        try (var copies = new TemporaryJarCopies()) {
            MessageDigest digest = Sha256.newDigest();
            for (Path entry : WorkerClassPath.find(copies, LaunchedWorkerMain.class)) {
                boolean isFolder = Files.isDirectory(entry);
                byte[] jar = isFolder ? zip(entry) : Files.readAllBytes(entry);
                String name = entry.getFileName().toString().replaceAll("[^\\w.-]", "_");
                jars.put(isFolder || jars.containsKey(name) ? jars.size() + "-" + name + ".jar" : name, jar);
                digest.update(jar);
            }
            hash = HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
        }
    }

    private static byte[] zip(Path folder) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes);
                Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                var entry = new ZipEntry(Os.relativeName(folder, file));
                entry.setTime(0);
                zip.putNextEntry(entry);
                Files.copy(file, zip);
            }
        }
        return bytes.toByteArray();
    }

    /**
     * Starts the worker, and returns when its tunnel begins.
     *
     * @param name the name of its allocation, if it has one
     * @param onNotice gets each warning for the user
     */
    void install(Shell shell, LaunchSettings settings, String name, Consumer<String> onNotice) throws IOException {
        shell.run(variables(settings, name) + SCRIPT);
        for (String answer = shell.answer(); !answer.equals(TUNNEL); answer = shell.answer()) {
            if (answer.startsWith(FAILED)) {
                throw new Failure(answer.substring(FAILED.length()));
            } else if (answer.startsWith(NOTICE)) {
                onNotice.accept(answer.substring(NOTICE.length()));
            } else if (answer.startsWith(JAR)) {
                shell.send(jars.getOrDefault(answer.substring(JAR.length()), new byte[0]));
            }
        }
    }

    private String variables(LaunchSettings settings, String name) {
        return Map.of(
                        "allocation", settings.kind() == Kind.SLURM ? name : "",
                        "abandoned", Integer.toString(LaunchedWorkerMain.ABANDONED),
                        "java", settings.text(Key.JAVA).orElse(""),
                        "unset", String.join(" ", WorkerCommandLine.JVM_VARIABLES),
                        "hash", hash,
                        "jars",
                                jars.entrySet().stream()
                                        .map(jar -> jar.getValue().length + ":" + jar.getKey())
                                        .collect(Collectors.joining(" ")),
                        "options",
                                String.join(" ", WorkerCommandLine.JVM_OPTIONS) + " " + String.join(" ", JVM_OPTIONS),
                        "main", LaunchedWorkerMain.class.getName())
                .entrySet()
                .stream()
                .map(variable -> "gs_" + variable.getKey() + "=" + Shell.quote(variable.getValue()) + "\n")
                .collect(Collectors.joining());
    }
}
