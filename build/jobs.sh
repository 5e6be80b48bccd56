# shellcheck shell=sh disable=SC2154 # ./test sets the variables
# The jobs of ./test. Each function that runs tests takes the options for `dotnet test`.

# includes ci|thorough
includes() { [ "$TIER" = "$1" ] || [ "$TIER" = thorough ]; }

# tests NAME PROJECT PREFIX [OPTION...]: runs a test project. PREFIX holds variables or a wrapper for the command.
# Naming the assembly spares MSBuild's evaluation of the project.
tests() { with_slots 1 run_tests "$@"; }

run_tests() {
  name=$1 assembly=artifacts/bin/RedisInfra.$2.Tests/release/RedisInfra.$2.Tests.dll prefix=$3
  shift 3
  # shellcheck disable=SC2086 # a list of words
  run_job "$name" env REDISINFRA_TEST_GROUP="$group" REDISINFRA_TEST_RESULTS="$results/$name.tsv" $prefix \
    dotnet test "$assembly" --nologo --logger 'console;verbosity=minimal' "$@"
}

CONTAINER_PROJECTS='Kubernetes Docker'
# These mostly compute, and have no servers that could fail over.
COMPUTING_PROJECTS='Cli Components Stacks Topology Offline'
# These start only a few servers at a time.
LIGHT_PROJECTS='Backups Operations Workloads'
# Only root can raise a priority. For others, nice warns and goes on.
PRIORITY='nice -n -5'
LOW_PRIORITY='sh build/low-priority.sh'

# Prints the other projects. Those that use one slot for long come first. Those that fill any free slot come last.
projects() {
  first="$COMPUTING_PROJECTS $LIGHT_PROJECTS Packages" last='PulumiEngine EndToEnd NodeScripts'
  echo "$first"
  for file in tests/RedisInfra.*.Tests/*.csproj; do
    project=$(basename "${file##*/RedisInfra.}" .Tests.csproj)
    case " $CONTAINER_PROJECTS $first $last " in *" $project "*) ;; *) echo "$project" ;; esac
  done
  echo "$last"
}

# projects_with NEED: prints the projects that have such a test. Kubernetes comes last.
projects_with() {
  for each in $(projects) Docker Kubernetes; do
    ! grep -rqs --include='*.cs' "$1" "tests/RedisInfra.$each.Tests" || echo "$each"
  done
}

other_servers() {
  echo redis-7.0 valkey-9.1
  ! includes thorough || echo redis-7.2
}

# The libraries are compiled once. The CLI, the packages and the images take them from the solution's build.
build() {
  job build env RunAnalyzers=true dotnet build RedisInfra.sln -c Release -v quiet --nologo --artifacts-path artifacts
  if includes ci; then
    job images sh tests/images/build.sh redis:8 redis:7.0 exporter:latest haproxy:3.0 node:20
    # With artifacts of its own, because the solution's build restores the same project.
    job bridge dotnet publish tests/RedisInfra.PulumiBridge -c Release --artifacts-path artifacts/native \
      -o artifacts/bridge -v quiet --nologo --use-current-runtime -p:PublishAot=true
    [ "$(id -u)" -ne 0 ] || job kubernetes-programs sh tests/cluster/cluster.sh install
  fi
  all_jobs_passed || return
  ! includes ci || publish "$@"
}

# The everyday tests start the CLI too seldom to gain from precompiling it.
publish() {
  rm -rf artifacts/feed
  job feed sh build/pack.sh --no-build artifacts/feed
  job windows sh build/windows.sh
  job pulumi env REDISINFRA_BRIDGE="$PWD/artifacts/bridge/RedisInfra.PulumiBridge" sh build/pulumi.sh true
  # Publishing the CLI restores the projects again, which packing must not see half done.
  wait
  job cli sh build/cli.sh
  export REDISINFRA_TEST_CLI="$PWD/artifacts/command/redisinfra.dll"
  all_jobs_passed || return
  job precompiled sh build/precompiled.sh
  job verifier sh tests/images/build.sh verifier:1.0
  if includes thorough; then
    job more-images sh tests/images/build.sh valkey:8.1 valkey:9.1 prometheus:2.42 commander:0.9
    job older-releases sh build/released.sh all
    # The order of usings needs every project loaded, which takes minutes.
    [ $# -gt 0 ] || job usings env ArtifactsPath="$PWD/artifacts" Configuration=Release \
      dotnet format RedisInfra.sln --no-restore --diagnostics IMPORTS --verify-no-changes
  fi
  all_jobs_passed
}

# lint COMMAND: COMMAND runs each linter, and takes the arguments of `job`.
lint() {
  "$1" format sh build/format.sh
  ! command -v shellcheck >/dev/null ||
    "$1" shellcheck sh -c "git ls-files -zco --exclude-standard -- '*.sh' redisinfra test .ci/run | xargs -0 shellcheck -x"
}

run_at_low_priority() {
  name=$1
  shift
  # shellcheck disable=SC2086 # a list of words
  run_job "$name" $LOW_PRIORITY "$@"
}

# The tests that need a quiet machine leave half of its CPU time. One series of jobs would often wait, and not use it.
fill_idle_time() {
  group=together
  with_slots 1 build_and_test_lightly "$@"
  with_slots 1 compute "$@"
}

build_and_test_lightly() {
  # A test that needs the release sooner waits for this build. The running compiler server has the normal priority.
  run_at_low_priority released env SharedCompilationId=idle sh build/released.sh
  [ $# -gt 0 ] || lint run_at_low_priority
  for project in $LIGHT_PROJECTS; do run_tests "$project" "$project" "$LOW_PRIORITY" "$@"; done
}

compute() {
  for project in $COMPUTING_PROJECTS; do run_tests "$project" "$project" "$LOW_PRIORITY" "$@"; done
  group=idle
  for project in $(projects_with Needs.OnlyCpu); do run_tests "$project-idle" "$project" "$LOW_PRIORITY" "$@"; done
}

has_earlier_turn() {
  includes ci || return
  case " $COMPUTING_PROJECTS $CONTAINER_PROJECTS $LIGHT_PROJECTS Packages " in *" $1 "*) ;; *) false ;; esac
}

test_together() {
  group=together
  for project in $CONTAINER_PROJECTS $(projects); do
    # The passes on other servers use the same ports as NodeScripts.
    if [ "$project" = NodeScripts ]; then wrapper=$isolate; else wrapper=; fi
    has_earlier_turn "$project" || tests "$project" "$project" "$wrapper" "$@"
  done
  if [ $# -eq 0 ] && includes ci; then
    test_with_chaos
    test_other_servers
  fi
  [ $# -gt 0 ] || includes ci || lint job
  wait
}

# A local node has a session of its own, and so the same share of the CPU as all of Docker's containers. Beside many such
# nodes, containers miss their timeouts. So these projects take turns, before the tests with many local nodes.
test_containers() {
  group=together
  # Many of the thorough tests start a cluster of their own, and three of those would be too much.
  if includes thorough; then classes=2; else classes=3; fi
  run_tests Kubernetes Kubernetes "$PRIORITY" "$@" -- "xUnit.MaxParallelThreads=$classes"
  # The test cluster would end by itself, but only after waiting for another test.
  sh tests/cluster/cluster.sh down-if-unused
  tests Packages Packages '' "$@"
  run_tests Docker Docker "$PRIORITY" "$@"
}

test_with_chaos() {
  chaos=artifacts/bin/RedisInfra.Chaos/release/chaos.dll
  # The seeds damage a primary's files, and combine the loss of a primary with other faults.
  seeds='83003 20000003'
  ! includes thorough || seeds=$(dotnet "$chaos" --list-regressions)
  # These seeds interrupt a switchover, and restart a primary that is cut off. Neither races with the detection time.
  [ "$(id -u)" -ne 0 ] || job chaos-compare sh build/isolate.sh dotnet "$chaos" compare 57 46 --output "$results/paired"
  for seed in $seeds; do
    job "chaos-$seed" sh build/isolate.sh dotnet "$chaos" --seed "$seed" --sequences 1
  done
  ! includes thorough || job chaos-random sh build/isolate.sh dotnet "$chaos" --minutes 10
}

# The servers differ mostly in their replies, data files, file checkers, directives and handling of open slots.
test_other_servers() {
  formats='installed_server|AofReplayTests|DamageTests|FormatTests|DirectiveTests'
  depth=everyday group=''
  ! includes thorough || formats="$formats|ClusterIdentityTests|Each_predicate_passes" depth=thorough
  for server in $(other_servers); do
    on_server="sh build/server.sh $server $isolate"
    tests "NodeScripts-on-$server" NodeScripts "TIER=$depth $on_server" --filter "$formats"
    tests "Resharding-on-$server" NodeScripts "$on_server" --filter 'Slots_left_open|A_new_shard_gets'
    tests "Backups-on-$server" Backups "TIER=$depth $on_server" --filter 'ServerFormatTests|ArchiveReplayTests'
  done
}

test_alone() {
  group=alone
  if [ $# -eq 0 ]; then
    # These mostly wait, so the servers share one turn, and do not wait for the slots of the idle time's jobs.
    for server in default $(other_servers); do
      run_tests "Safety-on-$server" EndToEnd "sh build/server.sh $server" --filter Tests.SafetyTests &
    done
    wait
    set -- --filter 'FullyQualifiedName!~Tests.SafetyTests'
  fi
  # The journey comes last, so that the other Kubernetes tests find its cluster running.
  for project in $(projects_with Needs.QuietMachine); do
    tests "$project-alone" "$project" "$PRIORITY" "$@"
    wait
  done
}
