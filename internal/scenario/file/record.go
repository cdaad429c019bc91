package file

// Record ties a scenario to the waits of the real cluster. It changes no run; `advise` and `size` state it, and
// `size` [corrects its waits](../concepts/purchase.md) by it.
type Record struct {
	// mean, p50, p90, p95, p99 or max: the wait that the site knows, for a log without the waits of its jobs
	Waits map[string]Duration `yaml:"waits"`
	Match *Match              `yaml:"match"` // written by `backtest` and `advise`
	// the advised changes that the scenario has and the real cluster had not
	Changes []string `yaml:"changes"`
}

// Match is how well the scenario, as it was written, reproduced the real waits. Its figures are by statistic,
// as in Record.
type Match struct {
	Policy string  `yaml:"policy,required"`
	Nodes  int     `yaml:"nodes,required"`          // the owned ones; 0 if all are rented
	Error  float64 `yaml:"error,required,positive"` // the factor by which the simulated waits missed

	Recorded  map[string]Duration `yaml:"recorded,required"`
	Simulated map[string]Duration `yaml:"simulated"`
	Baseline  map[string]Duration `yaml:"baseline"` // simulated with feedback, if the log allows that

	Today     map[string]Duration `yaml:"today" json:",omitzero"`     // simulated, of the jobs with GPUs
	MeanToday map[string]Duration `yaml:"meanToday" json:",omitzero"` // today, as a mean of several replays
	// the part of each recorded wait that [more nodes do not remove](../concepts/purchase.md)
	Floor    map[string]Duration `yaml:"floor" json:",omitzero"`
	LowFloor map[string]Duration `yaml:"lowFloor" json:",omitzero"` // floor without the waiting of unclear cause
}

// WaitStatistics are the keys of the figures of a Record.
var WaitStatistics = []string{"mean", "p50", "p90", "p95", "p99", "max"}

// AsToday makes a scenario [the cluster as it is today](../concepts/site.md#a-cluster-that-changed-during-its-log). The
// dates of its lasting changes then serve only to check the replay against the log.
type AsToday struct {
	Queues []string `yaml:"queues" json:",omitzero"` // the queues that have their `quota` throughout, and not the `earlier` ones
	Events []int    `yaml:"events" json:",omitzero"` // the positions, from 0, of the events add and retire that have taken place by time 0
}

// AsTodayPath is that of File.AsToday.
const AsTodayPath = "asToday"

// AsItWas returns the file with each change at its date. The error is a decode.Errors.
func (f *File) AsItWas() (*File, error) {
	if f.AsToday == nil {
		return f, nil
	}
	dated, err := Set(f.name, AsTodayPath, "null")
	if err != nil {
		return nil, err
	}
	return f.With(dated)
}
