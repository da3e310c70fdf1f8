# Reads commands until its input ends; then kills every process whose environment has the line $1, and runs the commands, the last one first.
trap '' HUP INT TERM
undo=
while IFS= read -r line; do
  undo="$line
$undo"
done
tries=0
while [ $tries -lt 100 ]; do
  found=$(grep -lszxF -e "$1" /proc/[0-9]*/environ) # ends with 2 when a process ends meanwhile, whatever it found
  [ -n "$found" ] || break
  for environ in $found; do
    process=${environ#/proc/}
    kill -KILL "${process%/environ}"
  done
  tries=$((tries + 1))
  sleep 0.05
done
eval "$undo"
