// Package ledger puts every GPU-nanosecond into exactly one account, in milli-GPU x ns, so that the
// accounts sum exactly to capacity x time. It has no upstream counterpart.
//
// Each account has a rate in milli-GPU that is integrated over time. Running GPUs are the
// exception: their time is at risk until the job checkpoints, finishes or is interrupted, and
// Settle or Lose then records it.
package ledger
