#!/usr/bin/env bash
# Prints the changelog's section for a tag such as v0.4.0. Fails if the tag isn't the package's version, or if the
# section is missing or still marked as unreleased.
set -euo pipefail

tag=$1
version=$(node -p "require('./package.json').version")
fail() {
  echo "$1" >&2
  exit 1
}

[ "$tag" = "v$version" ] || fail "The tag is $tag, but package.json has the version $version."
heading=$(awk -v version="$version" '$1 == "##" && $2 == version' CHANGELOG.md)
[ -n "$heading" ] || fail "CHANGELOG.md has no section for $version."
[[ $heading != *unreleased* ]] || fail "CHANGELOG.md marks $version as unreleased. Replace that with the date."

# Release notes aren't shown in the repository's tree, so relative links would break.
files="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$tag"
awk -v version="$version" '$1 == "##" { inside = $2 == version; next } inside' CHANGELOG.md |
  sed -E "s|\]\(([^):]+)\)|]($files/\1)|g"
