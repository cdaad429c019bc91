package rental

// Input and Output are embedded in sim.Config and sim.Result under unexported names. They have no
// exported member, so the functions below reach them while the public API does not grow.
type (
	Input  struct{ pools []Pool }
	Output struct{ times []Time }
)

func (in *Input) input() *Input     { return in }
func (out *Output) output() *Output { return out }

// Config is a *sim.Config, and Result a *sim.Result.
type (
	Config interface{ input() *Input }
	Result interface{ output() *Output }
)

// PoolsOf returns the pools of a run in the order of preference, or nil.
func PoolsOf(c Config) []Pool { return c.input().pools }

// SetPools gives a run its pools.
func SetPools(c Config, pools []Pool) { c.input().pools = pools }

// TimesOf returns the billed time of each pool of PoolsOf.
func TimesOf(r Result) []Time { return r.output().times }

// SetTimes is for the engine.
func SetTimes(r Result, times []Time) { r.output().times = times }
