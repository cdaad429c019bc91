package slurm

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// setRules adds the site's rules to the changes, and lists the policy that obeys them first. It
// returns the notices about them.
func (s *Files) setRules(c *quickstart.Changes, dir string) (notice.List, error) {
	withoutRules, err := quickstart.New(c, dir, nil) // only the log knows the date of time 0
	if err != nil {
		return nil, err
	}
	var log *importedLog
	if len(s.logs) > 0 {
		log = &importedLog{paths: s.logs, encoding: s.encoding, jobs: withoutRules.Config, origin: withoutRules.Start, covers: withoutRules.LogCovers()}
		c.SetHoles(append(log.hiddenJobs(&s.rules), log.unrecordedTypes(&s.rules, s.Nodes)...)...)
	}
	rules, notices, err := importRules(&s.rules, &s.Cluster, log)
	if err != nil {
		return nil, err
	}
	rules.MapToQueues = len(rules.Partitions) > 0
	c.Set(s.path, "slurm", file.Block(rules))
	c.Set(s.path, "policies", "[slurm, per-pod, gang, gang-topology]")
	c.Set(s.path, "workload.logged.policy", "slurm")
	return notices, nil
}
