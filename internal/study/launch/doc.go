// Package launch generates launchers for a sharded sweep from templates: a Kubernetes Indexed Job,
// a Slurm array, xargs or a GitHub matrix. Each runs one command per shard, retries failures and
// merges the results.
package launch
