#!/bin/sh
# usage: pulumi.sh COMMAND...       for example: sh build/pulumi.sh pulumi preview --stack local
# Runs a command with the real Pulumi CLI on the PATH, a local file backend, and no update checks or plugin downloads.
#
# With the offline stand-ins, the CLI is conda-forge's (needs micromamba) and the plugins are those of tests/RedisInfra.PulumiBridge.
# With the official packages, the CLI is the one on the PATH and the plugins are those installed in your Pulumi home.
#
#   REDISINFRA_PULUMI_HOME   holds the state and the plugins (default: artifacts/pulumi/home)
#   REDISINFRA_BRIDGE        the bridge's assembly or native program, if it is built already
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
package=pulumi-core=3.125.0
cli=$root/artifacts/pulumi/$(echo "$package" | tr '=' -)
home=${REDISINFRA_PULUMI_HOME:-$root/artifacts/pulumi/home}

install_cli() {
  [ ! -f "$cli/installed" ] || return 0
  command -v micromamba >/dev/null || { echo "pulumi.sh: micromamba is missing, which installs $package" >&2; exit 1; }
  echo "pulumi.sh: installing $package" >&2
  rm -rf "$cli"
  micromamba create --quiet --yes --prefix "$cli" --override-channels --channel conda-forge "$package" >/dev/null
  touch "$cli/installed"
}

build_bridge() {
  project=$root/tests/RedisInfra.PulumiBridge
  framework=$(sed -n 's|.*<TargetFramework>\(.*\)</TargetFramework>.*|\1|p' "$root/Directory.Build.props")
  bridge=$project/bin/Debug/$framework/RedisInfra.PulumiBridge.dll
  [ ! -f "$bridge" ] || [ -n "$(find "$project" \( -name bin -o -name obj \) -prune -o -type f -newer "$bridge" -print)" ] || return 0
  dotnet build "$project" -v quiet --nologo >&2 9>&-
  touch "$bridge"
}

# usage: install_plugin KIND NAME PACKAGE. Programs ask for the version of their NuGet package, which may be an earlier release's.
install_plugin() {
  for version in $(echo "$versions" | sed -nE "s/.*Include=\"$3\" Version=\"([^\"]+)\".*/\1/p"); do
    install_launcher "$1" "$2" "$version"
  done
}

# usage: install_launcher KIND NAME VERSION
install_launcher() {
  launcher=$home/plugins/$1-$2-v$3/pulumi-$1-$2
  [ ! -x "$launcher" ] || return 0
  mkdir -p "${launcher%/*}"
  cat >"$launcher" <<LAUNCHER
#!/bin/sh
set -- "\$REDISINFRA_BRIDGE" $2 $3 "\$@"
case \$1 in *.dll) exec dotnet "\$@" ;; *) exec "\$@" ;; esac
LAUNCHER
  chmod +x "$launcher"
}

sh "$root/build/packages.sh" >&2
mkdir -p "$home" "$root/artifacts/pulumi"
if grep -q '>offline<' "$root/packages.props"; then
  bridge=${REDISINFRA_BRIDGE:-}
  # Tests run this script in parallel.
  exec 9>"$root/artifacts/pulumi/lock"
  flock 9
  install_cli
  [ -n "$bridge" ] || build_bridge
  # A shallow clone does not have the releases.
  versions=$({
    cat "$root/Directory.Packages.props"
    sed 's/$/:Directory.Packages.props/' "$root/build/released-commits.txt" | git -C "$root" cat-file --batch 2>/dev/null || :
  } | sort -u)
  install_plugin language dotnet Pulumi
  install_plugin resource azure-native Pulumi.AzureNative
  install_plugin resource command Pulumi.Command
  install_plugin resource docker Pulumi.Docker
  install_plugin resource kubernetes Pulumi.Kubernetes
  install_plugin resource random Pulumi.Random
  install_plugin resource tls Pulumi.Tls
  exec 9>&-
  export PATH="$cli/bin:$PATH" REDISINFRA_BRIDGE="$bridge" PULUMI_IGNORE_AMBIENT_PLUGINS=true
elif [ ! -L "$home/plugins" ]; then
  ln -s "${PULUMI_HOME:-$HOME/.pulumi}/plugins" "$home/plugins"
fi

export PULUMI_HOME="$home" PULUMI_BACKEND_URL="file://$home" PULUMI_CONFIG_PASSPHRASE="${PULUMI_CONFIG_PASSPHRASE-}"
export PULUMI_SKIP_UPDATE_CHECK=true PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION=true
exec "$@"
