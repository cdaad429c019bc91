// Package explain tells why a job waited.
//
// It watches a replay. After every instant it asks the policy about the chosen jobs, and extends a
// job's last stretch or begins a new one. A job's stretches therefore have no gap, and those before
// its first start add up to its wait.
package explain
