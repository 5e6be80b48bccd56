#!/bin/sh
# Puts the CLI for Windows into artifacts/windows, and creates the Wine prefix in which the tests run it.
set -eu
cd "$(dirname "$0")/.."
windows=$PWD/artifacts/windows
built=artifacts/bin/RedisInfra.Cli/release
[ -f "$built/redisinfra.dll" ] || { echo "windows: the CLI is not built. ./test builds it, and runs this script" >&2; exit 1; }

# The CLI's assemblies are the same on every system, so they are not compiled again. An empty program of the same name supplies redisinfra.exe
# and the Windows runtime, with ASP.NET Core for the official Pulumi package.
mkdir -p "$windows/host"
echo 'return 1;' >"$windows/host/Program.cs"
cat >"$windows/host/redisinfra.csproj" <<PROJECT
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><OutputType>Exe</OutputType><GenerateDependencyFile>false</GenerateDependencyFile></PropertyGroup>
  <ItemGroup>
    <FrameworkReference Include="Microsoft.AspNetCore.App" />
  </ItemGroup>
</Project>
PROJECT
rm -rf "$windows/cli"
dotnet build "$windows/host" -r win-x64 --self-contained -o "$windows/cli" -v quiet --nologo
rm "$windows/cli/redisinfra.dll"
# The first assembly of a name wins: the runtime's, then a package's build for Windows, then its portable one.
for assembly in "$built"/runtimes/win/lib/*/*.dll "$built"/*.dll; do
  [ ! -f "$assembly" ] || [ -f "$windows/cli/${assembly##*/}" ] || cp "$assembly" "$windows/cli"
done

# The overrides keep Wine from offering to download Mono and Gecko.
[ -d "$windows/prefix" ] || WINEPREFIX=$windows/prefix WINEDLLOVERRIDES='mscoree,mshtml=' wine wineboot --init
