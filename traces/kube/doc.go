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
package kube
