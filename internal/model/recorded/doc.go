// Package recorded says what held GPUs in a log, and when. The load, the recorded busy shares, the audit, the inference of
// quotas and the check that a log fits its nodes all read its attempts, so that their sums agree.
//
// Times are in ns on the clock of the scenario, and GPUs are in thousandths.
package recorded
