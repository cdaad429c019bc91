package metrics

// KeepOn extends the totals to a later end.
//
// Deprecated: use ExtendTo.
func (b *LedgerTotals) KeepOn(end int64) { b.ExtendTo(end) }

// KeptOn returns the metrics extended to a later end.
//
// Deprecated: use Extended.
func (s *Summary) KeptOn(endNanos int64) (Values, error) { return s.Extended(endNanos) }
