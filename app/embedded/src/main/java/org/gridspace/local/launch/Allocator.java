package org.gridspace.local.launch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;

/** The commands with which a cluster's scheduler provides a shell for one worker. Each takes the name of the allocation. Immutable. */
sealed interface Allocator {
    /** Returns the scheduler that the settings name, if they name one. */
    static Optional<Allocator> of(LaunchSettings settings) {
        List<String> words = settings.list(Key.WORDS);
        return switch (settings.kind()) {
            case SLURM -> Optional.of(new Slurm(words));
            case KUBERNETES ->
                Optional.of(new Kubernetes(
                        words.get(0),
                        words.subList(1, words.size()),
                        Kubernetes.slots(settings),
                        settings.number(Key.MEMORY, 0)));
            case SSH, COMMAND -> Optional.empty();
        };
    }

    /** Returns the command that waits for the allocation and runs a shell in it. */
    String start(String name);

    /** Returns the command that gives up the allocation. */
    String cancel(String name);

    /** Returns the command that gives up the allocation, but may leave a running worker the time to exit. */
    default String withdraw(String name) {
        return cancel(name);
    }

    /** Returns the commands that must precede all others in a shell. */
    default String prelude() {
        return "";
    }

    /** Returns the command that prints why the allocation has not started. */
    String whyWaiting(String name);

    /** Returns what the user can do if {@link #start} fails. */
    String remedy();

    /**
     * Returns a script that replaces its shell with one in an allocation. A waiting allocation does not read its input, so the script
     * watches for the end of the input itself. That also works when the program is killed.
     *
     * @param lost earlier allocations whose scripts may have been killed before they could give them up
     */
    default String script(String name, List<String> lost) {
        return prelude() + """
                trap 'exit 1' USR1
                exec 3<&0
                cancel() { %s; } < /dev/null > /dev/null 2>&1
                for gs_name in %s; do cancel; done
                gs_name=%s
                say ALLOCATING
                {
                  trap '' HUP TERM; cat <&3; exec > /dev/null
                  for gs_round in 1 2 3 4 5; do kill -0 $$ || break; %s; sleep 1; done
                  while cancel; kill -0 $$; do sleep 1; done
                } 2> /dev/null | { %s; cancel; kill -USR1 $$; } &
                wait
                exit 1""".formatted(cancel("$gs_name"), Shell.quote(lost), name, withdraw(name), start(name));
    }

    /** Returns the options with one of the given names, and their values. A name with one letter may have its value attached. */
    private static List<String> select(List<String> options, Set<String> names) {
        return IntStream.range(0, options.size())
                .filter(i -> names.contains(options.get(i).replaceFirst("(?s)^(-\\w|--[^=]+).*", "$1"))
                        || i > 0 && names.contains(options.get(i - 1)))
                .mapToObj(options::get)
                .toList();
    }

    /** @param options the user's options of {@code srun} */
    record Slurm(List<String> options) implements Allocator {
        /**
         * Inside a job, Slurm's variables describe that job, and would make srun start a step of it. Only those remain that select a cluster
         * or hold the user's defaults. Others would hide an allocation from scancel and squeue, or redirect the worker's streams.
         */
        @Override
        public String prelude() {
            return """
                    gs_job=${SLURM_JOB_ID-}${SLURM_JOBID-}
                    for gs_name in $(env | sed -n 's/^\\([A-Z][A-Z0-9_]*\\)=.*/\\1/p'); do
                      case $gs_name in
                        SCANCEL_* | SQUEUE_* | SLURM_LABELIO | SLURM_STD*MODE) unset "$gs_name" ;;
                        SLURM_CONF* | SLURM_CLUSTERS | SLURM_JWT | SLURM_ACCOUNT | SLURM_PARTITION | SLURM_QOS) ;;
                        SLURM_RESERVATION | SLURM_TIMELIMIT | SLURM_CONSTRAINT | SLURM_WCKEY) ;;
                        SLURM* | SRUN_* | PMI_* | PMIX_* | *_VISIBLE_DEVICES | GPU_DEVICE_ORDINAL | ZE_AFFINITY_MASK)
                          [ -z "$gs_job" ] || unset "$gs_name" ;;
                      esac
                    done
                    """;
        }

        /** Without {@code --unbuffered}, srun holds back incomplete lines. */
        @Override
        public String start(String name) {
            return "srun --unbuffered -n1 " + Shell.quote(options) + " -J " + name + " /bin/sh";
        }

        @Override
        public String cancel(String name) {
            return "scancel" + clusters() + " -n " + name;
        }

        @Override
        public String withdraw(String name) {
            return cancel(name) + " -t PENDING";
        }

        @Override
        public String whyWaiting(String name) {
            return "squeue" + clusters() + " -h -t PENDING -n " + name + " -o %r | sed '/^CLUSTER: /d'";
        }

        private String clusters() {
            return (" " + Shell.quote(select(options, Set.of("-M", "--clusters", "--cluster")))).stripTrailing();
        }

        @Override
        public String remedy() {
            return "Check that `" + ("srun " + Shell.quote(options)).strip() + " hostname` works";
        }
    }

    /**
     * @param options the user's options of {@code kubectl run}
     * @param taskBytes the memory of all tasks, or 0 for the default
     */
    record Kubernetes(String image, List<String> options, long slots, long taskBytes) implements Allocator {
        private static final long BYTES_PER_SLOT = 2L << 30;

        /** The options that select the cluster, the account and the namespace, which all commands need. */
        private static final Set<String> SELECTORS =
                Set.of(("-n --namespace --context --kubeconfig --cluster -s --server"
                                + " --tls-server-name --certificate-authority --user --as --as-group --as-uid --token --username"
                                + " --password --client-certificate --client-key --cache-dir")
                        .split(" "));

        /** Meets the standard {@code restricted}, and has the limits that quotas demand. */
        private static final String POD = """
                {"metadata": {"name": "%1$s",
                  "labels": {"app.kubernetes.io/name": "gridspace", "app.kubernetes.io/component": "launched-worker"}},
                 "spec": {"automountServiceAccountToken": false, "enableServiceLinks": false,
                  "securityContext": {"runAsNonRoot": true, "runAsUser": 1000, "seccompProfile": {"type": "RuntimeDefault"}},
                  "containers": [{"name": "worker", "resources": {"requests": %2$s, "limits": %2$s}, "securityContext": %3$s}]}}""";

        private static final String UNPRIVILEGED =
                "{\"allowPrivilegeEscalation\": false, \"capabilities\": {\"drop\": [\"ALL\"]}}";

        /**
         * The container's own process, whose output is logged. It ends after two minutes without a worker's shell, so a pod stops even if
         * nobody can delete it.
         */
        private static final String WATCHDOG = """
                trap exit TERM; idle=0
                while [ $idle -lt 24 ]; do
                  sleep 5 & wait
                  case `cat /proc/[0-9]*/cmdline 2> /dev/null | tr -d '\\000'` in *gridspace[-]shell*) idle=0 ;; *) idle=$((idle + 1)) ;; esac
                done""";

        /** A pod sees all cores of its node, so the number of slots cannot be left to the worker. */
        static long slots(LaunchSettings settings) {
            return settings.number(Key.SLOTS, 1);
        }

        /** {@code kubectl run} applies only one override, so {@code kubectl patch} adds the user's before the pod is created. */
        @Override
        public String start(String name) {
            long bytes = taskBytes == 0 ? slots * BYTES_PER_SLOT : taskBytes / 3 * 4;
            boolean isPrivileged = options.stream().anyMatch(option -> option.matches("--privileged(=true)?"));
            String pod = POD.formatted(
                    name,
                    "{\"cpu\": \"" + slots + "\", \"memory\": \"" + bytes + "\"}",
                    isPrivileged ? "{}" : UNPRIVILEGED);
            List<String> run =
                    new ArrayList<>(List.of("kubectl", "run", "worker", "--restart=Never", "--image", image));
            run.add("--labels=app.kubernetes.io/name=gridspace");
            run.addAll(options);
            run.addAll(List.of("--override-type=strategic", "--overrides=" + pod, "--dry-run=client", "-ojson"));
            run.addAll(List.of("--command", "--", "sh", "-c", WATCHDOG));
            String patch = value("--overrides")
                    .map(overrides ->
                            " && gs_pod=$(printf %s \"$gs_pod\" | " + kubectl() + " patch --local -f - -ojson "
                                    + Shell.quote(List.of(
                                            "--type", value("--override-type").orElse("strategic"), "-p", overrides))
                                    + ")")
                    .orElse("");
            return """
                    gs_pod=$(%1$s < /dev/null)%2$s && printf %%s "$gs_pod" | %3$s create -f - > /dev/null &&
                      while [ "$(%3$s get pod %4$s -o 'jsonpath={.status.phase}' < /dev/null)" = Pending ]; do sleep 2; done &&
                      %3$s exec -i %4$s -c worker -- sh -c 'sh; exit' gridspace-shell""".formatted(Shell.quote(run), patch, kubectl(), name);
        }

        /** Returns the last value that the user has given to an option. */
        private Optional<String> value(String option) {
            return select(options, Set.of(option)).stream()
                    .reduce((earlier, later) -> later)
                    .map(word -> word.replaceFirst("^" + option + "=", ""));
        }

        /** A user's kuberc file can make kubectl ask first. Versions before 1.29 never ask, and refuse the option. */
        @Override
        public String cancel(String name) {
            String delete = kubectl() + " delete pod " + name + " --ignore-not-found --wait=false";
            return delete + " --interactive=false || " + delete;
        }

        @Override
        public String whyWaiting(String name) {
            return kubectl() + " get pod " + name
                    + " -o 'jsonpath={.status.phase} {..waiting.reason} {..waiting.message} {.status.conditions[?(@.type==\"PodScheduled\")].message}'";
        }

        private String kubectl() {
            List<String> words = new ArrayList<>(List.of("kubectl"));
            words.addAll(select(options, SELECTORS));
            options.stream()
                    .filter(option -> option.startsWith("--insecure-skip-tls-verify"))
                    .forEach(words::add);
            return Shell.quote(words);
        }

        @Override
        public String remedy() {
            return "Check that `" + kubectl().replaceAll("(--(token|password)[ =])('[^']*'|\\S+)", "$1...")
                    + "` may create pods and pods/exec, and that the image has a shell. --overrides can change the pod, whose container is named worker";
        }
    }
}
