# Finds the classes of the modules in chaos-tests, which are not part of a release. Sourced by their launchers after
# java.sh.

# Usage: rollcall_find_module <directory>; sets CLASS_PATH to the classes of the module and its dependencies, which
# the build has listed in a file.
rollcall_find_module() {
  local target=$ROLLCALL_HOME/$1/target
  if [ ! -f "$target/class-path" ] || [ ! -d "$target/classes" ]; then
    echo "${0##*/}: not built yet: run 'mvn -Pfast -Dmaven.test.skip=true package' in $ROLLCALL_HOME first." >&2
    exit 1
  fi
  CLASS_PATH=$target/classes:$(< "$target/class-path")
}

rollcall_find_harness() {
  rollcall_find_module chaos-tests/drills
}

# Usage: rollcall_update_aot_cache [ARGUMENT...]; creates the cache of docs/operations.md for nodes that are measured
# from their start, unless the arguments only ask for help. Exit code 2 of registryd means that Java is too old for it.
rollcall_update_aot_cache() {
  case " $* " in *' -h '* | *' --help '*) return ;; esac
  "$ROLLCALL_HOME/bin/registryd" aot-cache --if-outdated > /dev/null || [ $? -eq 2 ] || exit 1
}
