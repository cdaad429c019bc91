package clusterimport

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/staging"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/traces/kube"
)

// ScenarioFile is the name of the scenario that an import writes.
const ScenarioFile = "scenario.yaml"

// traceNote begins the comment in which the scenario records the checksum of its trace. JSON
// Lines has no comments, so the trace cannot carry a stamp itself.
const traceNote = "# " + TraceFile + " sha256:"

// Save writes the scenario and its trace into a folder, which is made if need be, and returns
// their paths. It replaces an earlier import only if the user has edited neither file. After an
// error both are what they were before.
func (im *Import) Save(dir string) (paths []string, err error) {
	text, err := im.File.Text()
	if err != nil {
		return nil, err
	}
	// Release 1e7e850 wrote the same text without comments.
	files := []staging.File{{Name: ScenarioFile, Data: text, Replaces: []string{staging.Checksum(text)}}}
	if len(im.Jobs) > 0 {
		files[0].Data = fmt.Appendf(text, "%s%s\n", traceNote, staging.Checksum(im.trace))
		trace := staging.File{Name: TraceFile, Data: im.trace, Replaces: recordedTrace(dir)}
		files = []staging.File{trace, files[0]}
	}
	if err := staging.WriteFiles(dir, files); err != nil {
		return nil, err
	}
	for _, f := range files {
		paths = append(paths, filepath.Join(dir, f.Name))
	}
	return paths, nil
}

// recordedTrace returns the checksum of the trace that an earlier import wrote, if there is one.
func recordedTrace(dir string) []string {
	text, err := os.ReadFile(filepath.Join(dir, ScenarioFile))
	_, note, found := bytes.Cut(text, []byte("\n"+traceNote))
	if err != nil || !found {
		return nil
	}
	checksum, _, _ := bytes.Cut(note, []byte("\n"))
	return []string{string(checksum)}
}

// writeTrace writes the jobs as the file that the scenario names.
func (im *importer) writeTrace() error {
	var b bytes.Buffer
	err := traces.WriteJSONL(&b, im.Jobs)
	im.trace = b.Bytes()
	return err
}

// traceFS is a file system with a trace, and nothing else.
type traceFS []byte

// Open opens the trace.
func (t traceFS) Open(name string) (fs.File, error) {
	if name != TraceFile {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}
	return &traceFile{bytes.NewReader(t)}, nil
}

type traceFile struct{ *bytes.Reader }

func (t *traceFile) Stat() (fs.FileInfo, error) { return nil, fs.ErrInvalid }
func (t *traceFile) Close() error               { return nil }

// Summary says in sentences what was imported.
func (im *Import) Summary() []string {
	c := im.Scenario.Config
	tree := quota.NewTree(c.Queues, c.Cohorts) // with cohorts that only queues name
	lines := []string{fmt.Sprintf("%s with %s GPUs, %s, %s, %s, %s", kube.Count(len(c.Cluster.Nodes), "node", "nodes"), Amount(topology.GPU, c.Cluster.Capacity()[topology.GPU]),
		kube.Count(len(c.Flavors), "flavor", "flavors"), kube.Count(len(c.Queues), "ClusterQueue", "ClusterQueues"),
		kube.Count(tree.Nodes()-tree.Len(), "cohort", "cohorts"), kube.Count(len(c.Locals), "LocalQueue", "LocalQueues"))}
	if len(im.Jobs) > 0 {
		lines = append(lines, fmt.Sprintf("%s over %s", kube.Count(len(im.Jobs), "Workload", "Workloads"), span(im.Jobs[len(im.Jobs)-1].Submit)))
	}
	return lines
}

// span writes a stretch of time in whole seconds.
func span(ns int64) string { return scenario.Duration(ns - ns%1e9).String() }
