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
# These deploy too few local nodes to disturb containers.
SMALL_PROJECTS='Packages Examples'
# For the compiler, a garbage collector with one heap and a large first generation takes less CPU time on few cores.
COMPILER='env DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=0x10000000'
# Only root can raise a priority. For others, nice warns and goes on.
PRIORITY='nice -n -5'
LOW_PRIORITY='sh build/low-priority.sh'

# Prints the other projects. Those that use one slot for long come first. Those that fill any free slot come last.
projects() {
  first="$COMPUTING_PROJECTS $LIGHT_PROJECTS $SMALL_PROJECTS" last='PulumiEngine EndToEnd NodeScripts'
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
  # shellcheck disable=SC2086 # a list of words
  job build $COMPILER RunAnalyzers=true dotnet build RedisInfra.sln -c Release -v quiet --nologo --artifacts-path artifacts
  if includes ci; then
    job images sh tests/images/build.sh redis:8 redis:7.0 exporter:latest haproxy:3.0 node:26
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

# The tests that need a quiet machine leave half of its CPU time. One series of jobs would often wait, and not use it.
fill_idle_time() {
  with_slots 1 take_idle_jobs "$@"
  with_slots 1 take_idle_jobs "$@"
  # Both begin with jobs that often wait. These end before the journey's drills.
  group=together
  for project in Components Stacks Offline; do take_tests "$project" "$project" '' "$@"; done &
}

# The longest job comes first. Those with servers follow, so that few of them run beside the journey's drills.
take_idle_jobs() {
  group=together
  for project in Cli $LIGHT_PROJECTS; do take_tests "$project" "$project" '' "$@"; done
  [ $# -gt 0 ] || test_formats_of_other_servers
  group=idle
  for project in $(projects_with Needs.OnlyCpu); do take_tests "$project-idle" "$project" '' "$@"; done
  group=together
  for project in $COMPUTING_PROJECTS; do take_tests "$project" "$project" '' "$@"; done
  [ $# -gt 0 ] || lint take_job
}

# take_job NAME COMMAND...: runs the job at a low priority, unless another series has taken it.
take_job() {
  name=$1
  shift
  # shellcheck disable=SC2086 # a list of words
  ! claim "$name" || run_job "$name" $LOW_PRIORITY "$@"
}

# take_tests NAME PROJECT PREFIX [OPTION...]: the same for a test project.
take_tests() {
  name=$1 tested=$2 prefix=$3
  shift 3
  ! claim "$name" || run_tests "$name" "$tested" "$prefix $LOW_PRIORITY" "$@"
}

has_earlier_turn() {
  includes ci || return
  case " $COMPUTING_PROJECTS $CONTAINER_PROJECTS $LIGHT_PROJECTS $SMALL_PROJECTS " in *" $1 "*) ;; *) false ;; esac
}

test_together() {
  group=together
  # CI's longer tests wait more, and would leave a fifth of the CPU time unused.
  ! includes ci || free_slots 1
  for project in $CONTAINER_PROJECTS $(projects); do
    # The passes on other servers use the same ports as NodeScripts.
    if [ "$project" = NodeScripts ]; then wrapper=$isolate; else wrapper=; fi
    has_earlier_turn "$project" || tests "$project" "$project" "$wrapper" "$@"
  done
  if [ $# -eq 0 ] && includes ci; then
    test_with_chaos
    test_clusters_of_other_servers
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
  for project in $SMALL_PROJECTS; do tests "$project" "$project" '' "$@"; done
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
test_formats_of_other_servers() {
  formats='installed_server|AofReplayTests|DamageTests|FormatTests|DirectiveTests'
  depth=everyday group=''
  ! includes thorough || formats="$formats|Each_predicate_passes" depth=thorough
  for server in $(other_servers); do
    on_server="TIER=$depth sh build/server.sh $server $isolate"
    take_tests "NodeScripts-on-$server" NodeScripts "$on_server" --filter "$formats"
    take_tests "Backups-on-$server" Backups "$on_server" --filter 'ServerFormatTests|ArchiveReplayTests'
  done
}

test_clusters_of_other_servers() {
  clusters='Slots_left_open|A_new_shard_gets' group=''
  ! includes thorough || clusters="$clusters|ClusterIdentityTests"
  for server in $(other_servers); do
    tests "Resharding-on-$server" NodeScripts "sh build/server.sh $server $isolate" --filter "$clusters"
  done
}

# These tests mostly wait, and need neither the release nor the bridge. So all share one turn, without slots.
test_while_building() {
  take_job released sh build/released.sh &
  # With artifacts of its own, because the solution's build has restored the same project.
  take_job bridge dotnet publish tests/RedisInfra.PulumiBridge -c Release --artifacts-path artifacts/native \
    -o artifacts/bridge -v quiet --nologo --use-current-runtime -p:PublishAot=true &
  if [ $# -eq 0 ]; then
    group=alone
    for server in default $(other_servers); do
      run_tests "Safety-on-$server" EndToEnd "sh build/server.sh $server" --filter Tests.SafetyTests &
    done
  fi
  group=together
  # A job with a low priority gets little CPU time here. So this is no place for a project that loads much code within the product's timeouts.
  take_tests Workloads Workloads '' "$@"
  wait
}

test_alone() {
  group=alone
  [ $# -gt 0 ] || set -- --filter 'FullyQualifiedName!~Tests.SafetyTests'
  # The journey comes last, so that the other Kubernetes tests find its cluster running.
  for project in $(projects_with Needs.QuietMachine); do
    tests "$project-alone" "$project" "$PRIORITY" "$@"
    wait
  done
}
