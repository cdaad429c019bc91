#!/bin/sh
# Usage: sh helm-check.sh RELEASE CHART NAMESPACE VALUE
#
# Prints the installed version of the chart, if an upgrade to that version would change nothing but VALUE.
# It changes nothing itself, and needs Helm 3.13 or later.
set -eu
release=$1 chart=$2 namespace=$3 value=$4

stop() {
  echo "The release $release was not changed: $1." >&2
  exit 1
}

# render prints the objects that an upgrade would apply.
render() {
  helm upgrade "$release" "$chart" --namespace="$namespace" --version "$version" --reuse-values --dry-run=server "$@" |
    sed '1,/^MANIFEST:/d; /^NOTES:/,$d'
}

# Volcano's chart restarts its admission webhook at each upgrade, by an annotation with the revision.
# Helm 3 and 4 differ in their blank lines.
comparable() {
  printf '%s\n' "$1" | sed '/rollme\/helm-revision:/d; /^ *$/d'
}

version=$(helm get metadata "$release" --namespace="$namespace" | sed -n 's/^VERSION: //p')
[ -n "$version" ] || stop "Helm does not show its version"

installed=$(helm get manifest "$release" --namespace="$namespace")
rendered=$(render)
[ -n "$rendered" ] || stop "Helm cannot render it from version $version of $chart: check its chart in helm list, and helm repo list"
[ "$(comparable "$rendered")" = "$(comparable "$installed")" ] ||
  stop "it comes from another chart than $chart, whose objects an upgrade would replace or delete"

marked=$(render --set-string "$value=gangplan-check")
case $marked in
  *gangplan-check*) ;;
  *) stop "version $version of $chart ignores $value" ;;
esac

printf '%s\n' "$installed" | kubectl diff --namespace="$namespace" -f - >&2 ||
  stop "kubectl diff does not find its objects as Helm left them, and an upgrade would revert edits or fail"

echo "$version"
