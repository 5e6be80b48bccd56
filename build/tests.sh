#!/bin/sh
# usage: tests.sh PROJECT [dotnet test options]
# Runs the tests of one project that is already built. Naming the assembly spares MSBuild's evaluation of the project.
set -eu
project=${1%/}
shift
exec dotnet test "$project/bin/Debug/net10.0/${project##*/}.dll" --nologo --logger 'console;verbosity=minimal' "$@"
