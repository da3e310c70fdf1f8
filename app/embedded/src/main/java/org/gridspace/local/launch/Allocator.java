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

        /** The options that select the cluster and the namespace, which all commands need. */
        private static final Set<String> SELECTORS = Set.of(
                "-n", "--namespace", "--context", "--kubeconfig", "--cluster", "--user", "--as", "-s", "--server");

        /** A pod sees all cores of its node, so the number of slots cannot be left to the worker. */
        static long slots(LaunchSettings settings) {
            return settings.number(Key.SLOTS, 1);
        }

        @Override
        public String start(String name) {
            long bytes = taskBytes == 0 ? slots * BYTES_PER_SLOT : taskBytes / 3 * 4;
            String pod =
                    ("{'spec':{'automountServiceAccountToken':false,'enableServiceLinks':false,'containers':[{'name':'"
                                    + name + "','resources':{'requests':{'cpu':'" + slots + "','memory':'" + bytes
                                    + "'},'limits':{'memory':'" + bytes + "'}}}]}}")
                            .replace('\'', '"');
            List<String> words = new ArrayList<>(
                    List.of("kubectl", "run", name, "-i", "--rm", "--quiet", "--restart=Never", "--image", image));
            words.addAll(List.of(
                    "--labels=app.kubernetes.io/name=gridspace,app.kubernetes.io/component=launched-worker",
                    "--pod-running-timeout=24h",
                    "--override-type=strategic",
                    "--overrides=" + pod));
            words.addAll(options);
            return Shell.quote(words) + " --command -- sh";
        }

        @Override
        public String cancel(String name) {
            return kubectl() + " delete pod " + name + " --ignore-not-found --wait=false";
        }

        @Override
        public String whyWaiting(String name) {
            return kubectl() + " get pod " + name
                    + " -o 'jsonpath={.status.phase} {..waiting.reason} {..waiting.message} {.status.conditions[?(@.type==\"PodScheduled\")].message}'";
        }

        private String kubectl() {
            return ("kubectl " + Shell.quote(select(options, SELECTORS))).strip();
        }

        @Override
        public String remedy() {
            return "Check that `" + kubectl() + " run test -i --rm --restart=Never --image " + Shell.quote(image)
                    + " --command -- java -version` works";
        }
    }
}
