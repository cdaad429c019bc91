package site

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// liftStops lets the queues admit jobs that were stopped at the moment of a dump, if the log shows that their jobs ran.
func (c *cluster) liftStops() error {
	stopped := file.Or(c.given.Seen, file.Seen{}).Stopped
	if stopped == nil || !c.infersFromStarts() {
		return nil
	}
	hasRun := map[string]bool{}
	for job := range c.log.Attempts() {
		hasRun[job.Queue] = true
	}

	var lifted, pairs []string
	lift := func(list, name, stopPolicy string) {
		if hasRun[name] && stopPolicy != "" && slices.Contains(stopped, name) {
			lifted = append(lifted, name)
			pairs = append(pairs, list+file.Entry(name)+".stopPolicy", "null")
		}
	}
	for _, local := range c.given.LocalQueues {
		lift("localQueues", local.Name, local.StopPolicy)
		hasRun[local.ClusterQueue] = hasRun[local.ClusterQueue] || hasRun[local.Name]
	}
	for _, q := range c.given.Queues {
		lift("queues", q.Name, q.StopPolicy)
	}
	if lifted == nil {
		return nil
	}
	fact := notice.Fact{Code: notice.FactLiftedStops, Value: strings.Join(lifted, ", ")}
	return c.set(append(pairs, "facts", file.BlockOrNull(c.evaluator.Base.Facts.With(fact)))...)
}
