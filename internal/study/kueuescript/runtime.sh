# The rest is the same in every script of gangplan.

say() { printf '%s\n' "$*"; }

stop() {
  say "${0##*/}: $*" >&2
  if [ -z "$changing" ]; then
    say "Nothing was changed." >&2
  else
    say "Only some of the changes are in place. Run this script again to finish them, or $opposite to take them back." >&2
  fi
  exit 1
}

# kube runs kubectl in one context, even if the current one is switched meanwhile.
kube() { command kubectl "$@" ${context:+"--context=$context"}; }

# retry COMMAND... outlasts a short outage of the API server or of Kueue's webhooks.
retry() {
  for pause in 1 2 4 8 15; do
    if "$@"; then return 0; fi
    sleep "$pause"
  done
  "$@"
}

# within SECONDS COMMAND... repeats a command until it succeeds.
within() {
  left=$1
  shift
  until "$@"; do
    [ "$left" -gt 0 ] || return 1
    left=$((left - 2))
    sleep 2
  done
}

# one_of STATE STATES is true if a state is one of the lines of STATES.
one_of() { say "$2" | grep -Fxq -e "$1"; }

# each_field_in STATE STATES is true if each field of a state has the value that it has in some line of STATES.
each_field_in() {
  printf '%s\n' "$1" "$2" | awk '
    NR == 1 { fields = split($0, found) }
    NR > 1 && NF == fields { for (i = 1; i <= NF; i++) if ($i == found[i]) known[i] = 1 }
    END { for (i = 1; i <= fields; i++) if (!(i in known)) exit 1; exit fields == 0 }'
}

# is_due NAME STATE FROM TO is true if a step has yet to be made, and false if it is in place. A sync can
# take back a part of a step, so each field counts for itself. It stops the script if one has a third value.
is_due() {
  if each_field_in "$2" "$4"; then return 1; fi
  each_field_in "$2" "$3
$4" || stop "$1 is not as the dump showed it.
  expected: $(say "$3" | head -n 1)
  found:    $2
$start_again"
}

start_again='Dump and import the cluster again, and ask for new advice.'

# read_object OBJECT TEMPLATE sets state to the fields of an object, or to "absent".
read_object() {
  state=$(retry kube get "$1" --ignore-not-found -o "jsonpath=$2") || stop "$1 cannot be read."
  state=${state:-absent}
}

# owner_of OBJECT OPTION... prints the tool that manages an object, if any.
owner_of() {
  retry kube get "$@" -o 'go-template=
    {{- $labels := or .metadata.labels .metadata}}{{$annotations := or .metadata.annotations .metadata}}
    {{- $manager := or (index $labels "app.kubernetes.io/managed-by") ""}}
    {{- if or (index $labels "kustomize.toolkit.fluxcd.io/name") (index $labels "helm.toolkit.fluxcd.io/name")}}Flux
    {{- else if or (index $annotations "argocd.argoproj.io/tracking-id") (index $labels "argocd.argoproj.io/instance")}}Argo CD
    {{- else if or (eq $manager "Helm") (index $annotations "meta.helm.sh/release-name")}}Helm
    {{- else if and (not $manager) (index $labels "app.kubernetes.io/instance")}}probably Argo CD
    {{- end}}'
}

# accept_owner OBJECT OPTION... asks for --allow-managed if an object has an owner now, whatever the dump showed.
accept_owner() {
  owner=$(owner_of "$@") || stop "$1 cannot be read."
  [ -z "$owner" ] || accept --allow-managed "$owner owns $1, so a change by hand is reverted, or fails the next upgrade \
even after an undo. Change its manifest instead, as the folder kustomize does."
}

# change OBJECT TEMPLATE FROM TO COMMAND... is one step: COMMAND takes the object from a state to another.
# The states are what the JSONPath TEMPLATE prints, with a line for each way to write the same values.
change() {
  object=$1 template=$2 from=$3 to=$4
  shift 4
  read_object "$object" "$template"
  if ! is_due "$object" "$state" "$from" "$to"; then return 0; fi
  case $phase in
  check)
    due=$((due + 1))
    say "$object"
    say "  from: $state"
    say "  to:   $(say "$to" | head -n 1)"
    [ "$state" = absent ] || accept_owner "$object"
    ;;
  save)
    [ "$state" = absent ] || save "$object"
    ;;
  try)
    "$@" --dry-run=server > /dev/null || stop "the API server refuses the change of $object."
    ;;
  make)
    changing=yes
    retry make_change "$@" || stop "$object could not be changed."
    ;;
  verify)
    stop "the change of $object is not in effect: another controller may have taken it back."
    ;;
  esac
}

# make_change COMMAND... reads the object before each attempt, because one that seemed to fail may have
# reached the server.
make_change() {
  read_object "$object" "$template"
  if is_due "$object" "$state" "$from" "$to"; then "$@"; fi
}

save() {
  { say --- && kube get "$@" -o yaml; } >> "$backup" || stop "$1 could not be saved in $backup."
}

create() {
  manifest=$1
  shift
  say "$manifest" | kube create -f - "$@"
}

# The preconditions of the changes.

expect_active() {
  [ -n "$were_active" ] || stop "no ClusterQueue is active, so the changes could not be verified. Check that Kueue runs."
}

# expect WHAT OUTPUT ARGUMENT... stops unless `kubectl get ARGUMENT...` prints OUTPUT.
expect() {
  what=$1 output=$2
  shift 2
  found=$(retry kube get "$@") || stop "$what cannot be read."
  [ "$found" = "$output" ] || stop "$what changed since the dump.
  expected: ${output:-nothing}
  found:    ${found:-nothing}
$start_again"
}

# expect_nodes FLAVOR SELECTOR LABEL... stops unless a flavor has nodes, and each has all the labels.
expect_nodes() {
  flavor=$1 selector=$2
  shift 2
  found=$(retry kube get nodes --selector "$selector" -o name) || stop "the nodes cannot be read."
  [ -n "$found" ] || stop "flavor $flavor has no nodes now, so Kueue would admit no job with it."
  for label in "$@"; do
    found=$(retry kube get nodes --selector "${selector:+$selector,}!$label" -o name) || stop "the nodes cannot be read."
    [ -z "$found" ] || stop "Kueue would no longer use these nodes of flavor $flavor, which lack the label $label:
$found"
  done
}

# expect_no_pod_rules stops if a Workload has a hard rule between pods. A finished one counts too, because
# its job can be submitted again. With hostNetwork, every port of a pod is a host port.
expect_no_pod_rules() {
  listed=$(retry kube get workloads.kueue.x-k8s.io --all-namespaces -o 'go-template=
    {{- range .items}}{{.metadata.namespace}}/{{.metadata.name}}:
      {{- range .spec.podSets}}{{with $pod := .template.spec}}
        {{- if .affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution}} podAntiAffinity{{end}}
        {{- if .affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution}} podAffinity{{end}}
        {{- range .topologySpreadConstraints}}{{if ne .whenUnsatisfiable "ScheduleAnyway"}} topologySpreadConstraints{{end}}{{end}}
        {{- range .containers}}{{range .ports}}{{if .hostPort}} hostPort{{else if $pod.hostNetwork}} hostNetwork{{end}}{{end}}{{end}}
        {{- range .initContainers}}{{range .ports}}{{if .hostPort}} hostPort{{else if $pod.hostNetwork}} hostNetwork{{end}}{{end}}{{end}}
      {{- end}}{{end}}{{"\n"}}
    {{- end}}') || stop "the Workloads cannot be read."
  found=$(say "$listed" | awk 'NF > 1 { print "  " $1, $2 }') || stop "the Workloads cannot be checked."
  [ -z "$found" ] || stop "Kueue would ignore these rules between pods when it assigns nodes, so such pods can stay Pending:
$found
$start_again"
}

# expect_no_group_constraints stops if a PodGroup of Kubernetes requires a topology, unless its pods require
# the same key in Kueue's annotation. Kueue reads only that annotation.
expect_no_group_constraints() {
  groups=$(retry kube get podgroups.scheduling.k8s.io --all-namespaces -o \
    'jsonpath={range .items[*]}group {.metadata.namespace}/{.metadata.name} {.spec.schedulingConstraints.topology[*].key}{"\n"}{end}') ||
    stop "the PodGroups cannot be read."
  members=$(retry kube get pods --all-namespaces -o \
    'jsonpath={range .items[*]}pod {.metadata.namespace}/{.spec.schedulingGroup.podGroupName} {.metadata.annotations.kueue\.x-k8s\.io/podset-required-topology}{"\n"}{end}') ||
    stop "the pods cannot be read."
  found=$(say "$groups
$members" | awk '$1 == "group" && NF > 2 { key[$2] = $3 }
    $1 == "pod" && ($2 in key) && $3 != key[$2] && !told[$2]++ { print "  " $2, key[$2] }') || stop "the PodGroups cannot be checked."
  [ -z "$found" ] || stop "Kueue does not read the schedulingConstraints of these PodGroups, so their pods can stay Pending.
Give their jobs the annotation kueue.x-k8s.io/podset-required-topology with the same key:
$found
$start_again"
}

# workloads prints a line for each Workload, with tabs between its namespace, name and LocalQueue, the
# status of Finished, Admitted and PodsReady, whether it is active, and the message of QuotaReserved.
workloads() {
  columns='{.metadata.namespace}{"\t"}{.metadata.name}{"\t"}{.spec.queueName}'
  for condition in Finished Admitted PodsReady; do
    columns=$columns'{"\t"}{.status.conditions[?(@.type=="'$condition'")].status}'
  done
  columns=$columns'{"\t"}{.spec.active}{"\t"}{.status.conditions[?(@.type=="QuotaReserved")].message}'
  retry kube get workloads.kueue.x-k8s.io --all-namespaces -o "jsonpath={range .items[*]}$columns"'{"\n"}{end}'
}

# inadmissible QUEUES prints the Workloads that can never be admitted in some ClusterQueues, a line for each:
# those with invalid requests, and those for which Kueue finds no flavor, and not for lack of unused quota.
inadmissible() {
  locals=$(retry kube get localqueues.kueue.x-k8s.io --all-namespaces \
    -o 'jsonpath={range .items[*]}{.metadata.namespace}{"\t"}{.metadata.name}{"\t"}{.spec.clusterQueue}{"\n"}{end}') ||
    stop "the LocalQueues cannot be read."
  listed=$(workloads) || stop "the Workloads cannot be read."
  printf '%s\n' "$1" "$locals" "$listed" | awk -F '\t' '
    # A flavor can serve the Workload later if it lacks unused quota, and no request exceeds its quota.
    function may_fit(message,   parts, i, flavor) {
      for (i = split(message, parts, /insufficient unused quota for [^ ]+ in flavor /); i > 1; i--) {
        flavor = substr(parts[i], 1, index(parts[i], ","))
        if (message !~ ("insufficient quota for [^ ]+ in flavor " flavor)) return 1
      }
      return message ~ /topology "/
    }
    function never_fits(message) {
      return message ~ /resources validation failed|satisfy LimitRange/ || (message ~ /assign flavors/ && !may_fit(message))
    }
    NF == 1 { strict[$1] = 1 }
    NF == 3 && ($3 in strict) { feeds[$1 "/" $2] = 1 }
    NF > 3 && (($1 "/" $3) in feeds) && $4 != "True" && $7 != "false" && never_fits($8) {
      print "  " $1 "/" $2 ": " $8
    }'
}

# expect_admissible QUEUE... stops if a Workload would block one of the ClusterQueues under StrictFIFO.
expect_admissible() {
  found=$(inadmissible "$(printf '%s\n' "$@")") || exit 1
  [ -z "$found" ] || stop "these Workloads can never be admitted, and would block their queues under StrictFIFO:
$found
Delete or deactivate them, and run this script again."
}

# Kueue's configuration, in the ConfigMap $configmap that the Deployment $manager reads when it starts.

key=controller_manager_config.yaml
# This annotation marks a configuration that Kueue has not read yet, so that a second run restarts it.
unread=gangplan.io/restart-pending

read_configuration() {
  text=$(retry kube get "$configmap" -n "$namespace" -o 'jsonpath={.data.controller_manager_config\.yaml}') ||
    stop "$configmap cannot be read in the namespace $namespace. Set KUEUE_NAMESPACE if Kueue runs in another."
  state=$(say "$text" | kube patch --local -f - --type merge --patch '{}' -o "jsonpath=$template") ||
    stop "$configmap has no configuration of Kueue under $key."
  marked=$(retry kube get "$configmap" -n "$namespace" -o 'jsonpath={.metadata.annotations.gangplan\.io/restart-pending}') ||
    stop "$configmap cannot be read."
}

# write_configuration TEXT OPTION...
write_configuration() {
  data=$(kube create configmap any --dry-run=client "--from-literal=$key=$1
" -o 'jsonpath={.data}') || return 1
  shift
  kube patch "$configmap" -n "$namespace" --type merge "$@" \
    --patch "{\"metadata\":{\"annotations\":{\"$unread\":\"true\"}},\"data\":$data}"
}

patched() { say "$text" | kube patch --local -f - --type merge --patch "$1" -o yaml; }

restart() {
  retry kube rollout restart "$manager" -n "$namespace" &&
    kube rollout status "$manager" -n "$namespace" --timeout 5m &&
    retry kube annotate "$configmap" -n "$namespace" "$unread-" > /dev/null
}

# load PATCH changes the configuration, and waits until Kueue runs with it.
load() {
  changed=$(patched "$1") && retry write_configuration "$changed" && restart
}

# restore WHY puts back the configuration that this run found, and stops.
restore() {
  if retry write_configuration "$text" && restart; then changing=; fi
  stop "$1"
}

# all_report_readiness is true once every admitted Workload has the condition PodsReady.
all_report_readiness() {
  listed=$(workloads) || return 1
  found=$(say "$listed" | awk -F '\t' '$4 != "True" && $5 == "True" && $6 == "" { print "  " $1 "/" $2 }')
  [ -z "$found" ]
}

# configure TEMPLATE FROM TO PATCH [FIRST] is the step that changes Kueue's configuration.
#
# FIRST is a patch that turns the readiness timeout on with a time that never passes. While the timeout is
# off, Workloads have no condition PodsReady, and Kueue takes such a Workload for one that has been unready
# since its admission. The real timeout follows once every running job has reported its readiness.
configure() {
  template=$1 from=$2 to=$3 patch=$4 first=${5:-}
  read_configuration
  if ! is_due "$configmap" "$state" "$from" "$to" && [ -z "$marked" ]; then return 0; fi
  case $phase in
  check)
    due=$((due + 1))
    say "$configmap in $namespace, with a restart of $manager"
    say "  from: $state"
    say "  to:   $(say "$to" | head -n 1)"
    accept_owner "$configmap" -n "$namespace"
    accept_owner "$manager" -n "$namespace"
    found=$(retry kube get "$manager" -n "$namespace" -o 'jsonpath={.spec.template.spec.containers[*].args}') ||
      stop "$manager cannot be read in the namespace $namespace."
    case $found in
    *DisableWaitForPodsReady=[tT1]*) stop "the flag --feature-gates of $manager turns the readiness timeout off. $start_again" ;;
    esac
    found=$(retry kube get "$manager" -n "$namespace" -o 'jsonpath={.spec.paused} {.spec.replicas}') ||
      stop "$manager cannot be read in the namespace $namespace."
    case $found in
    true\ * | *\ 0) stop "$manager is paused or has no replicas, so it cannot be restarted." ;;
    esac
    ;;
  save)
    save "$configmap" -n "$namespace"
    ;;
  try)
    changed=$(patched "$patch") || stop "the configuration cannot be patched."
    write_configuration "$changed" --dry-run=server > /dev/null || stop "the API server refuses the change of $configmap."
    kube patch "$manager" -n "$namespace" --type merge --patch '{}' --dry-run=server > /dev/null ||
      stop "the API server refuses a restart of $manager."
    ;;
  make)
    changing=yes
    if [ -n "$first" ]; then
      load "$first" || restore "Kueue did not start with the new configuration."
      within 180 all_report_readiness || restore "these Workloads do not report their readiness, so the timeout would evict them:
$found"
    fi
    load "$patch" || restore "Kueue did not start with the new configuration."
    ;;
  verify)
    stop "the change of $configmap is not in effect: another controller may have taken it back."
    ;;
  esac
}

# active_queues prints the ClusterQueues whose present spec Kueue has found active.
active_queues() {
  condition='.status.conditions[?(@.type=="Active")]'
  listed=$(retry kube get clusterqueues.kueue.x-k8s.io -o "jsonpath={range .items[*]}{.metadata.name} {.metadata.generation} \
{$condition.observedGeneration} {$condition.status}"'{"\n"}{end}') || return 1
  say "$listed" | awk '$2 == $3 && $4 == "True" { print $1 }'
}

# still_active is true if every ClusterQueue that was active before the changes is so now.
still_active() {
  now=$(active_queues) || return 1
  inactive=$(printf '%s\n' "$now" - "$were_active" | awk '$0 == "-" { old = 1; next } !old { is[$0] = 1 } old && $0 != "" && !($0 in is)')
  [ -z "$inactive" ]
}

# blockers prints the Workloads that can never be admitted, in the ClusterQueues that are StrictFIFO now.
blockers() {
  strict=$(retry kube get clusterqueues.kueue.x-k8s.io \
    -o 'jsonpath={range .items[?(@.spec.queueingStrategy=="StrictFIFO")]}{.metadata.name}{"\n"}{end}') ||
    stop "the ClusterQueues cannot be read."
  [ -z "$strict" ] || inadmissible "$strict"
}

# expect_no_new_blockers fails the script if a change has made a Workload block its queue, which stays
# active all the same. That happens to one that fitted only by borrowing, or that arrived meanwhile.
expect_no_new_blockers() {
  found=$(blockers) || exit 1
  found=$(printf '%s\n' "$were_blocking" - "$found" | awk '$0 == "-" { now = 1; next } !now { was[$1] = 1 } now && !($1 in was)')
  [ -n "$found" ] || return 0
  say "${0##*/}: the changes are made, but these Workloads can never be admitted, and now block their StrictFIFO queues:
$found
Delete or deactivate them, or take the changes back with $opposite." >&2
  exit 1
}

# accept OPTION SENTENCE stops unless the option was given.
accept() {
  if one_of "$1" "$allowed"; then return 0; fi
  say "Needs $1: $2" >&2
  refused=yes
}

# accept_preemption asks for --allow-evictions if a ClusterQueue preempts, although none did in the dump.
accept_preemption() {
  listed=$(retry kube get clusterqueues.kueue.x-k8s.io \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.preemption.withinClusterQueue} {.spec.preemption.reclaimWithinCohort}{"\n"}{end}') ||
    stop "the ClusterQueues cannot be read."
  found=$(say "$listed" | awk '($2 != "" && $2 != "Never") || ($3 != "" && $3 != "Never") { print $1; exit }')
  [ -z "$found" ] || accept --allow-evictions "ClusterQueue $found preempts, which the dump did not show, so jobs that wait now can evict running ones."
}

main() {
  changing='' allowed='' refused='' dry_run='' due=0
  context=$(command kubectl config current-context 2> /dev/null) || context=
  while [ $# -gt 0 ]; do
    case $1 in
    --allow-irreversible | --allow-evictions | --allow-managed) allowed=$(printf '%s\n' "$allowed" "$1") ;;
    --dry-run) dry_run=yes ;;
    --context=?*) context=${1#*=} ;;
    *)
      say "usage: sh ${0##*/} [--dry-run] [--context=NAME] [--allow-irreversible] [--allow-evictions] [--allow-managed]" >&2
      exit 2
      ;;
    esac
    shift
  done
  command -v kubectl > /dev/null || stop "there is no kubectl on the PATH."

  # 1. Is this the cluster of the dump, and are the objects as they were then?
  if [ -n "$cluster" ]; then
    found=$(kube get namespace kube-system -o 'jsonpath={.metadata.uid}') || stop "the cluster of the context $context cannot be identified."
    [ "$found" = "$cluster" ] || stop "the context $context is not the cluster of the dump. Name that with --context=NAME."
  fi
  were_active=$(active_queues) || stop "the ClusterQueues cannot be read."
  phase=check
  steps

  if [ "$due" -gt 0 ]; then
    # 2. Do the preconditions still hold, and does the API server accept every step?
    preconditions
    phase=try
    steps
    risks
    if [ -n "$dry_run" ]; then
      say "The API server accepts these changes. Nothing was changed."
      exit 0
    fi
    [ -z "$refused" ] || stop "give the options above to accept their risks."

    # 3. Save the objects, and change them.
    backup=$(dirname "$0")/kueue-backup-$(date -u +%Y%m%dT%H%M%SZ)-$$.yaml
    were_blocking=$(blockers) || exit 1
    phase=save
    steps
    if [ -f "$backup" ]; then say "Saved the objects in $backup."; fi
    phase='make'
    steps
    sleep 3 # a change of a flavor or cohort shows in the status of a queue only after a moment
  fi

  # 4. Is every change in effect, and does Kueue still admit?
  phase=verify
  steps
  if ! within 120 still_active; then
    say "${0##*/}: the changes are made, but these ClusterQueues are no longer active:
$inactive
See \`kubectl describe clusterqueue\`, or take the changes back with $opposite." >&2
    exit 1
  fi
  active=$(say "$now" | grep -c .) || true
  if [ "$due" -eq 0 ]; then
    say "There is nothing to change. Active ClusterQueues: $active."
  else
    expect_no_new_blockers
    say "The changes are in effect. Active ClusterQueues: $active."
  fi
  if [ -n "$remains" ]; then say "$remains"; fi
}

main "$@"
