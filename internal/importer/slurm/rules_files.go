package slurm

import (
	"bytes"
	"fmt"
	"io"
	"os"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// readRules adds the rules in a file, and reports whether it has nothing else. A slurm.conf has
// nodes too. The caller reports a file that cannot be opened.
func (s *Files) readRules(path string) (onlyRules bool, err error) {
	f, err := os.Open(path)
	if err != nil {
		return false, nil
	}
	defer f.Close()
	src, err := tableread.Open(f, path, limits.InputBytes)
	if err != nil || !slurm.HasRules(src.Head()) {
		return false, nil
	}
	// A reservation of cores names nodes as a listing of nodes does.
	hasNodes := slurm.Describes(src.Head()) && !bytes.HasPrefix(src.Head(), []byte("ReservationName="))
	data, err := io.ReadAll(src)
	if err != nil {
		return false, fmt.Errorf("%s cannot be read: %w", path, err)
	}
	if _, err := s.rules.Add(path, string(data)); err != nil {
		return false, err
	}
	return !hasNodes, nil
}

// setRules adds the site's rules to the changes, and lists the policy that obeys them first. It
// returns the rules and the notices about them.
func (s *Files) setRules(c *quickstart.Changes, dir string) (*file.Slurm, notice.List, error) {
	withoutRules, err := quickstart.New(c, dir, nil) // only the log knows the date of time 0
	if err != nil {
		return nil, nil, err
	}
	var log *importedLog
	if len(s.logs) > 0 {
		log = &importedLog{path: s.logs[0], jobs: withoutRules.Config, origin: withoutRules.Start, covers: withoutRules.LogCovers()}
		c.SetHoles(log.hiddenJobs(&s.rules)...)
	}
	rules, notices, err := importRules(&s.rules, &s.Cluster, log)
	if err != nil {
		return nil, nil, err
	}
	rules.MapToQueues = len(rules.Partitions) > 0
	text, err := rules.Text()
	if err != nil {
		return nil, nil, err
	}
	c.Set(s.path, "slurm", string(text))
	c.Set(s.path, "policies", "[slurm, per-pod, gang, gang-topology]")
	return rules, notices, nil
}
