package quickstart

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/limits"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/slurm"
	"github.com/gangplan/gangplan/internal/table"
	"github.com/gangplan/gangplan/internal/text"
	"github.com/gangplan/gangplan/topology"
)

// Slurm is the files of a Slurm cluster.
type Slurm struct {
	slurm.Cluster
	path         string
	logs, others []string
	kubernetes   bool // some file has Kubernetes objects
}

var kubernetesHead = regexp.MustCompile(`apiVersion"?: ?"?v1`)

var sacctHead = regexp.MustCompile(`^.*\bJobID|"submission": ?[\d{]`)

// ReadSlurm reads a file, or the files of a folder. It returns nil if none describes Slurm's
// nodes or topology, or if the folder is a dump of Kubernetes.
func ReadSlurm(path string) (*Slurm, error) {
	files := []string{path}
	if entries, err := os.ReadDir(path); err == nil {
		files = nil
		for _, e := range entries {
			files = append(files, filepath.Join(path, e.Name()))
		}
	}
	s, found := &Slurm{path: path}, false
	for _, file := range files {
		if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || filepath.Base(file)[0] == '.' {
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

func (s *Slurm) read(path string) (describes bool, err error) {
	var src *table.Source
	f, err := os.Open(path)
	if err == nil {
		defer f.Close()
		src, err = table.Open(f, path, limits.InputBytes)
	}
	switch {
	case err != nil:
		s.others = append(s.others, "("+err.Error()+")")
	case kubernetesHead.Match(src.Head()):
		s.kubernetes = true
	case sacctHead.Match(src.Head()):
		s.logs = append(s.logs, path)
	case !slurm.Describes(src.Head()):
		s.others = append(s.others, filepath.Base(path))
	default:
		if err := s.Add(src); err != nil {
			return true, err
		}
		return true, nil
	}
	return false, nil
}

// Start makes the scenario for the folder dir, and adds to Notes. gpus is as in Cluster.Finish.
func (s *Slurm) Start(dir string, gpus int) (*Start, error) {
	if err := s.Finish(gpus); err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(s.Nodes, func(n slurm.Node) bool { return n.GPUs > 0 }) {
		return nil, fmt.Errorf("%s: no node has GPUs: expected a Gres such as gpu:8", s.path)
	}
	cluster, err := new(scenario.SlurmCluster(&s.Cluster)).Text()
	if err != nil {
		return nil, err
	}
	var c Changes
	c.Set(s.path, "cluster", string(cluster))
	switch len(s.logs) {
	case 0:
		s.Notes = append(s.Notes, "there is no output of sacct, so the workload is synthetic")
	case 1:
		c.SetTrace(s.logs[0], dir)
	default:
		return nil, fmt.Errorf("%s: expected one output of sacct: keep one, or join those of sacct -P with cat", text.List(s.logs))
	}
	if s.others != nil {
		s.Notes = append(s.Notes, "files that were not used: "+text.Few(s.others, 5))
	}
	s.Notes = append(s.Notes, "partitions, QOS limits, priorities and reservations are not imported")
	return New(&c, dir, nil)
}

// Summary counts the nodes, GPUs, domains and jobs.
func (s *Start) Summary() string {
	c := s.Config.Cluster
	parts := []string{text.Count(len(c.Nodes), "node"), text.Count(int(c.Capacity()[topology.GPU]/topology.Milli), "GPU")}
	for level, name := range c.Levels[:len(c.Levels)-1] {
		domains := map[string]bool{}
		for i := range c.Nodes {
			if c.Nodes[i].Allocatable[topology.GPU] > 0 {
				domains[strings.Join(c.Nodes[i].Path[:level+1], "/")] = true
			}
		}
		if len(domains) > 1 {
			parts = append(parts, text.Count(len(domains), name+" domain"))
		}
	}
	return strings.Join(append(parts, text.Count(s.Config.NumJobs(), "job")), ", ")
}
