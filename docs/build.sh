#!/usr/bin/env bash
# Writes the pages of this repository and the reference of its libraries as a site for any browser, without a server or a network.
#   docs/build.sh [FOLDER]    by default, site; open its index.html
set -euo pipefail
cd "$(dirname "$0")/.."
to=${1:-site} work=obj/docs
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

[ ! -e "$to" ] || [ -f "$to/public/pages.js" ] || { echo "error: '$to' exists and is no site; name another folder" >&2; exit 2; }
./gossip --version >/dev/null # builds what has changed
mkdir -p "$work" && find "$work" -mindepth 1 -maxdepth 1 ! -name api -exec rm -rf {} +
cp -r docs/site/. "$work"
built=$(tests/output-of.sh src/Cli)
sed "s#BUILT#$built#" docs/site/docfx.json >"$work/docfx.json"
mkdir "$work/template/partials"
run() { (cd "$work" && dotnet docfx "$@" --warningsAsErrors) >"$work/log" || { grep -E 'error|warning' "$work/log" || cat "$work/log"; exit 1; } >&2; }
(cd "$work" && dotnet tool restore >/dev/null)
[ -f "$work/api/toc.yml" ] && [ -z "$(find "$built" -name 'Gossip.*' -newer "$work/api/toc.yml")" ] || run metadata

pages() { find README.md CHANGELOG.md CONTRIBUTING.md SECURITY.md docs deploy examples -name '*.md'; }
links=$(pages | while read -r page; do grep -oE '\]\([^):#]+' "$page" | sed "s#^](#$(dirname "$page")/#" || :; done | sort -u)

# Links to code lead to its reference, or become names where it has none. Files that pages refer to are shown as pages.
{
  grep -oE 'src/.*' <<<"$links" | sort -u | while read -r code; do
    name=${code#src/} name=${name%.cs}
    case $code in *.cs) name="${name%%/*}\.(.*\.)?${name##*/}(-[0-9])?" ;; *) name=${name//\//.} ;; esac
    reference=$(ls "$work/api" | grep -E "^Gossip\.$name\.yml$" | head -1) || continue
    echo "s#\]\(((\.\./)+)$code\)#](\1api/$reference)#g"
  done
  echo 's#\[([^][]*)\]\((\.\./)+(src|tests)/[^)]*\)#\1#g'
  echo 's#(\]\([^):]+\.(yaml|py|tsv|cs))\)#\1.md)#g'
} >"$work/links.sed"
pages | while read -r page; do
  mkdir -p "$work/$(dirname "$page")" && sed -E -f "$work/links.sed" "$page" >"$work/$page"
done
grep -E '(\.(yaml|py|tsv)|(examples|templates)/.*\.cs)$' <<<"$links" | while read -r file; do
  name=$(basename "$file")
  mkdir -p "$work/$(dirname "$file")"
  printf '# %s\n\n```%s\n%s\n```\n' "$name" "${name##*.}" "$(cat "$file")" >"$work/$file.md"
done
grep -E '\.(svg|png|json)$' <<<"$links" | while read -r file; do mkdir -p "$work/$(dirname "$file")" && cp "$file" "$work/$file"; done
{ echo; awk '/^- uid:/ { print "- [" $3 "](../api/" $3 ".yml)" }' "$work/api/toc.yml"; } >>"$work/docs/architecture.md"

# The tables of docs/README.md are the navigation.
awk -F '|' '
  /^\| [^[]+ \| \|$/ { gsub(/^ | $/, "", $2); if (open) print "</details>"; print "<details" (n++ < 5 ? " open" : "") "><summary>" $2 "</summary>"; open = 1 }
  /^\| \[/ { match($2, /\]\(.*\)/); path = substr($2, RSTART + 2, RLENGTH - 3); sub(/\.md$/, ".html", path)
             print "<a href=\"{{_rel}}docs/" path "\">" substr($2, 3, RSTART - 3) "</a>" }
  END { print "</details>" }' "$work/docs/README.md" >"$work/template/partials/pages.tmpl.partial"

run build
{ printf 'window.searchIndex = Object.values('; cat "$work/site/index.json"; echo ')'; } >"$work/site/public/pages.js"
rm "$work/site/index.json" "$work/site/manifest.json" "$work/site/xrefmap.yml"
sed 's#<head>#<head><base href="docs/">#' "$work/site/docs/README.html" >"$work/site/index.html"
rm -rf "$to" && mv "$work/site" "$to"
echo "site: $to/index.html"
