package kubernetes

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/workloads"
)

// ScenarioFile is the name of the scenario that an import writes.
const ScenarioFile = "scenario.yaml"

// objectsFile holds the objects that manifests may refer to when they replace the trace.
const objectsFile = "objects.yaml"

// traceNote begins the comment in which the scenario records the checksum of its trace. JSON
// Lines has no comments, so the trace cannot carry a stamp itself.
const traceNote = "# " + TraceFile + " sha256:"

// Save writes the scenario and its trace to dir, creating it if needed, and returns their paths. It
// replaces an earlier import only if the user has edited neither file. After an error both are
// unchanged.
func (im *Import) Save(dir string) (paths []string, err error) {
	im.ExplainWaits() // the scenario keeps the passages
	text, err := im.File.Text()
	if err != nil {
		return nil, err
	}
	files := []staging.File{{Name: ScenarioFile, Data: text, Command: staging.Import}}
	if len(im.Jobs) > 0 {
		files[0].Data = fmt.Appendf(text, "%s%s\n", traceNote, staging.Checksum(im.trace))
		trace := staging.File{Name: TraceFile, Data: im.trace, Replaces: recordedTrace(dir)}
		files = []staging.File{trace, files[0]}
	}
	if len(im.objects) > 0 {
		files = slices.Insert(files, 0, staging.File{Name: objectsFile, Data: im.objects})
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

// writeTrace writes the jobs and the objects as the files that the scenario names.
func (im *importer) writeTrace() error {
	var b bytes.Buffer
	err := traces.WriteCovered(&b, "jsonl", joblist.Of(im.Jobs), im.covers)
	if err != nil && im.dropUnwritable() {
		err = traces.WriteCovered(&b, "jsonl", joblist.Of(im.Jobs), im.covers)
	}
	if im.trace = b.Bytes(); err != nil {
		return err
	}
	objects, err := im.dump.Defaults()
	if err != nil || len(objects) == 0 {
		return err
	}
	im.file.Cluster.Objects = objectsFile
	im.objects, err = redactObjects(objects)
	return err
}

// dropUnwritable leaves out the jobs that a trace cannot express, and reports whether any remain.
func (im *importer) dropUnwritable() bool {
	var reasons []string
	im.Jobs = slices.DeleteFunc(im.Jobs, func(j workloads.Job) bool {
		err := traces.WriteCovered(io.Discard, "jsonl", joblist.Of([]workloads.Job{j}), im.covers)
		if err != nil {
			reasons = append(reasons, err.Error())
		}
		return err != nil
	})
	im.notModelled("%s left out: %s", text.CountOf(len(reasons), "job that is", "jobs that are"), text.Few(reasons, 1))
	return len(im.Jobs) > 0
}

// Summary returns the counts of imported objects, as lines of text.
func (im *Import) Summary() []string {
	c := im.Scenario.Config
	tree := quota.NewTree(c.Queues, c.Cohorts) // includes implicit cohorts
	queue := "ClusterQueue"
	if len(c.ResourceQuotas) > 0 { // the cluster has no Kueue
		queue = "queue"
	}

	lines := []string{fmt.Sprintf("%s with %s GPUs, %s, %s, %s, %s", text.Count(len(c.Cluster.Nodes), "node"), Amount(topology.GPU, c.Cluster.Capacity()[topology.GPU]),
		text.Count(len(c.Flavors), "flavor"), text.Count(len(c.Queues), queue),
		text.Count(tree.Nodes()-tree.Len(), "cohort"), text.Count(len(c.Locals), "LocalQueue"))}
	if len(im.Jobs) > 0 {
		lines = append(lines, fmt.Sprintf("%s over %s", text.Count(len(im.Jobs), "Workload"), span(im.Jobs[len(im.Jobs)-1].Submit)))
	}
	return lines
}

// span formats ns in whole seconds.
func span(ns int64) string { return file.Duration(ns - ns%1e9).String() }

// open serves the files of the scenario before they are written.
func (im *Import) open(name string) (io.ReadCloser, error) {
	data := map[string][]byte{TraceFile: im.trace, objectsFile: im.objects}[name]
	if data == nil {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}
	return io.NopCloser(bytes.NewReader(data)), nil
}
