package org.gridspace.local.launch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    /** Returns the command that gives up the allocation, if ending its shell's input does not. It is repeated each second, and {@code gs_round} counts how often. */
    String cancel(String name);

    /** Returns the command that prints why the allocation has not started. */
    String whyWaiting(String name);

    /** Returns what the user can do if {@link #start} fails. */
    String remedy();

    /**
     * Returns a script that replaces its shell with one in an allocation. A waiting allocation does not read its input, so the script
     * watches for the end of the input itself. That also works when the program is killed.
     */
    default String script(String name) {
        return """
                trap 'exit 1' USR1
                exec 3<&0
                say ALLOCATING
                {
                  trap '' TERM; cat <&3; exec > /dev/null; gs_round=0
                  while :; do %s; sleep 1; kill -0 $$ || break; gs_round=$((gs_round + 1)); done
                } 2> /dev/null | { %s; kill -USR1 $$; } &
                wait
                exit 1""".formatted(cancel(name), start(name));
    }

    /** @param options the user's options of {@code srun} */
    record Slurm(List<String> options) implements Allocator {
        /** Without {@code --unbuffered}, srun holds back incomplete lines. */
        @Override
        public String start(String name) {
            return "srun --unbuffered -n1 " + Shell.quote(options) + " -J " + name + " /bin/sh";
        }

        @Override
        public String cancel(String name) {
            return "scancel $([ $gs_round -ge 5 ] || echo -t PENDING) -n " + name;
        }

        @Override
        public String whyWaiting(String name) {
            return "squeue -h -t PENDING -n " + name + " -o %r";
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
            List<String> words = new ArrayList<>(List.of("kubectl"));
            for (int i = 0; i < options.size(); i++) {
                String option = options.get(i);
                if (SELECTORS.contains(option.split("=", 2)[0])
                        || option.matches("-[ns].+")
                        || i > 0 && SELECTORS.contains(options.get(i - 1))) {
                    words.add(option);
                }
            }
            return Shell.quote(words);
        }

        @Override
        public String remedy() {
            return "Check that `" + kubectl() + " run test -i --rm --restart=Never --image " + Shell.quote(image)
                    + " --command -- java -version` works";
        }
    }
}
