#!/bin/sh
# Records changes to a cluster's Jobs, Workloads, pods and nodes with their receipt times, for
# `gangplan trace validate`. Needs kubectl and jq.
#
#   sh watch.sh DIR     begin before the jobs do; Ctrl-C ends it and writes DIR/watch.jsonl
set -eu
out=${1:?usage: watch.sh DIR}
mkdir -p "$out"
rm -f "$out"/*.part "$out"/*.fifo
watches= filters=

# kubectl watches one kind at a time. The server closes watches periodically, so they are restarted.
# Duplicate events are harmless.
watch() {
  mkfifo "$out/$1.fifo"
  jq -c --unbuffered '{at: now} + .' <"$out/$1.fifo" >"$out/$1.part" &
  filters="$filters $!"
  (
    trap 'kill $pid; exit' TERM
    while :; do
      kubectl get "$@" --watch --output-watch-events -o json &
      pid=$!
      wait $pid || :
      sleep 1
    done
  ) >"$out/$1.fifo" &
  watches="$watches $!"
}

finish() {
  trap '' INT TERM
  kill $watches
  wait $filters || : # lets the filters flush
  cat "$out"/*.part >"$out/watch.jsonl"
  rm -f "$out"/*.part "$out"/*.fifo
  echo "$out/watch.jsonl: $(wc -l <"$out/watch.jsonl") changes" >&2
  exit 0
}
trap finish INT TERM

watch nodes
watch jobs.batch -A
watch pods -A
if kubectl api-resources --api-group=kueue.x-k8s.io -o name | grep -q '^workloads'; then
  watch workloads.kueue.x-k8s.io -A
fi
wait
