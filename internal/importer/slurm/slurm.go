package slurm

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
)

// Files are the files of a Slurm cluster.
type Files struct {
	slurm.Cluster
	rules        slurm.Rules
	path         string
	logs, others []string
	used         []string // the files with nodes, topology or rules
	kubernetes   bool     // some file has Kubernetes objects
}

var kubernetesHead = regexp.MustCompile(`apiVersion"?: ?"?v1`)

var noLog = coverage.Hole{Lacks: coverage.Log, Detail: "the site's jobs: there is no output of sacct, so the workload is synthetic"}

// Read reads a file, or the files of a folder. It returns nil if none describes Slurm's
// nodes or topology, or if the folder is a dump of Kubernetes.
func Read(path string) (*Files, error) {
	files := []string{path}
	if entries, err := os.ReadDir(path); err == nil {
		files = nil
		for _, e := range entries {
			files = append(files, filepath.Join(path, e.Name()))
		}
	}
	s, found := &Files{path: path}, false
	for _, file := range files {
		info, err := os.Stat(file)
		if err != nil || !info.Mode().IsRegular() || info.Size() == 0 || filepath.Base(file)[0] == '.' {
			continue
		}
		describes, err := s.read(file)
		if err != nil {
			return nil, err
		}
		found = found || describes
	}
	if !found || s.kubernetes {
		return nil, nil
	}
	return s, nil
}

func (s *Files) read(path string) (describes bool, err error) {
	if isLog(path) {
		s.logs = append(s.logs, path)
		return false, nil
	}
	onlyRules, err := s.readRules(path)
	if onlyRules || err != nil {
		s.used = append(s.used, path)
		return false, err
	}
	var src *tableread.Source
	f, err := os.Open(path)
	if err == nil {
		defer f.Close()
		src, err = tableread.Open(f, path, limits.InputBytes)
	}
	switch {
	case err != nil:
		s.others = append(s.others, "("+err.Error()+")")
	case kubernetesHead.Match(src.Head()):
		s.kubernetes = true
	case !slurm.Describes(src.Head()):
		s.others = append(s.others, filepath.Base(path))
	default:
		s.used = append(s.used, path)
		if err := s.Add(src); err != nil {
			return true, err
		}
		return true, nil
	}
	return false, nil
}

// isLog reports false for a file that cannot be opened, which read then lists as not used.
func isLog(path string) (is bool) {
	err := withSource(path, func(src *tableread.Source) error {
		is = !kubernetesHead.Match(src.Head()) && slurm.IsSacct(src)
		return nil
	})
	return err == nil && is
}

// Start makes the scenario for the folder dir, and adds to Notes. gpus is as in Cluster.Finish.
func (s *Files) Start(dir string, gpus int) (*quickstart.Start, error) {
	if err := s.Finish(gpus); err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(s.Nodes, func(n slurm.Node) bool { return n.GPUs > 0 }) {
		return nil, fmt.Errorf("%s: no node has GPUs: expected a Gres such as gpu:8", s.path)
	}
	cluster, err := new(clusters.OfSlurm(&s.Cluster)).Text()
	if err != nil {
		return nil, err
	}
	var kept notice.List // the notes as notices of the scenario
	for _, note := range s.Notes {
		kept = append(kept, notice.KindNotImported.Note(note.Code, "%s", note.Text))
	}
	var c quickstart.Changes
	c.Set(s.path, "cluster", string(cluster))
	switch len(s.logs) {
	case 0:
		c.SetHoles(noLog)
	case 1:
		c.SetTrace(s.logs[0], dir)
	default:
		return nil, fmt.Errorf("%s: expected one output of sacct: keep one, or join those of sacct -P with cat", text.List(s.logs))
	}
	if s.others != nil {
		unused := notice.Warning("unused-files", "files that were not used: %s", text.Few(s.others, 5))
		s.Notes = append(s.Notes, unused)
		kept = append(kept, notice.KindNotImported.Note(unused.Code, "%s", unused.Text))
	}
	_, ruleNotices, err := s.setRules(&c, dir)
	if err != nil {
		return nil, err
	}
	s.Notes = append(s.Notes, ruleNotices...)
	kept = append(kept, ruleNotices...)
	start, err := quickstart.New(&c, dir, nil)
	if err != nil {
		return nil, err
	}
	start.Keep(kept.Strings()...)
	return start, nil
}
