package ledger

import (
	"math/bits"

	"github.com/gangplan/gangplan/internal/base/uint128"
)

// Uint128 is an unsigned 128-bit integer with the fields Hi and Lo. Its method Float64 converts it.
type Uint128 = uint128.Uint128

// Shl32 returns n x 2^32.
func Shl32(n int64) Uint128 { return Uint128{Hi: uint64(n) >> 32, Lo: uint64(n) << 32} }

// Account says what a GPU was doing.
type Account uint8

// The accounts: allocated, down, unallocated. Running only holds GPUs whose time is at risk.
const (
	Useful Account = iota
	StallLocality
	StallContention
	Starting
	Held
	Lost
	Checkpoint
	Terminating
	Down
	BlockedReserved
	BlockedBackoff
	BlockedGate
	BlockedOrder
	BlockedLatency
	BlockedPreemption
	BlockedInsufficient
	BlockedQuota
	BlockedShape
	BlockedTopology
	NoDemand
	NumAccounts

	Running = NumAccounts
)

// The accounts of idle GPUs that are withheld from the schedulers. They follow Running, because
// programs rely on its number and on NumAccounts; Accounts lists all. Absent holds the GPUs of nodes
// that are not delivered or are retired. It is no account, and no part of the capacity.
const (
	Cordoned Account = Running + 1 + iota
	Reserved
	Spare
	Absent

	// Slots is the length of an array that any Account can index.
	Slots = int(Absent) + 1
)

// Sums is an amount for each Account, in milli-GPU x ns.
type Sums [Slots]Uint128

// Accounts returns the accounts that sum to the capacity, in the order in which files store them.
// Callers must not modify the list.
func Accounts() []Account { return accounts }

// Withheld returns the accounts beyond NumAccounts. Callers must not modify the list.
func Withheld() []Account { return accounts[NumAccounts:] }

var accounts = func() (all []Account) {
	for a := range NumAccounts {
		all = append(all, a)
	}
	return append(all, Cordoned, Reserved, Spare)
}()

var names = [Slots]string{
	"useful", "stall_locality", "stall_contention", "starting", "held", "lost", "checkpoint",
	"terminating", "down", "blocked_reserved", "blocked_backoff", "blocked_gate", "blocked_order",
	"blocked_latency", "blocked_preemption", "blocked_insufficient", "blocked_quota",
	"blocked_shape", "blocked_topology", "no_demand",
	Running: "running", Cordoned: "cordoned", Reserved: "reserved", Spare: "spare", Absent: "absent",
}

// String returns the account's name in summary.json, without its gpu_hours prefix.
func (a Account) String() string { return names[a] }

// Unallocated reports whether the account is one of free GPUs.
func (a Account) Unallocated() bool { return a > Down && a < NumAccounts }

// Settled reports whether the account is filled by Settle or Lose instead of by a rate.
func (a Account) Settled() bool {
	return a == Useful || a == StallLocality || a == StallContention || a == Lost
}

// Idle reports whether the account is held, starting, terminating, blocked or no_demand.
func (a Account) Idle() bool {
	return a == Held || a == Starting || a == Terminating || a.Unallocated()
}

// Rates are the current milli-GPU in each account, and in Running.
type Rates [NumAccounts + 1]int64

// AfterEnd returns the rates with which a run is extended past its own end. Terminating pods are
// gone. Only a livelock ends a run early while jobs are running, so their time is lost.
func (r Rates) AfterEnd() Rates {
	r[NoDemand] += r[Terminating]
	r[Lost] += r[Running]
	r[Terminating], r[Running] = 0, 0
	return r
}

// Ledger integrates the rates of every GPU model. Models are dense indexes.
type Ledger struct {
	now    int64
	rates  [][Slots]int64
	used   uint32 // bit set of the accounts whose rate may not be zero, which are few
	sums   []Sums
	opened []int64 // capacity of each model when the ledger was opened
}

// New returns a ledger at time zero with each model's capacity, in milli-GPU, in NoDemand.
func New(capacity []int64) *Ledger {
	l := &Ledger{
		used:   1 << NoDemand,
		rates:  make([][Slots]int64, len(capacity)),
		sums:   make([]Sums, len(capacity)),
		opened: append([]int64(nil), capacity...),
	}
	for m, c := range capacity {
		l.rates[m][NoDemand] = c
	}
	return l
}

// Advance integrates every rate up to time t.
func (l *Ledger) Advance(t int64) {
	dt := t - l.now
	if dt <= 0 {
		return
	}
	l.now = t
	used := uint32(1 << NoDemand)
	for m := range l.rates {
		r, s := &l.rates[m], &l.sums[m]
		for rest := l.used &^ (1 << Running); rest != 0; rest &= rest - 1 {
			if a := bits.TrailingZeros32(rest); r[a] != 0 {
				s[a].AddProduct(uint64(r[a]), uint64(dt))
				used |= rest & -rest
			}
		}
	}
	l.used = used
}

// Move shifts milli-GPU of a model from one account to another, from now on.
func (l *Ledger) Move(model int32, from, to Account, milli int64) {
	l.rates[model][from] -= milli
	l.rates[model][to] += milli
	l.used |= 1<<from | 1<<to
}

// Clear moves everything unallocated of a model into NoDemand and returns how much it is.
func (l *Ledger) Clear(model int32) int64 {
	r := &l.rates[model]
	for rest := l.used & (1<<NoDemand - 1<<BlockedReserved); rest != 0; rest &= rest - 1 {
		a := bits.TrailingZeros32(rest)
		r[NoDemand], r[a] = r[NoDemand]+r[a], 0
	}
	return r[NoDemand]
}

// Stretch is uninterrupted running time on Milli milli-GPU, in ns. Wall - Unshared is the locality
// stall and Unshared - Useful the contention stall. The latter may be -1, because fractions of a
// nanosecond carry over between stretches.
type Stretch struct {
	From, Wall       int64
	Milli            int64
	Useful, Unshared int64
}

// Spent is settled running time by account, in milli-GPU x ns.
type Spent struct{ Useful, StallLocality, StallContention, Lost Uint128 }

// Settle adds a stretch that was kept.
func (t *Spent) Settle(s *Stretch) { s.settle(&t.Useful, &t.StallLocality, &t.StallContention) }

// Kept returns the running time that is not lost.
func (t *Spent) Kept() Uint128 {
	sum := t.Useful
	sum.Add(t.StallLocality)
	sum.Add(t.StallContention)
	return sum
}

// Lose adds a stretch whose progress was thrown away.
func (t *Spent) Lose(s *Stretch) { t.Lost.AddProduct(uint64(s.Milli), uint64(s.Wall)) }

// Settle records running time whose progress was kept.
func (l *Ledger) Settle(model int32, s *Stretch) {
	sums := &l.sums[model]
	s.settle(&sums[Useful], &sums[StallLocality], &sums[StallContention])
}

func (s *Stretch) settle(useful, locality, contention *Uint128) {
	useful.AddProduct(uint64(s.Milli), uint64(s.Useful))
	contention.AddSigned(uint64(s.Milli), s.Unshared-s.Useful)
	locality.AddProduct(uint64(s.Milli), uint64(s.Wall-s.Unshared))
}

// Lose records running time whose progress was discarded.
func (l *Ledger) Lose(model int32, s *Stretch) {
	l.sums[model][Lost].AddProduct(uint64(s.Milli), uint64(s.Wall))
}

// Models returns the number of GPU models.
func (l *Ledger) Models() int { return len(l.rates) }

// Rates returns the current rates of a model.
func (l *Ledger) Rates(model int) Rates { return Rates(l.rates[model][:Running+1]) }

// Rate returns the milli-GPU of a model that are in any Account now.
func (l *Ledger) Rate(model int, a Account) int64 { return l.rates[model][a] }

// Sum returns an account of one model in milli-GPU x ns.
func (l *Ledger) Sum(model int, a Account) Uint128 { return l.sums[model][a] }

// Balanced reports whether every model's accounts, with Absent, sum to its GPUs x time. It holds
// once all running time is settled.
func (l *Ledger) Balanced() bool {
	for m := range l.sums {
		var total, want Uint128
		for a := range l.sums[m] {
			total.Add(l.sums[m][a])
		}
		want.AddProduct(uint64(l.opened[m]), uint64(l.now))
		if total != want {
			return false
		}
	}
	return true
}

// CopyFrom makes l a copy of o. It allocates only the first time.
func (l *Ledger) CopyFrom(o *Ledger) {
	l.now, l.used = o.now, o.used
	l.rates = append(l.rates[:0], o.rates...)
	l.sums = append(l.sums[:0], o.sums...)
	l.opened = append(l.opened[:0], o.opened...)
}

// Now returns the time, in ns, up to which the rates are integrated.
func (l *Ledger) Now() int64 { return l.now }
