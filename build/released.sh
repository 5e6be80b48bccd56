#!/bin/sh
# usage: released.sh [COMMIT]
# Builds the CLI and the Pulumi program of that commit, or of the last in released-commits.txt, from git history, once, and prints the path of its
# redisinfra.dll. The upgrade tests deploy with it. Exits with 3 if this clone does not have the commit.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
commit=${1:-$(tail -n 1 "$root/build/released-commits.txt")}
built=$root/artifacts/released/$commit

build() {
  git -C "$root" cat-file -e "$commit^{commit}" 2>/dev/null || {
    echo "released: this clone does not have commit $commit. Fetch the history with \`git fetch --unshallow\`." >&2
    exit 3
  }
  # Outside the checkout, so that today's props and .editorconfig do not apply to it.
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  git -C "$root" archive "$commit" | tar -x -C "$work"
  # The release may require a .NET that this machine no longer has. Its sources are built for today's, which may have new warnings.
  cp "$root/global.json" "$work"
  sdk=$(cd "$work" && dotnet --version)
  sed -i "s|<TargetFramework>net[0-9.]*<|<TargetFramework>net${sdk%%.*}.0<|" "$work/Directory.Build.props"
  # The tests' doubles of the providers work only with the stand-ins for the Pulumi packages.
  PULUMI_PACKAGES=offline sh "$work/build/packages.sh" >/dev/null
  rm -rf "$built.new"
  (cd "$work" && dotnet publish cli/RedisInfra.Cli -c Debug -o "$built.new" -v quiet --nologo -nodeReuse:false \
    -p:RunAnalyzers=false -p:TreatWarningsAsErrors=false -p:DebugType=none >&2 9>&-)
  mv "$built.new" "$built"
}

mkdir -p "${built%/*}"
# Tests that start together wait for one build.
! command -v flock >/dev/null || { exec 9>"$built.lock" && flock 9; }
[ -d "$built" ] || build
echo "$built/redisinfra.dll"
