#!/bin/sh
# Implements `./gridspace test`: installs the packages that the tests need, builds, and runs the test classes from one queue.
# The launcher has set JAVA_HOME.
# shellcheck disable=SC2086 # lists are strings, so word splitting is intended
set -eu
cd "$(dirname "$0")/../.."

usage() {
  cat << END
Usage: ./gridspace test [--ci | --all | --guest | --release] [-DNAME=VALUE...] [CLASS | MODULE...]
       ./gridspace test --lint [MODULE...]
Runs the unit and component tests of every module, and one end-to-end test each of the demo, a durable space and the sandbox.
  --ci           also run all linters and the system tests in testing/build/core-system-tests.txt
  --all          also run all linters, the system tests (*IT), and all seeds of the randomized tests; leave out the classes in
                 testing/build/slow-tests.txt that have passed before with the same inputs
  --guest        run only the tests that boot a guest machine with a real kernel and systemd, which --all leaves out
  --release      like --all and --guest together, but leave out nothing
  --lint         run only the linters, on the modules with uncommitted changes or on the named modules
  -DNAME=VALUE   set a system property in the tests; -Dforks=N sets how many JVMs run tests at a time
  CLASS          run only this class, such as EngineModelTest or DemoIT
  MODULE         run only this module's tests, such as space-server/engine
END
}

refuse() { echo "gridspace test: $1" >&2; exit 2; }

all_modules=$(sed -n 's,.*<module>\(.*\)</module>.*,\1,p' pom.xml)

# Prints the module with the given directory, or the modules that contain the given test class.
modules_of() {
  for module in $all_modules; do
    if [ "$module" = "${1%/}" ] || find "$module/src/test/java" -name '*.java' 2> /dev/null | grep -qF "/$1.java"; then echo "$module"; fi
  done
}

# Prints the modules that have uncommitted changes.
changed_modules() {
  for module in $all_modules; do
    [ -z "$(git status --porcelain -- "$module/src" "$module/web" "$module/pom.xml")" ] || echo "$module"
  done
}

cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}/gridspace-tests
start=$(date +%s)
mode='' system_tests='' forks='' selected=''
for word in "$@"; do
  case "$word" in
    --ci | --all | --guest | --release | --lint)
      [ -z "$mode" ] || refuse "$mode and $word cannot be combined"
      mode=$word
      case $word in --guest) selected="$selected app/cli" ;; --lint) ;; *) system_tests=yes ;; esac
      ;;
    -h | --help) usage && exit ;;
    -Dforks=*) forks=$word ;;
    -D*) ;;
    -*) refuse "unknown option $word
$(usage)" ;;
    *)
      found=$(modules_of "$word")
      [ -n "$found" ] || refuse "there is no test class or module $word"
      selected="$selected $found"
      case "$word" in Guest*IT) ;; *IT) system_tests=yes ;; esac
      ;;
  esac
done

missing=''
# need PROGRAM PACKAGE
need() { command -v "$1" > /dev/null || missing="$missing $2"; }

# Installs only the program promtool. Before Debian 13 it is part of the package prometheus, which would start a server.
install_promtool() {
  echo "Installing promtool in /usr/local/bin for the tests"
  download=$(mktemp -d)
  (cd "$download" && { apt-get -qq download promtool || apt-get -qq download prometheus; } 2> /dev/null &&
    dpkg-deb -x ./*.deb . && install usr/bin/promtool /usr/local/bin/) || echo "Could not install promtool. Tests that need it are skipped."
  rm -rf "$download"
}

install_packages() {
  need bwrap bubblewrap
  if [ -n "$system_tests" ]; then
    need /usr/bin/chromium chromium
    need /usr/bin/chromedriver chromium-driver
    need parallel parallel # to compare gridspace each with
    need /usr/bin/python3 python3
    need jq jq
    need /usr/lib/cargo/bin/coreutils/env rust-coreutils # the env of Ubuntu 26.04
    need make make
    need ffmpeg ffmpeg
    [ -z "$wants_signing" ] || need gpg-agent gnupg
    [ -z "$wants_manual" ] || need /usr/bin/mkdocs 'mkdocs mkdocs-material'
  fi
  if [ "$(id -u)" != 0 ] || ! command -v apt-get > /dev/null; then
    [ -z "$system_tests" ] || need promtool prometheus
    [ -z "$missing" ] || echo "Missing packages:$missing. Installing them automatically requires root and apt-get. Tests that need them are skipped."
    return 0
  fi
  if [ -n "$wants_guest" ]; then
    need linux.uml user-mode-linux
    need mmdebstrap mmdebstrap
    need mke2fs e2fsprogs
    need ssh openssh-client
    need ip iproute2
  fi
  wants_promtool=''
  if [ -n "$system_tests" ]; then
    need ip iproute2 # only root can create network namespaces
    need nft nftables
    need faketime faketime
    need curl curl
    if [ -n "$wants_cluster" ]; then
      need ps procps
      need ssh openssh-client
      need /usr/sbin/sshd openssh-server
      need /usr/sbin/slurmctld 'slurmctld slurmd slurm-client munge'
    fi
    [ -z "$wants_database" ] || ls /usr/lib/postgresql/*/bin/initdb > /dev/null 2>&1 || missing="$missing postgresql"
    [ -z "$wants_database" ] || need /usr/sbin/mariadbd mariadb-server
    need busybox busybox # simulates a system without the GNU tools
    need deb-systemd-helper init-system-helpers # dependencies of the Debian package
    need adduser adduser
    command -v promtool > /dev/null || wants_promtool=yes
  fi
  [ -n "$missing$wants_promtool" ] || return 0
  apt-get -qq update > /dev/null || true
  [ -z "$wants_promtool" ] || install_promtool
  [ -n "${missing% }" ] || return 0
  echo "Installing packages for the tests:$missing"
  # The tests start their own servers, so the packages must not start any.
  if [ ! -e /usr/sbin/policy-rc.d ]; then
    printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d
    trap 'rm /usr/sbin/policy-rc.d' EXIT
    trap 'exit 130' INT TERM
    blocks_servers=yes
  fi
  DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends $missing > /dev/null ||
    echo "Could not install$missing. Tests that need them fail or are skipped."
  for server in openssh-server:ssh munge:munge slurmctld:slurmctld slurmd:slurmd postgresql:postgresql mariadb-server:mariadb; do
    case "$missing " in *" ${server%:*} "*) systemctl disable "${server#*:}" > /dev/null 2>&1 || true ;; esac
  done
  [ -z "${blocks_servers:-}" ] || { rm /usr/sbin/policy-rc.d && trap - EXIT INT TERM; }
}

# install_kubernetes FOLDER [PACKAGE...]: installs a Kubernetes control plane and further packages from conda-forge, because Debian lacks them.
install_kubernetes() {
  prefix=$cache/$1
  shift
  [ ! -x "$prefix/bin/kube-apiserver" ] || return 0
  echo "Installing Kubernetes in $prefix for the tests"
  micromamba create -q -y -p "$prefix" --override-channels -c conda-forge kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd "$@" > /dev/null ||
    echo "Could not install it, which requires micromamba. Tests that need it are skipped."
}

logs=testing/testkit/target
mkdir -p "$logs"

# failed WHAT LOG
failed() {
  grep -E '^\[(ERROR|WARN)\]' "$2" | head -n 60 >&2
  echo "gridspace test: $1 failed, so no test has run; the full output is in $PWD/$2" >&2
  exit 1
}

# Prints modules as the value of Maven's option -pl.
list() { echo "$@" | tr ' ' ,; }

compile() { mvn -B -ntp -T 2 -DskipTests -Ptest-queue "$@" > "$logs/build.log" 2>&1; }

# compile_selected MORE_MODULES OPTION...: builds what has changed in the selected modules, in their tests, in MORE_MODULES, and in all
# modules that these depend on.
compile_selected() {
  for module in $all_modules; do rm -f "$module/target/tests-selected"; done
  for module in $selected; do mkdir -p "$module/target" && touch "$module/target/tests-selected"; done
  modules=$(list testing/testkit $selected $1)
  shift
  compile -Pincremental -Dselected-tests -pl "$modules" -am "$@" pre-integration-test
}

check_style() {
  mvn -B -ntp -fae "$@" com.diffplug.spotless:spotless-maven-plugin:check org.apache.maven.plugins:maven-checkstyle-plugin:check \
    > "$logs/style.log" 2>&1
}

# with_linters MODULES BUILD_COMMAND...: runs a build, and the linters on MODULES. Error Prone is part of the compiler, so the classes of these
# modules are deleted first. The modules depend on each other in a chain, so the build leaves one core idle. A second Maven process uses that
# core to check formatting and style. Two Maven processes must not download at the same time, so the second one runs offline, after a check
# of one small module has fetched the plugins.
with_linters() {
  for module in $1; do rm -rf "$module/target/classes" "$module/target/test-classes" "$module/target/maven-status"; done
  check_style -pl client-lib/maven-plugin || failed "the format and style check" "$logs/style.log"
  check_style --offline -pl "$(list $1)" &
  style=$!
  shift
  built=yes
  "$@" -Dspotless.check.skip -Dcheckstyle.skip || built=''
  wait "$style" || failed "the format and style check" "$logs/style.log"
  [ -n "$built" ] || failed "the build" "$logs/build.log"
}

run_tests() {
  rm -rf "$logs/reports"
  umask 022 # tests create files for processes of other users
  exec "$JAVA_HOME/bin/java" "@$logs/test-jvm.args" $forks org.gridspace.testkit.queue.TestRun "$cache/passed" "$start" "$@"
}

if [ "$mode" = --lint ]; then
  selected=${selected:-$(changed_modules)}
  [ -n "$selected" ] || { echo "No module has uncommitted changes. Name the modules to check, such as space-server/engine." && exit; }
  echo "Running the linters on $(list $selected) …"
  with_linters "$selected" compile_selected ''
  echo "The Java linters found nothing."
  case "$selected" in *web-ui*) run_tests WebLintersIT ;; esac
  exit
fi

wants_cluster='' wants_signing='' wants_manual='' wants_guest='' wants_database=''
case " $* " in *' --guest '* | *' --release '* | *' Guest'*'IT '*) wants_guest=yes ;; esac
case " $* " in *' --all '* | *' --release '* | *' ReleaseIT '* | *' ManualSiteIT '*) wants_manual=yes ;; esac
case " $* " in *' --all '* | *' --release '* | *' ReleaseIT '*) wants_signing=yes ;; esac
case " $* " in *' --all '* | *' --release '* | *' SshIT '* | *' SlurmIT '* | *' TutorialIT '*) wants_cluster=yes ;; esac
case " $* " in *' --all '* | *' --release '* | *' Outbox'*'IT '*) wants_database=yes ;; esac
case " $* " in *' --all '* | *' --release '* | *' KubernetesIT '*) install_kubernetes kubernetes ;; esac
case " $* " in *' --guest '* | *' --release '* | *' GuestDockerIT '* | *' GuestKubernetesIT '*)
  install_kubernetes containers kubernetes-node=1.34.3 coredns docker-compose ;;
esac
install_packages
start=$(date +%s)
touch "$logs/build.started"
# System tests and the tests of the commands run the distribution, which depends on nearly all modules.
distribution="app/cli${system_tests:+ app/spring}"
case "$system_tests${selected:-all}" in yes* | all | *app/cli*) ;; *) distribution='' ;; esac
if [ -n "$mode" ] && [ "$mode" != --guest ]; then
  echo "Building Gridspace and its tests, with all linters …"
  with_linters "$all_modules" compile verify
else
  echo "Building what has changed …"
  selected=${selected:-$all_modules}
  compile_selected "$distribution" -Dquick || failed "the build" "$logs/build.log"
fi
echo "The build took $(($(date +%s) - start)) s."
if [ -n "$distribution" ]; then
  mv "$logs/build.started" app/cli/target/dist/.stamp # keeps the launcher from building again
  set -- -Dgridspace.test.distribution=true "$@"
fi
run_tests "$@"
