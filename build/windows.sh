#!/bin/sh
# Builds the CLI for Windows into artifacts/windows, and creates the Wine prefix in which the tests run it.
set -eu
cd "$(dirname "$0")/.."
windows=$PWD/artifacts/windows
dotnet build cli/RedisInfra.Cli -r win-x64 --self-contained --artifacts-path "$windows/build" -o "$windows/cli" -v quiet --nologo
# The overrides keep Wine from offering to download Mono and Gecko.
[ -d "$windows/prefix" ] || WINEPREFIX=$windows/prefix WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml=' wine wineboot --init
