#!/bin/sh
# Gives the tests, and the programs that they start most often, the ReadyToRun assemblies of build/cli.sh.
# Each of their processes would otherwise compile the product again. The next build restores the plain assemblies.
set -eu
cd "$(dirname "$0")/../artifacts"

for program in bin/*.Tests bin/RedisInfra.Chaos bin/RedisInfra.PulumiSample bin/composition; do
  for precompiled in command/*.dll; do
    name=${precompiled##*/}
    plain=$program/release/$name
    # The project may lack the assembly, or have another version of it than the CLI.
    cmp -s "bin/RedisInfra.Cli/release/$name" "$plain" || continue
    cp --remove-destination "$precompiled" "$plain"
  done
done
