#!/bin/sh
# usage: jobs.sh prepare|parallel|safety|serial DIRECTORY [dotnet test options]
# Prints the jobs of one phase of ./test for build/queue.sh. Tests record their results in DIRECTORY.
set -eu
cd "$(dirname "$0")/.."
phase=$1 directory=$2
shift 2

quote() { for word; do printf " '%s'" "$(printf %s "$word" | sed "s/'/'\\\\''/g")"; done; }
options=$(quote "$@")

job() { printf '%s|%s|%s\n' "$1" "$2" "$3"; }

# A slice leaves the analyzers and the format checks to ordinary CI, and builds a release only when a test asks for it.
is_thorough_slice() { [ -n "${THOROUGH:-}" ] && [ -n "${SLICE:-}" ]; }

# in_slice: passes on the jobs that belong to SLICE, or all jobs if it is not set. Test projects divide their cases themselves.
in_slice() {
  slice=${SLICE:-1/1}
  awk -v number="${slice%/*}" -v count="${slice#*/}" '(NR - 1) % count == number - 1'
}

# tests NAME PROJECT PREFIX OPTIONS: prints a job that runs a test project. PREFIX goes before the command, and holds variables or a wrapper.
tests() {
  job "$1" '' "REDISINFRA_TEST_GROUP=$phase REDISINFRA_TEST_RESULTS=$(quote "$directory/$1.tsv" | cut -c 2-) $3 sh build/tests.sh tests/RedisInfra.$2.Tests $4"
}

# The slow projects start first, so that none is left to run alone at the end.
projects() {
  slow='Kubernetes Cli EndToEnd PulumiEngine NodeScripts Packages Docker Backups Verification'
  echo "$slow"
  for project in tests/RedisInfra.*.Tests/*.csproj; do
    name=$(basename "${project##*/RedisInfra.}" .Tests.csproj)
    case " $slow " in *" $name "*) ;; *) echo "$name" ;; esac
  done
}

prepare() {
  if is_thorough_slice; then analyzers=false; else analyzers=true; fi
  job build '' "RunAnalyzers=$analyzers dotnet build RedisInfra.sln -v quiet --nologo"
  job cli '' 'sh build/cli.sh'
  [ -n "${CI:-}" ] || return 0
  job images '' 'sh tests/images/build.sh redis:8 redis:7.0 redis:8.0 valkey:8.1 exporter:latest prometheus:2.42 haproxy:3.0'
  job verifier-image 'images cli' 'sh tests/images/build.sh verifier:1.0'
  [ -z "${THOROUGH:-}" ] || job commander-image images 'sh tests/images/build.sh commander:0.9'
  [ "$(id -u)" -ne 0 ] || job kubernetes-programs '' 'sh tests/cluster/cluster.sh install'
  is_thorough_slice || job released '' "sh build/released.sh ${THOROUGH:+all}"
  job windows build 'sh build/windows.sh'
  job pulumi build 'sh build/pulumi.sh true'
  job bridge cli "dotnet publish tests/RedisInfra.PulumiBridge -c Release --artifacts-path artifacts -o ${bridge%/*} -v quiet --nologo \
--use-current-runtime --no-self-contained -p:PublishReadyToRun=true"
}

parallel() {
  is_thorough_slice || format_checks
  for name in $(projects); do
    case $name in
      Kubernetes)
        # Queue these jobs next to each other, so that they share one start of the test cluster.
        tests "$name" "$name" "${CI:+REDISINFRA_TEST_BRIDGE=\"\$PWD/$bridge\"}" "$options"
        [ -z "${CI:-}" ] || [ -z "${THOROUGH:-}" ] || [ -n "$options" ] || passes_on_other_images Kubernetes redis:7.0 valkey:8.1
        ;;
      # Packing builds every library again, so the everyday run leaves it out.
      Packages) [ -z "${CI:-}$options" ] || tests "$name" "$name" '' "$options" ;;
      PulumiEngine) tests "$name" "$name" "${CI:+REDISINFRA_TEST_BRIDGE=\"\$PWD/$bridge\"}" "$options" ;;
      NodeScripts)
        # Run this job in its own network namespace, because the jobs for other server versions use the same ports.
        tests "$name" "$name" "$isolate" "$options"
        [ -z "${CI:-}" ] || [ -n "$options" ] || further_passes
        ;;
      *) tests "$name" "$name" '' "$options" ;;
    esac
  done
}

format_checks() {
  # The build has run the analyzers and style rules, so only whitespace and the order of usings are left to check.
  # The order is checked only in CI, because it needs every project loaded, which takes most of the time.
  format_scope="whitespace --folder --exclude artifacts '**/obj' '**/bin'"
  [ -z "${CI:-}" ] || format_scope='RedisInfra.sln --no-restore --diagnostics IMPORTS'
  job format '' "dotnet format $format_scope --verify-no-changes"
  ! command -v shellcheck >/dev/null || job shellcheck '' "git ls-files -zco --exclude-standard -- '*.sh' redisinfra test .ci/run | xargs -0 shellcheck -x"
}

# passes_on_other_images PROJECT IMAGE...: prints the jobs that run the project's EveryServer tests on these images.
passes_on_other_images() {
  project=$1
  shift
  for image; do
    tests "$project-on-${image%:*}-${image#*:}" "$project" "REDISINFRA_TEST_IMAGE=redisinfra-test/$image" '--filter Pass=EveryServer'
  done
}

further_passes() {
  # The seeds damage a primary's files, and combine the loss of a primary with other faults.
  seeds='83003 20000003'
  [ -z "${THOROUGH:-}" ] || seeds=$(dotnet "$chaos" --list-regressions)
  {
    for seed in $seeds; do
      job "chaos-$seed" '' "$isolate dotnet $chaos --seed $seed --sequences 1"
    done
    [ -z "${THOROUGH:-}" ] || job chaos-random '' "$isolate dotnet $chaos --minutes 10"
    # These seeds interrupt a switchover, and restart a primary that is cut off. Neither races with the detection time.
    [ -z "$isolate" ] || [ "$(id -u)" -ne 0 ] ||
      job chaos-compare '' "$isolate dotnet $chaos compare 57 46 --output$(quote "$directory/paired")"
  } | in_slice
  [ -z "${THOROUGH:-}" ] || passes_on_other_images Docker valkey:8.1 redis:7.0
  # The servers differ mostly in their replies, data files, file checkers, directives and handling of open slots, so these jobs focus on that.
  for server in $other_servers; do
    tests "NodeScripts-on-$server" NodeScripts "CI= sh build/server.sh $server $isolate" \
      "--filter 'installed_server|AofReplayTests|DamageTests|FormatTests|DirectiveTests${THOROUGH:+|ClusterIdentityTests|Each_predicate_passes}'"
    tests "Resharding-on-$server" NodeScripts "sh build/server.sh $server $isolate" "--filter 'Slots_left_open|A_new_shard_gets'"
    tests "Backups-on-$server" Backups "CI= sh build/server.sh $server $isolate" '--filter ServerFormatTests'
  done
}

# These jobs need a quiet machine, but mostly wait, so they run together.
safety() {
  for server in default $other_servers; do
    tests "Safety-on-$server" EndToEnd "sh build/server.sh $server" '--filter Tests.SafetyTests'
  done
}

serial() {
  for name in $(projects); do
    grep -rqs --include='*.cs' TimingSensitive "tests/RedisInfra.$name.Tests" || continue
    tests "$name-timing-sensitive" "$name" '' "${options:---filter 'FullyQualifiedName!~Tests.SafetyTests'}"
  done
}

other_servers="redis-7.0 valkey-9.1 ${THOROUGH:+redis-7.2}"
bridge=artifacts/bridge/RedisInfra.PulumiBridge.dll
chaos=tests/RedisInfra.Chaos/bin/Debug/net10.0/chaos.dll
if sh build/isolate.sh true 2>/dev/null; then isolate='sh build/isolate.sh'; else isolate=; fi
"$phase"
