# Creates and uses the JVM's cache of a training run: the loaded classes, and which methods were compiled (JEP 483, 514
# and 515, Java 25 or newer). With it, programs start sooner, and new nodes serve faster (docs/adr/0014).
# Sourced by registryd and registryctl after they have set JAVA, MAJOR, JAR and OPTIONS.

# The cache is stored in the directory of the jars. The JVM ignores it when the path of Java has changed.
AOT_CACHE=${JAR%.jar}.aot
AOT_NODES=()

# Adds the cache to OPTIONS if it exists and is not older than any jar. The JVM itself checks the age of only some
# jars.
rollcall_use_aot_cache() {
  local library
  [ -f "$AOT_CACHE" ] && [ "$MAJOR" -ge 25 ] || return 1
  for library in "${JAR%/*}"/*.jar; do
    [ ! "$library" -nt "$AOT_CACHE" ] || return 1
  done
  # Logging is off: a cache that does not match, for example because of another garbage collector, is harmless.
  OPTIONS+=("-XX:AOTCache=$AOT_CACHE" -Xlog:aot=off,cds=off)
}

# Restarts a node that has data, runs it under load in a cluster of three, stops it, and keeps the caches that the JVMs
# of this node and of registryctl write when they exit.
rollcall_make_aot_cache() {
  local others name addresses clients peer http nodes
  if [ "$MAJOR" -lt 25 ]; then
    echo "registryd aot-cache: requires Java 25 or newer, found $MAJOR. Nodes also start without this cache, only slower." >&2
    exit 2
  fi
  AOT_OWN=$(mktemp -d "$AOT_CACHE.XXXXXX" 2>/dev/null) ||
    rollcall_aot_fail "cannot write to ${JAR%/*}: run it as the owner of that directory"
  trap rollcall_aot_clean EXIT
  for name in "${!ROLLCALL_@}"; do
    case $name in ROLLCALL_HOME | ROLLCALL_JAVA_OPTS) ;; *) unset "$name" ;; esac # settings of the installed node
  done
  # shellcheck disable=SC2206
  OPTIONS+=(${ROLLCALL_JAVA_OPTS:-})
  unset ROLLCALL_JAVA_OPTS
  # The cache then names the fast compiler, without profiling code, for each method with 64 calls; see bin/registryd.
  OPTIONS+=(-XX:TieredStopAtLevel=2 -XX:CompileThresholdScaling=0.25)
  others=("${OPTIONS[@]}")
  addresses='s/.* serving: clients \([^,]*\), members \([^,]*\), http \([^,]*\),.*/\1 \2 \3/p'

  rollcall_aot_step 1 "filling a node"
  rollcall_aot_start first "$addresses" --peer-listen=127.0.0.1:0
  read -r clients peer http <<< "$FOUND"
  rollcall_aot_load "$http" "$clients"
  rollcall_aot_stop_first

  rollcall_aot_step 2 "restarting it, and adding two members"
  OPTIONS+=("-XX:AOTCacheOutput=$AOT_OWN/cache")
  rollcall_aot_start first "$addresses" "--peer-listen=$peer"
  read -r clients peer http <<< "$FOUND"
  nodes=("$clients")
  OPTIONS=("${others[@]}")
  for name in second third; do
    rollcall_aot_start "$name" 's/.* member add \([^ ]*\) (or.*/\1/p' --peer-listen=127.0.0.1:0 "--join=$peer"
    rollcall_aot_ctl --endpoints "$clients" --timeout 30s member add "$FOUND"
    rollcall_aot_await "$name" "$addresses"
    nodes+=("${FOUND%% *}")
  done
  ROLLCALL_AOT_OUTPUT=$AOT_OWN/ctl rollcall_aot_ctl --endpoints "$clients" --timeout 30s status

  rollcall_aot_step 3 "training the node as leader"
  rollcall_aot_load "$http" "${nodes[@]}"
  rollcall_aot_step 4 "training the node as follower"
  rollcall_aot_ctl --endpoints "$clients" member transfer
  rollcall_aot_load "$http" "$clients"

  rollcall_aot_step 5 "writing the cache"
  rollcall_aot_stop_first
  for name in cache ctl; do
    if [ ! -f "$AOT_OWN/$name" ]; then
      cat "$AOT_OWN/first.log" "$AOT_OWN/ctl.log" >&2
      rollcall_aot_fail "the JVM wrote no cache; see its output above"
    fi
  done
  mv "$AOT_OWN/cache" "$AOT_CACHE"
  echo "$AOT_CACHE"
  rollcall_find_jar cli
  mv "$AOT_OWN/ctl" "${JAR%.jar}.aot"
  echo "${JAR%.jar}.aot"
}

rollcall_aot_step() {
  echo "registryd aot-cache: step $1 of 5, $2" >&2
}

# Usage: rollcall_aot_start <name> <sed script> [FLAG...]; starts a node, and waits like rollcall_aot_await.
rollcall_aot_start() {
  local name=$1 script=$2
  shift 2
  : > "$AOT_OWN/$name.log" # of an earlier start
  "$JAVA" "${OPTIONS[@]}" -cp "$JAR" dev.rollcall.server.RegistryServer --data-dir="$AOT_OWN/$name" --disk-reserve=0B \
    --client-listen=127.0.0.1:0 --http-listen=127.0.0.1:0 "$@" >> "$AOT_OWN/$name.log" 2>&1 &
  AOT_NODES+=($!)
  rollcall_aot_await "$name" "$script"
}

# Usage: rollcall_aot_await <name> <sed script>; waits until the sed script prints something for the log of the node
# that was started last. Sets FOUND to that.
rollcall_aot_await() {
  local tries=600
  until FOUND=$(sed -n "$2" "$AOT_OWN/$1.log") && [ -n "$FOUND" ]; do
    if [ $((tries -= 1)) -eq 0 ] || ! kill -0 $! 2>/dev/null; then
      cat "$AOT_OWN/$1.log" >&2
      rollcall_aot_fail "the node did not start; see its log above"
    fi
    sleep 0.1
  done
}

rollcall_aot_stop_first() {
  kill "${AOT_NODES[0]}"
  wait "${AOT_NODES[0]}"
  AOT_NODES=("${AOT_NODES[@]:1}")
}

# Usage: rollcall_aot_load <HTTP address> <client address>...
rollcall_aot_load() {
  local JAR
  rollcall_find_jar cli
  if ! "$JAVA" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -cp "$JAR" \
    dev.rollcall.cli.training.TrainingLoad "$@" > "$AOT_OWN/load.log" 2>&1; then
    cat "$AOT_OWN/load.log" >&2
    rollcall_aot_fail "the training load failed; see its output above"
  fi
}

rollcall_aot_ctl() {
  "$ROLLCALL_HOME/bin/registryctl" "$@" >> "$AOT_OWN/ctl.log" 2>&1
}

# Runs at exit, also after Ctrl-C, which does not reach the nodes.
rollcall_aot_clean() {
  exec 2> /dev/null # suppresses bash's 'Killed' messages, which may come before the wait
  [ ${#AOT_NODES[@]} -eq 0 ] || kill -9 "${AOT_NODES[@]}" || true
  wait || true
  rm -rf "$AOT_OWN"
}

rollcall_aot_fail() {
  echo "registryd aot-cache: $1." >&2
  exit 1
}
