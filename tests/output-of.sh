#!/usr/bin/env bash
# Prints the folder of a project's Release build, so that scripts need not name the framework.
#   tests/output-of.sh src/Cli
set -euo pipefail
framework=$(sed -n 's|.*<TargetFramework>\(.*\)</TargetFramework>.*|\1|p' "$(dirname "$0")/../Directory.Build.props")
echo "$1/bin/Release/$framework"
