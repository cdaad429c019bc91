// Package plan composes a backtest, an advice and two searches for the fewest nodes into one decision.
//
// Find runs the steps, decide draws the decision from their results, and sentences.go words it. The
// package simulates nothing itself, so each figure is that of the separate command on the written scenario.
//
// size/buy.go finds the nodes, and changes.go and savings.go the changes. The remaining rules only qualify
// that decision:
//
//   - stages.go offers a first stage of a purchase whose range is wide. It does so only for one kind of node without quotas or
//     offers.
//   - declined.go gives a row to each cheaper purchase whose changes the plan does not make.
//   - margin.go says if a purchase answers only a narrow miss. That does not apply to an overload, a what-if
//     or growing demand.
//   - A log with many pending or abandoned jobs understates the demand. The high end of a range errs the
//     other way, so a plan with one size then says "buy about".
//   - A size "without the cause" is uncorrected, because the simulation lacks that cause. There is none if
//     the waiting is unexplained, or a limit protects other users. It is a lower bound if
//     the rest of the recorded wait is clearly longer than the simulated one, and an upper bound for
//     part-of-node, which the simulation may have too.
//   - Recorded waits still have a burst, so with them the purchase without it is an upper bound.
//   - A rented pool hides the waits that a change could cure, so the plan also searches without it.
package plan
