#!/bin/sh
# Checks the whitespace of all C# files. The build checks the style rules.
set -eu
cd "$(dirname "$0")/.."

# In the checkout, dotnet format would follow the links of the Wine prefix in artifacts.
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
git ls-files -zco --exclude-standard -- '*.cs' '*.editorconfig' |
  tar -c --null --files-from - --ignore-failed-read |
  tar -x -C "$copy"
cd "$copy"
dotnet format whitespace --folder --verify-no-changes
