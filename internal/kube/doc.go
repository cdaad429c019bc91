// Package kube reads Kubernetes and Kueue objects as `kubectl get -o yaml|json` prints them.
//
// Dump.Add splits documents and lists into objects and decodes the modelled fields into small
// structs. Their tags mirror the API server's schema validation, and rules.go mirrors Kueue's
// webhooks. Unmodelled fields are listed once each, and unrelated kinds are only counted. Dump.Jobs
// converts Workloads to jobs, and Dump.Manifests converts Pods, Jobs and replica controllers.
// Dump.Demand combines both for a live cluster. Every pod template goes through podRequests and
// completePod, which apply LimitRanges, RuntimeClasses and DRA claims.
//
// Run times come from pods (podruns.go, attempts.go), and else from a controller's status (status.go).
// history.go and expiry.go check that they can be true and complete, and lags.go measures the control
// plane's delays. Merge adds up several dumps.
//
// ReadWatch reads the event stream of `kubectl get --watch`.
//
// # Files
//
// Begin with dump.go, which holds the objects, and with live.go, which makes the jobs of a cluster from them.
//
//   - Reading: file.go and json.go read the text, node.go handles its tree, and objects.go and errors.go keep the
//     positions. folder.go finds the dumps in a folder, selection.go replaces their queues,
//     merge.go adds them up, and succession.go dates them.
//     batch.go finds the configurations of Volcano and YuniKorn, and managed.go who owns a setting.
//     clone.go copies a dump for a further import.
//   - Decoding: types.go and the types_*.go files have the structs. decode.go fills them by the tags of schema.go and
//     formats.go, and rules.go checks them. read.go fills one without checks.
//   - Pods: requests.go and quantity.go sum their requests, which defaults.go completes. dra.go and dra_models.go
//     read their claims. pod.go and podaffinity.go read their placement, and priority.go their classes.
//   - Kinds of job: kinds.go has the table, and each kind_*.go file reads some kinds into the gang of gang.go.
//     integrations.go has the names that Kueue gives those kinds, and beforekueue.go what speaks against a first Kueue.
//     manifests.go makes a job of that, with tasks.go for the parts that run before or after it and backoff.go for
//     its limit of failures. owners.go relates the objects, and standins.go makes a job of the pods of an absent controller.
//   - Kueue: workload.go, work.go and jobs.go make jobs of Workloads, and kueuelabels.go reads its labels.
//     admitted.go finds the queue of a job whose LocalQueue has gone, and the Workloads of services.
//   - Gangs of single pods: podgroups.go and podgroup_settings.go join them. nativegang.go, nativegang_follow.go, nativegang_kinds.go,
//     the volcano_*.go files
//     and yunikorn.go read what each scheduler takes from them.
//   - What has run: observe.go finds the status and the pods of a job, which status.go and podruns.go read. runs.go
//     and attempts.go derive its runs. history.go and expiry.go check them, and lags.go measures the control plane.
//     hangs.go measures what a gang held while it lacked pods, and finds the jobs that still wait.
//   - What waits now: snapshot.go sorts the pods of the latest dump into their jobs. The snapshot_*.go files add what
//     each job needs, the state of its pods, its Workload and its evictions, and the GPUs that nodes have lost.
//   - The cluster: hardware.go restores the nodes and GPUs that ran a log, resourcequotas.go reads the quotas of
//     namespaces, and podrules.go lists the hard rules between pods.
//   - Watching: watch.go and watch_state.go read a stream of events.
package kube
