# The cleanup process of a sandbox. It cleans up after a worker that was killed with SIGKILL and cannot do so itself.
#
# The script blocks on its standard input, a pipe whose write end only the worker holds. When the worker exits, the script
# kills every process of the sandbox and deletes the sandbox's directory. A process belongs to the sandbox if its command
# line contains the JVM option -Dgridspace.sandbox=NAME:NUMBER:, which every stage of the launch has among its arguments.
# Without bubblewrap, the programs of tasks inherit the same text in an environment variable.
# A scan can miss a process that is executing the next stage at that moment, so scans are repeated.
#
# Arguments:
#   $1  the parent of the sandbox's directory
#   $2  NAME without its first letter, so that the command lines of this script and of grep never contain the full name
# Commands from the worker, one per line:
#   child NUMBER  kill what remains of that sandbox process
#   end           the worker is shutting down gracefully
#
# Plain POSIX sh; the only external programs are grep, sleep, chmod and rm.

trap '' HUP INT QUIT TERM PIPE TSTP USR1 USR2
PATH=/usr/bin:/bin:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
folder=$1/g$2
unfinished=$1/.g$2 # the name of the directory while the worker creates it
mark="-Dgridspace[.]sandbox=[g]$2:"

# Kills all processes whose command line or environment matches the pattern $1, until $2 consecutive scans find none.
# Gives up after 400 scans, which take about 20 seconds.
sweep() {
  quiet=0
  looks=0
  while [ "$quiet" -lt "$2" ] && [ "$looks" -lt 400 ]; do
    quiet=$((quiet + 1))
    looks=$((looks + 1))
    for file in $(grep -ls -e "$1" /proc/[0-9]*/cmdline /proc/[0-9]*/environ); do
      pid=${file#/proc/}
      kill -9 "${pid%/*}" 2> /dev/null
      quiet=0
    done
    [ "$quiet" -ge "$2" ] || sleep 0.03 2> /dev/null || sleep 1
  done
}

looks_at_the_end=30 # about a second: a process may have been starting when the worker was killed
while read -r word number; do
  case $word in
    child) sweep "$mark$number:" 2 ;;
    end) looks_at_the_end=2 && break ;;
  esac
done
for inputs in "$folder/inputs" "$unfinished/inputs"; do
  [ -h "${inputs%/*}" ] || [ -h "$inputs" ] || chmod 700 "$inputs" 2> /dev/null # make it listable, so that it can be deleted
done
rm -rf "$folder" "$unfinished" # without the directory, no process that is still starting can launch its JVM
sweep "$mark" "$looks_at_the_end"
rm -rf "$folder"
