#!/bin/sh
# usage: precompiled.sh [DIRECTORY...]       default: the tests, and the programs that they start most often
# Gives programs the ReadyToRun assemblies of build/cli.sh.
# Each of their processes would otherwise compile the product again. The next build restores the plain assemblies.
set -eu
cd "$(dirname "$0")/../artifacts"

[ $# -gt 0 ] || set -- bin/*.Tests/release bin/RedisInfra.Chaos/release bin/RedisInfra.PulumiSample/release \
  bin/composition/release

for program; do
  for precompiled in command/*.dll; do
    name=${precompiled##*/}
    plain=$program/$name
    # The project may lack the assembly, or have another version of it than the CLI.
    cmp -s "bin/RedisInfra.Cli/release/$name" "$plain" || continue
    cp --remove-destination "$precompiled" "$plain"
  done
done
